package org.tallystick.venue;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.node.Member;

/** Derives the processes that a venue file asks for, with their ports and command lines. A host is null on one machine. */
final class PartPlan {
    private static final String OPEN_NETWORK = "--open-network";

    // Offsets from a node's first port.
    private static final int FEED_METRICS = 8;
    private static final int FEED = 9;

    /** Offset from a shard's first port. */
    private static final int SEAL_PORT = 80;

    private final Venue venue;
    private final VenueFile file;
    private final Path folder;
    private final List<Part> parts = new ArrayList<>();

    PartPlan(Venue venue) {
        this.venue = venue;
        file = venue.file;
        folder = venue.folder;
    }

    /** The parts of all hosts, by kind. */
    List<Part> all() {
        if (venue.isSpread()) {
            file.hosts.all().forEach(this::addHost);
        } else {
            addHost(null);
        }
        parts.sort(Comparator.comparing(Part::kind));
        return parts;
    }

    private void addHost(String on) {
        IntStream.range(0, file.shards).forEach(shard -> addShard(on, shard));
        for (int i = 0; i < file.http.size(); i++) {
            add(on, PartKind.HTTP, Part.ALL_SHARDS, i, file.http.get(i), httpCommand(on, file.http.get(i)));
        }
        for (int i = 0; i < file.binary.size(); i++) {
            add(on, PartKind.BINARY, Part.ALL_SHARDS, i, file.binary.get(i), List.of("binary", "--cluster=" + folder));
        }
        if (file.export != null && !hasViews(on)) {
            add(on, PartKind.EXPORT, Part.ALL_SHARDS, 0, null, exportCommand(on));
        }
        add(on, PartKind.RELAY, Part.ALL_SHARDS, 0, null, List.of("shards", "relay", "--cluster=" + folder));
    }

    private void addShard(String on, int shard) {
        List<Member> members = venue.members(shard);
        Path home = venue.folder(shard);
        String cluster = "--cluster=" + home;
        for (int id = 0; id < members.size(); id++) {
            Member member = members.get(id);
            if (on != null && !on.equals(member.host())) {
                continue;
            }
            String node = "node-" + id;
            parts.add(new Part(
                    prefix(shard) + node,
                    on,
                    PartKind.NODE,
                    shard,
                    id,
                    InetSocketAddress.createUnresolved(member.host(), member.basePort()),
                    InetSocketAddress.createUnresolved(file.metricsOn(on), member.basePort() + Venue.NODE_METRICS),
                    null,
                    List.of("node", "run", home.resolve(node + ".properties").toString()),
                    home.resolve(node + ".log")));
            if (on != null || id < file.feeds) {
                add(
                        on,
                        PartKind.FEED,
                        shard,
                        id,
                        InetSocketAddress.createUnresolved(member.host(), member.basePort() + FEED),
                        List.of(
                                "feed",
                                cluster,
                                "--all-history",
                                "--data=" + home.resolve(id == 0 ? "feed" : "feed-" + id)));
            }
        }
        for (int i = 0; i < file.fix.size(); i++) {
            InetSocketAddress first = file.fix.get(i);
            add(
                    on,
                    PartKind.FIX,
                    shard,
                    i,
                    InetSocketAddress.createUnresolved(first.getHostString(), first.getPort() + shard),
                    List.of("fix", cluster));
        }
        if (file.backup != null) {
            add(on, PartKind.BACKUP, shard, 0, null, backupCommand(on, shard));
        }
        List<String> words =
                new ArrayList<>(List.of("seal", "run", "--follow", cluster, "--seal=" + venue.seal(shard)));
        if (on != null) {
            // Without this option, a sealer that lacks the key would create one, and sign another tree.
            addDefault(words, PartKind.SEAL, "--signing-key", venue.signingKey(shard));
        }
        boolean isAsked =
                file.has(PartKind.HTTP) && !file.hosts.of(PartKind.SEAL).containsAll(file.hosts.of(PartKind.HTTP));
        add(on, PartKind.SEAL, shard, 0, isAsked ? sealerAt(on, shard) : null, words);
    }

    private InetSocketAddress sealerAt(String on, int shard) {
        return InetSocketAddress.createUnresolved(on, venue.basePort(shard) + SEAL_PORT);
    }

    private List<String> httpCommand(String on, InetSocketAddress address) {
        List<String> words = new ArrayList<>(List.of("gateway", "--wait", "--cluster=" + folder));
        if (hasViews(on)) {
            words.add(Part.VIEWS + "=" + folder.resolve(VenueFile.VIEWS));
        }
        if (on == null) {
            return words;
        }
        addDefault(words, PartKind.HTTP, "--cookie-secret", venue.cookieSecret());
        if (VenueFile.isWildcard(address.getHostString())) {
            String scheme = isGiven(PartKind.HTTP, Venue.KEY_STORE) ? "https://" : "http://";
            addDefault(words, PartKind.HTTP, "--url", scheme + on + ":" + address.getPort());
        }
        if (file.hasSeal && !venue.runs(on, PartKind.SEAL) && !isGiven(PartKind.HTTP, "--seal")) {
            addDefault(
                    words,
                    PartKind.HTTP,
                    "--sealer",
                    IntStream.range(0, file.shards)
                            .boxed()
                            .flatMap(shard -> file.hosts.of(PartKind.SEAL).stream()
                                    .map(other -> shard + "=" + Part.text(sealerAt(other, shard))))
                            .collect(Collectors.joining(",")));
        }
        return words;
    }

