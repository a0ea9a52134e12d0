package org.tallystick.venue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.base.Addresses;
import org.tallystick.base.SourceAddress;
import org.tallystick.node.NodeSettings;

/** The machines that a venue file names, and which of them run each kind of part. A file without {@code hosts} has none. */
public final class VenueHosts {
    public static final String KEY = "hosts";

    /** The default of {@code KIND.hosts}. */
    public static final String ALL = "all";

    /** With the value true, the hosts may have public addresses. */
    public static final String PRIVATE_NETWORK = VenueFile.NODE_PREFIX + NodeSettings.Key.PRIVATE_NETWORK.text;

    private static final int MOST = 16;

    private final ConfFile conf;
    private final List<String> all;
    private final Map<PartKind, List<String>> byKind = new EnumMap<>(PartKind.class);

    VenueHosts(ConfFile conf, int nodes, int feeds) {
        this.conf = conf;
        all = areNamed(conf) ? read(KEY) : List.of();
        for (PartKind kind : PartKind.values()) {
            String key = keyOf(kind);
            List<String> usual = kind == PartKind.FEED ? of(PartKind.NODE) : all;
            List<String> named = isRestricted(conf, kind) ? read(key) : usual;
            conf.require(!isRestricted(conf, kind) || areSeveral(), key, "needs the key hosts");
            named.forEach(host -> conf.require(all.contains(host), key, host + " is not in hosts"));
            named.forEach(host -> conf.require(
                    usual.contains(host),
                    key,
                    host + " runs no node, and clients look for feed processes beside the nodes"));
            byKind.put(kind, kind == PartKind.FEED ? named.stream().limit(feeds).toList() : named);
        }
        int count = of(PartKind.NODE).size();
        conf.require(
                !areSeveral() || count == nodes,
                nodeKey(conf),
                "names " + count + " for nodes = " + nodes + ", and each node needs a host of its own"
                        + (count > nodes ? ". Name the nodes' hosts in node.hosts" : ""));
    }

    public static boolean areNamed(ConfFile conf) {
        return !conf.get(KEY, "off").matches(VenueFile.OFF);
    }

    public static String keyOf(PartKind kind) {
        return kind + "." + KEY;
    }

    private static boolean isRestricted(ConfFile conf, PartKind kind) {
        return !ALL.equals(conf.get(keyOf(kind), ALL));
    }

    private static String nodeKey(ConfFile conf) {
        return isRestricted(conf, PartKind.NODE) ? keyOf(PartKind.NODE) : KEY;
    }

    /** The number of nodes that a file's hosts imply. */
    public static int nodesOf(ConfFile conf) {
        return conf.get(nodeKey(conf), "").split(",", -1).length;
    }

    static void requireOddCount(ConfFile conf) {
        String nodes = conf.get(VenueFile.NODES, "");
        conf.require(
                !areNamed(conf) || !nodes.matches("\\d*[02468]"),
                nodeKey(conf),
                conf.get(nodeKey(conf), "") + " would run " + nodes + " nodes. An even number survives no more failures"
                        + " than one node less: expected 1, 3 or 5. With more hosts, name the nodes' in node.hosts");
    }

    /** The hosts of a list, with IPv6 addresses in brackets. */
    public static List<String> split(String list) {
        return Stream.of(list.split("\\s*,\\s*", -1)).map(Addresses::bracketed).toList();
    }

    private List<String> read(String key) {
        List<String> hosts = split(conf.get(key, ""));
        conf.require(hosts.size() <= MOST, key, "expected at most " + MOST + " hosts");
        for (String host : hosts) {
            conf.require(
                    host.matches("(?!(" + ForeignSyntax.SWITCHES + "|\\d+|-.*)$)(" + VenueFile.HOST + ")")
                            && !VenueFile.isWildcard(host),
                    key,
                    "'" + host
                            + "' is not a host. Write names or addresses without ports, such as 10.0.0.1, 10.0.0.2, 10.0.0.3");
            conf.require(hosts.indexOf(host) == hosts.lastIndexOf(host), key, host + " is named twice");
        }
        return hosts;
    }

