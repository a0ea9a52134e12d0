package org.tallystick.client.access;

import java.io.IOException;
import java.io.UncheckedIOException;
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
import org.tallystick.base.AtomicFile;
import org.tallystick.codecs.InternalApi;

/**
 * The latest takeover (failover to another site) that a client has seen of each cluster. Connections and readers that
 * share this object refuse an old site, which lacks that takeover. Thread-safe.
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

    /** Creates an instance that has seen no takeover. */
    @SuppressWarnings("PMD.UnnecessaryConstructor") // Javadoc needs one to document.
    public Takeovers() {
        // Its clients fill it.
    }

    /**
     * {@return the id of the latest takeover seen of a cluster; 0 for none}
     *
     * @param clusterId the cluster id in the genesis; 0 asks for the highest takeover id of any cluster
     */
    public long id(long clusterId) {
        return clusterId == 0 ? ids.values().stream().reduce(0L, Math::max) : ids.getOrDefault(clusterId, 0L);
    }

    /** {@return a copy of the latest takeover ids by cluster id, to store and to {@link #add} at the next start} */
    public Map<Long, Long> all() {
        return Map.copyOf(ids);
    }

    /**
     * Records a takeover of a cluster, unless a later one is known. After {@link #keepIn}, also saves the takeover.
     *
     * @param clusterId  the cluster id in the genesis; with 0, nothing is recorded
     * @param takeoverId the takeover's id, as from {@link #id} or {@link #all}
     */
    public synchronized void add(long clusterId, long takeoverId) {
        if (clusterId != 0 && takeoverId > id(clusterId)) {
            ids.put(clusterId, takeoverId);
            changes.incrementAndGet();
            save(clusterId, takeoverId);
        }
    }

    /**
     * Loads the takeovers that earlier runs of the program have saved, and saves each new one from now on. Each
     * takeover is an empty file in the subdirectory {@code seen-takeovers}, so several processes can share the
     * directory.
     *
     * @param directory the parent of {@code seen-takeovers}; created when needed
     * @param log       receives a warning if a takeover cannot be saved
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
            try {
                Files.createDirectories(folder, OWNER_ONLY);
                Files.write(file, new byte[0]);
                AtomicFile.force(folder);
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
     * {@return the exception with which to refuse an outdated site; null if the site is up to date}
     *
     * @param clusterId the cluster id that the site states; with 0, the takeovers of all clusters count
     * @param statedId  the takeover id that the site states; 0 for none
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
