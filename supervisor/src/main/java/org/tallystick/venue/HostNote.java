package org.tallystick.venue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.base.AtomicFile;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.metrics.PageServer;
import org.tallystick.node.storage.Reseed;

/**
 * What a host has applied, as each of its parts shows it to the other hosts. It has digests and public keys, and no value of
 * the venue file.
 */
public record HostNote(SortedMap<String, String> values) {
    private static final String FILE = "file";
    private static final String EARLIER = "earlier";
    private static final String SETTING = "setting.";
    private static final String SHARED_KEY = "shared.";
    private static final String PART_KEY = "key.";
    private static final String RECORD = "hasRecord";
    private static final String RESTARTING = "restartingSince";
    private static final int REMEMBERED_FILES = 8;

    /** An {@code up} that was killed holds up the other hosts for no longer. */
    private static final Duration LONGEST_RESTART = Duration.ofMinutes(5);

    /** The note with which this host would apply the venue's file. */
    public static HostNote of(Venue venue) throws IOException {
        SortedMap<String, String> values = new TreeMap<>();
        Map<String, String> settings = new TreeMap<>(venue.file.conf.values());
        settings.replaceAll((key, value) -> value.replaceAll("\\s*,\\s*", ",").replaceAll("\\s+", " "));
        // Without the salt, anybody could guess a value from its digest.
        String salt = settings.get(VenueFile.BOOTSTRAP_KEY);
        settings.forEach((key, value) -> values.put(SETTING + key, PartProcess.digest(salt + key + value)));
        String file = PartProcess.digest(settings.toString());
        values.put(FILE, file);
        values.put(
                EARLIER,
                read(venue.folder).stream()
                        .flatMap(HostNote::files)
                        .filter(each -> !each.equals(file))
                        .limit(REMEMBERED_FILES)
                        .collect(Collectors.joining(",")));
        Stream.of(PartKey.values())
                .forEach(key -> values.put(PART_KEY + key, VenueSecrets.publicKeyIn(key.file(venue.folder))));
        venue.parts.stream()
                .filter(part -> part.isNode() || part.kind() == PartKind.SEAL)
                .flatMap(new VenueSecrets(venue)::of)
                .filter(key -> key.endsWith(VenueKeys.NODES_KEY) || key.endsWith(VenueKeys.SIGNING_KEY))
                .forEach(key -> values.put(SHARED_KEY + venue.folder.relativize(key), VenueSecrets.publicKeyIn(key)));
        values.put(
                RECORD,
                venue.parts(PartKind.NODE).stream()
                        .filter(node -> Reseed.hasLog(venue.nodeFolder(node)))
                        .map(node -> Integer.toString(node.shard()))
                        .collect(Collectors.joining(",")));
        return new HostNote(values);
    }

    static HostNote parse(String text) throws IOException {
        return new HostNote(SettingsNote.parse(text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** Empty before this directory's first start with hosts. */
    public static Optional<HostNote> read(Path folder) throws IOException {
        Path file = folder.resolve(PageServer.HOST_NOTE);
        return Files.exists(file) ? Optional.of(parse(Files.readString(file))) : Optional.empty();
    }

    /** Parts serve it from their working directories, and that of a node may be its shard's. */
    public void write(Venue venue) throws IOException {
        for (Path folder : Stream.concat(
                        Stream.of(venue.folder),
                        IntStream.range(0, venue.file.shards).mapToObj(venue::folder))
                .filter(Files::isDirectory)
                .distinct()
                .toList()) {
            AtomicFile.ownerOnly(folder.resolve(PageServer.HOST_NOTE)).forced().write(SettingsNote.bytes(values));
        }
    }

    HostNote restarting(boolean isRestarting) {
        SortedMap<String, String> changed = new TreeMap<>(values);
        changed.compute(RESTARTING, (key, since) -> isRestarting ? Long.toString(System.currentTimeMillis()) : null);
        return new HostNote(changed);
    }

    /** Whether the host is restarting its node, or is about to. */
    boolean isRestarting() {
        String since = values.getOrDefault(RESTARTING, "");
        return since.matches("\\d{1,18}")
                && System.currentTimeMillis() - Long.parseLong(since) < LONGEST_RESTART.toMillis();
    }

    boolean hasRecord(int shard) {
        return List.of(values.getOrDefault(RECORD, "").split(",")).contains(Integer.toString(shard));
    }

    /** The public half of the key file that the host holds for a kind of part; empty if it holds none. */
    String publicKey(PartKey key) {
        return values.getOrDefault(PART_KEY + key, "");
    }

    public boolean hasSameFile(HostNote other) {
        return Objects.equals(values.get(FILE), other.values.get(FILE));
    }

    /** Whether the other host still has a file that this one has left. */
    boolean isAheadOf(HostNote other) {
        return !hasSameFile(other) && files().anyMatch(file -> file.equals(other.values.get(FILE)));
    }

    /** The digests of the present file and of the earlier ones, the newest first. */
    private Stream<String> files() {
        return Stream.concat(
                        Stream.ofNullable(values.get(FILE)),
                        Stream.of(values.getOrDefault(EARLIER, "").split(",")))
                .filter(file -> !file.isEmpty());
    }

    /** How the other host's file differs, for a message. */
    public String differenceTo(HostNote other) {
        List<String> keys = Stream.concat(values.keySet().stream(), other.values.keySet().stream())
                .distinct()
                .filter(key -> key.startsWith(SETTING) && !Objects.equals(values.get(key), other.values.get(key)))
                .map(key -> key.substring(SETTING.length()))
                .toList();
        return keys.contains(VenueFile.BOOTSTRAP_KEY)
                ? "it has another " + VenueFile.BOOTSTRAP_KEY + ", as after a second 'venue init'"
                : "it differs in " + String.join(", ", keys);
    }

    /** The key files that both hosts use, and that differ. */
    public List<String> keysUnlike(HostNote other) {
        return values.keySet().stream()
                .filter(key -> key.startsWith(SHARED_KEY)
                        && !values.get(key).equals(other.values.getOrDefault(key, values.get(key))))
                .map(key -> key.substring(SHARED_KEY.length()))
                .toList();
    }
}