    /** Whether a host's export can be views of its gateways' history, which then has the same rows. */
    private boolean hasViews(String on) {
        return VenueFile.VIEWS.equals(file.exportFile())
                && venue.runs(on, PartKind.EXPORT)
                && venue.runs(on, PartKind.HTTP)
                && file.conf.words(PartKind.EXPORT + ".options").isEmpty()
                && !isGiven(PartKind.HTTP, "--keep-history")
                && !isGiven(PartKind.HTTP, Part.VIEWS);
    }

    private List<String> exportCommand(String on) {
        List<String> words =
                new ArrayList<>(List.of("log", "export", "--follow", "--rebuild-after-restore", "--to=" + file.export));
        if (on != null && file.exportFile() == null && !isGiven(PartKind.EXPORT, "--standby")) {
            words.add("--standby");
        }
        words.addAll(
                venue.isSharded()
                        ? List.of("--dir=" + folder)
                        : venue.members(0).stream()
                                .sorted(Comparator.comparing(
                                        member -> !member.host().equals(on)))
                                .map(member -> "--connect=" + member.archive())
                                .toList());
        return words;
    }

    private List<String> backupCommand(String on, int shard) {
        List<String> words = new ArrayList<>(List.of(
                "backup",
                "create",
                "--follow",
                "--to=" + venue.backup(shard),
                "--follow-restores",
                "--merge",
                "--settings=" + venue.folder(shard),
                venue.members(shard).stream()
                        .map(Member::toString)
                        .collect(Collectors.joining(",", "--members=", ""))));
        if (venue.isSharded()) {
            words.add("--shard=" + shard);
        }
        if (file.retention != null) {
            words.add("--retention=" + file.retention);
            venue.otherBackups(on, shard).forEach(other -> words.add("--other-backup=" + other));
        }
        if (file.retention != null && venue.runs(on, PartKind.SEAL)) {
            words.add("--seal=" + venue.seal(shard));
        }
        return words;
    }

    private void addDefault(List<String> words, PartKind kind, String option, Object value) {
        if (!isGiven(kind, option)) {
            words.add(option + "=" + value);
        }
    }

    private boolean isGiven(PartKind kind, String option) {
        return file.conf.words(kind + ".options").stream().anyMatch(word -> option.equals(word.split("=", 2)[0]));
    }

    /** Does nothing unless the host runs that kind of part. */
    private void add(String on, PartKind kind, int shard, int index, InetSocketAddress address, List<String> command) {
        if (!venue.runs(on, kind)) {
            return;
        }
        int base = venue.basePort(Math.max(0, shard));
        int metrics = switch (kind) {
            case BACKUP -> base + Venue.BACKUP_METRICS;
            case SEAL -> base + 51;
            case EXPORT -> base + 52;
            case RELAY -> base + 53;
            case BINARY -> base + VenueFile.BINARY_OFFSET + 1 + index;
            case HTTP -> base + 60 + index;
            case FIX -> base + 70 + index;
            default -> address.getPort() - FEED + FEED_METRICS;
        };
        PartKey key = switch (kind) {
            case BINARY -> null;
            case BACKUP -> file.retention == null ? PartKey.BACKUP : PartKey.PURGE;
            default -> PartKey.valueOf(kind.name());
        };
        List<String> words = new ArrayList<>(command);
        if (address != null) {
            words.add("--listen=" + Part.text(address));
        }
        if (key != null) {
            words.add("--key=" + key.file(folder));
        }
        words.add("--metrics=" + file.metricsOn(on) + ":" + metrics);
        words.addAll(file.conf.words(kind + ".options"));
        if (file.hasOpenMetrics() && !words.contains(OPEN_NETWORK)) {
            words.add(OPEN_NETWORK);
        }
        String name = prefix(shard) + kind + (address == null || kind == PartKind.SEAL ? "" : "-" + index);
        parts.add(new Part(
                name,
                on,
                kind,
                shard,
                index,
                address,
                InetSocketAddress.createUnresolved(file.metricsOn(on), metrics),
                key,
                words,
                folder.resolve("logs").resolve(name + ".log")));
    }

    private String prefix(int shard) {
        return venue.isSharded() && shard != Part.ALL_SHARDS ? "shard-" + shard + "-" : "";
    }
}