    /** Checks what the other keys of the file mean on several hosts. */
    void check(VenueFile file) {
        if (!areSeveral()) {
            return;
        }
        conf.require(
                conf.line(VenueFile.METRICS) == 0 || VenueFile.isWildcard(file.metrics),
                VenueFile.METRICS,
                "each host serves metrics at its address in hosts. Remove the line, or write 0.0.0.0 for all addresses");
        Map.of(PartKind.HTTP, file.http, PartKind.FIX, file.fix, PartKind.BINARY, file.binary)
                .forEach((kind, addresses) -> addresses.stream()
                        .map(InetSocketAddress::getHostString)
                        .forEach(address -> conf.require(
                                of(kind).size() == 1 || VenueFile.isWildcard(address) || VenueFile.isLoopback(address),
                                kind.toString(),
                                address
                                        + " cannot be an address of several hosts. Write 0.0.0.0, and choose the hosts with "
                                        + keyOf(kind))));
        if (file.retention != null) {
            conf.require(
                    of(PartKind.BACKUP).size() >= Math.min(2, file.nodes),
                    keyOf(PartKind.BACKUP),
                    "with retention, the loss of " + of(PartKind.BACKUP).get(0)
                            + " would lose the purged record. Name at least two hosts");
            of(PartKind.SEAL)
                    .forEach(host -> conf.require(
                            !file.hasSeal || of(PartKind.BACKUP).contains(host),
                            keyOf(PartKind.BACKUP),
                            "with retention, the sealer on " + host + " needs a backup beside it"));
        }
    }

    boolean areSeveral() {
        return !all.isEmpty();
    }

    public List<String> all() {
        return all;
    }

    /** The hosts that run a kind of part if the file turns that kind on. Those of the nodes are in the order of the ids. */
    List<String> of(PartKind kind) {
        return byKind.get(kind);
    }

    /** The first host that has an address of this machine, or null. */
    String own() {
        return all.stream().filter(VenueHosts::isOwn).findFirst().orElse(null);
    }

    private static boolean isOwn(String host) {
        return resolve(host).map(SourceAddress::interfaceOf).isPresent();
    }

    public static Optional<InetAddress> resolve(String host) {
        return Addresses.of(host).stream().findFirst();
    }

    String whyNotOwn() {
        String addresses;
        try {
            addresses = NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                    .map(InetAddress::getHostAddress)
                    .collect(Collectors.joining(", "));
        } catch (SocketException e) {
            addresses = "";
        }
        return "this machine" + (addresses.isEmpty() ? "" : ", with " + addresses + ",") + " is not one of "
                + String.join(", ", all)
                + unresolved().map(host -> "; " + host + " does not resolve").collect(Collectors.joining())
                + ". Run this command on a host, or correct the list";
    }

    private Stream<String> unresolved() {
        return all.stream().filter(host -> resolve(host).isEmpty());
    }

    /**
     * Resolves all hosts, and returns the warnings.
     *
     * @param known hosts that have worked before. If such a name is gone, the other hosts must still start
     */
    public List<String> checkAddresses(List<String> known) {
        List<String> warnings = new ArrayList<>();
        Map<InetAddress, String> byAddress = new HashMap<>();
        for (String host : all) {
            InetAddress address = resolve(host).orElse(null);
            if (address == null) {
                conf.require(known.contains(host), KEY, "the name " + host + " does not resolve on this machine");
                warnings.add("the name " + host + " does not resolve on this machine");
                continue;
            }
            String twin = byAddress.put(address, host);
            conf.require(twin == null, KEY, twin + " and " + host + " are both " + address.getHostAddress());
        }
        boolean hasRemote = byAddress.keySet().stream().anyMatch(address -> !address.isLoopbackAddress());
        byAddress.forEach(
                (address, host) -> conf.require(
                        !hasRemote || !address.isLoopbackAddress(),
                        KEY,
                        host + " is " + address.getHostAddress()
                                + " here, which the other hosts cannot reach. Name its network address, or correct /etc/hosts"));
        List<String> own = all.stream().filter(VenueHosts::isOwn).toList();
        conf.require(own.size() < 2, KEY, String.join(" and ", own) + " are all this machine");
        return warnings;
    }

    /** Throws if a host has a public address, unless the file states that the network is private. */
    void requirePrivate() {
        for (String host : "true".equals(conf.get(PRIVATE_NETWORK, "")) ? List.<String>of() : all) {
            conf.require(
                    Addresses.of(host).stream().noneMatch(Addresses::isPublic),
                    KEY,
                    host
                            + " has a public address, and the hosts neither encrypt nor authenticate the log. Use a private"
                            + " network or a tunnel. If no stranger can reach or read this network, add the line '"
                            + PRIVATE_NETWORK + " = true', which init and restore take as --set " + PRIVATE_NETWORK
                            + "=true");
        }
    }
}
