package org.tallystick.client.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.codecs.InternalApi;

/**
 * The latest takeover that a client has seen of each cluster. Connections and readers that share it refuse a site without that
 * takeover. Any thread may use it.
 *
 * <pre>{@code
 * exchange.takeovers().keepIn(Path.of("state"), System.err::println);
 * }</pre>
 */
public final class Takeovers {
    private static final String FOLDER = "seen-takeovers";
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{16})-(\\d{1,18})");

    /** A gateway's directory may not exist yet, and is going to hold secrets. */
    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Map<Long, Long> ids = new ConcurrentHashMap<>();
    private final AtomicInteger changes = new AtomicInteger();
    private volatile Path folder;
    private Consumer<String> warnings;

    /** Has seen none. */
    @SuppressWarnings("PMD.UnnecessaryConstructor") // Javadoc needs one to document.
    public Takeovers() {
        // Its clients fill it.
    }

    /**
     * {@return the id of the latest takeover, 0 for none}
     *
     * @param clusterId in the cluster's genesis; 0 for any
     */
    public long id(long clusterId) {
        return clusterId == 0 ? ids.values().stream().reduce(0L, Math::max) : ids.getOrDefault(clusterId, 0L);
    }

    /** {@return the takeover ids by cluster id, for a program that stores them itself} */
    public Map<Long, Long> all() {
        return Map.copyOf(ids);
    }

    /**
     * Adds a takeover, unless a later one is known.
     *
     * @param clusterId  in the cluster's genesis; with 0, nothing is added
     * @param takeoverId as from {@link #id}
     */
    public synchronized void add(long clusterId, long takeoverId) {
        if (clusterId != 0 && takeoverId > id(clusterId)) {
            ids.put(clusterId, takeoverId);
            changes.incrementAndGet();
            save(clusterId, takeoverId);
        }
    }

    /**
     * Loads the takeovers of earlier runs, and saves each new one. They are empty files under {@code seen-takeovers}, so several
     * processes can share the directory.
     *
     * @param directory need not exist
     * @param log       is told if a takeover cannot be saved
     * @throws UncheckedIOException if the files cannot be listed
     */
    public synchronized void keepIn(Path directory, Consumer<String> log) {
        folder = directory.resolve(FOLDER);
        warnings = log;
        ids.forEach(this::save);
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                files.map(file -> NAME.matcher(file.getFileName().toString()))
                        .filter(Matcher::matches)
                        .forEach(name ->
                                add(HexFormat.fromHexDigitsToLong(name.group(1)), Long.parseLong(name.group(2))));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + folder + ": " + e, e);
            }
        }
    }

    private void save(long clusterId, long takeoverId) {
        Path file = folder == null ? null : folder.resolve(HexFormat.of().toHexDigits(clusterId) + "-" + takeoverId);
        if (file != null && !Files.exists(file)) {
            try (FileChannel entries = FileChannel.open(Files.createDirectories(folder, OWNER_ONLY))) {
                Files.write(file, new byte[0]);
                entries.force(true);
            } catch (IOException e) {
                warnings.accept("cannot write " + file + ", so the old site is not refused after a restart: " + e);
            }
        }
    }

    /** {@return a number that changes with each new takeover} */
    @InternalApi
    public int changes() {
        return changes.get();
    }

    /**
     * {@return why a site is refused, or null}
     *
     * @param clusterId that it states; without one, it may be an old site of any cluster
     * @param statedId  of its takeover
     */
    @InternalApi
    public OutdatedSiteException refusalOf(long clusterId, long statedId) {
        return statedId >= id(clusterId)
                ? null
                : new OutdatedSiteException(
                        id(clusterId),
                        statedId,
                        folder == null
                                ? ""
                                : ". The takeover is noted in " + FOLDER + "/; see docs/operating/takeover.md");
    }
}
