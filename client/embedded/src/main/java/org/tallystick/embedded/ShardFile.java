package org.tallystick.embedded;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.base.Spelling;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.transport.FeedAddress;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.node.Member;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.storage.TextInput;

/**
 * A parsed shard file, which says where each shard of an exchange runs. A shard has either the addresses of its nodes
 * ({@code members}) or the folder of a local cluster ({@code cluster}), and optionally the addresses of feed processes.
 *
 * <pre>
 * shard.0.members=a0:20000,a1:20000,a2:20000
 * shard.0.feeds=a-feed:20009
 * shard.1.cluster=shard-1
 * </pre>
 *
 * @param path    the file that was read
 * @param entries the shards, in ascending order of number
 */
public record ShardFile(Path path, List<Entry> entries) {
    /** The file's name in the folder of {@code tally cluster start --shards}. */
    public static final String NAME = LocalCluster.SHARD_FILE;

    private static final int MAX_BYTES = 4 << 20;
    private static final int SHOWN_CHARACTERS = 60;
    private static final Pattern LINE = Pattern.compile("shard\\.(\\d{1,9})\\.(members|feeds|cluster)\\s*[=:]\\s*(.+)");

    /**
     * The location of one shard.
     *
     * @param number  the shard number in the cluster's genesis; {@link ExchangeEndpoint#ANY_SHARD} for a cluster that
     *                no shard file names
     * @param members the shard's nodes; null if {@code cluster} is given
     * @param cluster the folder of a cluster on this machine; null if {@code members} is given
     * @param feeds   {@code host:port} of each feed process; null for the default feed processes beside the nodes
     */
    public record Entry(int number, List<Member> members, Path cluster, List<String> feeds) {
        /** {@return a builder for an endpoint to this shard} The shard need not be running. */
        public RemoteExchange.Builder way() {
            RemoteExchange.Builder way =
                    cluster == null ? RemoteExchange.at(members) : RemoteExchange.at(LocalCluster.open(cluster));
            RemoteExchange.Builder fed = feeds == null ? way : way.feeds(feeds);
            return number == ExchangeEndpoint.ANY_SHARD ? fed : fed.shard(number);
        }
    }

    /**
     * Reads the shard file named {@link #NAME} in a folder, or returns empty if there is none.
     *
     * @throws IllegalArgumentException if the file is invalid
     */
    public static Optional<ShardFile> in(Path folder) {
        return Optional.of(folder.resolve(NAME)).filter(Files::exists).map(ShardFile::read);
    }

    /**
     * Reads a shard file.
     *
     * @param path the file, or the folder that holds the file named {@link #NAME}
     * @throws IllegalArgumentException if the file is missing or invalid; the message names any faulty line or shard
     * @throws UncheckedIOException if the file cannot be read
     */
    public static ShardFile read(Path path) {
        Path file = Files.isDirectory(path) ? path.resolve(NAME) : path;
        SortedMap<Integer, Map<String, String>> shards = new TreeMap<>();
        int row = 0;
        for (String line : textOf(file).lines().map(String::strip).toList()) {
            row++;
            if (!line.isEmpty() && line.charAt(0) != '#' && line.charAt(0) != '!') {
                add(shards, line, file + " line " + row + ": ");
            }
        }
        require(!shards.isEmpty(), file + ": names no shard; expected lines like shard.0.members=HOST:PORT,...");
        List<Entry> entries = new ArrayList<>();
        Map<Object, Integer> owners = new HashMap<>();
        shards.forEach((number, values) -> {
            Entry entry = entry(file, number, values);
            for (Object part : entry.cluster == null ? entry.members : List.of(entry.cluster)) {
                Integer other = owners.put(part, number);
                require(
                        other == null,
                        file + ": " + part + " is named for shard " + other + " and again for shard " + number);
            }
            entries.add(entry);
        });
        return new ShardFile(file, List.copyOf(entries));
    }

    private static String textOf(Path file) {
        require(Files.exists(file), file + ": there is no such shard file");
        try (InputStream in = new TextInput(Files.newInputStream(file))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            require(bytes.length <= MAX_BYTES, file + ": is too long for a shard file, above 4 MiB");
            return new String(bytes, StandardCharsets.UTF_8).replace("\uFEFF", "");
        } catch (CharConversionException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void add(Map<Integer, Map<String, String>> shards, String line, String place) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            String shown = line.substring(0, Math.min(line.length(), SHOWN_CHARACTERS));
            throw new IllegalArgumentException(
                    place + "expected shard.N.members, shard.N.feeds or shard.N.cluster with a value, but found '"
                            + shown + "'" + hint(shown.split("[\\s=:]", 2)[0]));
        }
        int number = Integer.parseInt(parts.group(1));
        require(number <= MessageLimits.MAX_SHARD, place + "a shard's number is 0 to " + MessageLimits.MAX_SHARD);
        require(
                shards.computeIfAbsent(number, any -> new HashMap<>()).put(parts.group(2), parts.group(3)) == null,
                place + "shard." + number + "." + parts.group(2) + " appears twice");
    }

    private static String hint(String key) {
        String digits = key.replaceAll("\\D", "");
        String shard = "shard." + (digits.isEmpty() ? "0" : digits);
        List<String> known = List.of(shard + ".members", shard + ".feeds", shard + ".cluster");
        return known.contains(key) ? "" : Spelling.hint(key, known);
    }

    private static Entry entry(Path file, int number, Map<String, String> values) {
        String members = values.get("members");
        String cluster = values.get("cluster");
        String feeds = values.get("feeds");
        try {
            require(members == null != (cluster == null), "needs either members or cluster");
            List<String> addresses = feeds == null ? null : List.of(feeds.split("\\s*,\\s*", -1));
            if (addresses != null) {
                addresses.forEach(FeedAddress::check);
            }
            return new Entry(
                    number,
                    members == null ? null : Member.parse(members),
                    cluster == null ? null : file.resolveSibling(cluster).normalize(),
                    addresses);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ", shard " + number + ": " + e.getMessage(), e);
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** {@return the shard numbers, in ascending order} */
    public List<Integer> numbers() {
        return entries.stream().map(Entry::number).toList();
    }

    /**
     * {@return the entry of the shard with this number}
     *
     * @throws IllegalArgumentException if the file has no such shard
     */
    public Entry entry(int number) {
        return entries.stream()
                .filter(entry -> entry.number == number)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException(path + " has no shard " + number + ", only " + numbers()));
    }

    /** The number that the shard file beside a cluster's folder gives it. */
    static Optional<Integer> numberOf(Path cluster) {
        Path folder = cluster.toAbsolutePath().normalize();
        return Optional.ofNullable(folder.getParent()).flatMap(ShardFile::in).stream()
                .flatMap(file -> file.entries.stream())
                .filter(entry -> folder.equals(entry.cluster))
                .map(Entry::number)
                .findFirst();
    }
}
