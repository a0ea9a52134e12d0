package org.tallystick.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.node.Member;

/**
 * The nftables table of one venue on one host. A drop in any table is final, and all venues of a machine share the ports
 * that the system assigns. So each table first marks what its venue admits, and later drops only what no table has marked.
 */
public final class FirewallRules {
    public static final String LOOPBACK = "lo";

    private static final Path PORT_RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
    private static final String MARK = "0x74616c79";
    private static final String ADMIT = " meta mark set " + MARK;

    /** The priorities put these chains behind those of other firewalls, which may use the mark themselves. */
    private static final String TABLE = """
            # Gateways, open to anyone: %s
            # Release 0.5.0 had one table for all venues.
            table inet tallystick_venue
            delete table inet tallystick_venue
            table inet %s
            flush table inet %2$s
            table inet %2$s {
                chain admit {
                    type filter hook input priority filter + 10; policy accept;
                    # Linux accepts a packet from any address on any interface.
            %s
                }
                chain input {
                    type filter hook input priority filter + 11; policy accept;
                    iifname "lo" accept
                    ct state established,related accept
            %s
                }
                chain output {
                    type filter hook output priority filter; policy accept;
                    # While a tunnel is down, the default route would send this unencrypted.
            %s
                }
            }""";

    private final Venue venue;
    private final String interfaces;
    private final List<String> allowed;
    private final List<Integer> keptPorts;
    private final SortedSet<Integer> logUdp = new TreeSet<>();
    private final SortedSet<Integer> clientUdp = new TreeSet<>();
    private final SortedSet<Integer> clientTcp = new TreeSet<>();

    /** {@code allowed} has the addresses and ranges, beside the hosts, that may use the ports that check keys. */
    public FirewallRules(Venue venue, List<String> interfaces, List<String> allowed, List<Integer> keptPorts) {
        this.venue = venue;
        this.interfaces = set(Stream.concat(Stream.of(LOOPBACK), interfaces.stream())
                .map(name -> '"' + name + '"')
                .toList());
        this.allowed = allowed;
        this.keptPorts = keptPorts;
        venue.allParts.forEach(this::addPorts);
    }

    private void addPorts(Part part) {
        clientTcp.add(part.metricsPort());
        if (part.address() == null || part.isGateway()) {
            return;
        }
        int port = part.address().getPort();
        clientTcp.add(port);
        if (part.isNode()) {
            // Orders come first and the archive last. The ports between them check no key.
            clientUdp.addAll(Set.of(port, port + Member.PORTS - 1));
            Stream.iterate(port + 1, each -> each + 1).limit(Member.PORTS - 2).forEach(logUdp::add);
        } else if (part.kind() == PartKind.FEED) {
            clientUdp.add(port);
        }
    }

    public String text() throws IOException {
        List<String> hosts = addresses(venue.file.hosts.all());
        List<String> nodes = addresses(venue.file.hosts.of(PartKind.NODE));
        List<String> clients = Stream.concat(hosts.stream(), allowed.stream()).toList();
        // Another venue may have the same ports on another address of this machine.
        String own = addresses(List.of(venue.host)).get(0);
        List<String> peers =
                nodes.stream().filter(node -> family(node).equals(family(own))).toList();
        String assigned = assignedPorts();
        return TABLE.formatted(
                gateways(),
                "tallystick_"
                        + (venue.host + ":" + venue.file.ports).replace("[", "").replaceAll("\\W+", "_"),
                lines(
                        match(hosts, "saddr", "iifname != " + interfaces + " drop"),
                        "ct state established,related accept",
                        "udp dport " + set(keptPorts) + ADMIT,
                        match(peers, "saddr", family(own) + " daddr " + own + " udp dport " + set(logUdp) + ADMIT),
                        match(nodes, "saddr", "udp dport " + assigned + ADMIT),
                        match(clients, "saddr", "udp dport " + set(clientUdp) + ADMIT),
                        match(clients, "saddr", "tcp dport " + set(clientTcp) + ADMIT)),
                lines(
                        "meta mark " + MARK + " accept",
                        "udp dport " + set(logUdp) + " drop",
                        "udp dport " + set(clientUdp) + " drop",
                        "udp dport " + assigned + " drop",
                        "tcp dport " + set(clientTcp) + " drop"),
                lines(match(hosts, "daddr", "oifname != " + interfaces + " drop")));
    }

    private String gateways() {
        return venue.allParts.stream()
                .filter(part ->
                        part.isGateway() && !VenueFile.isLoopback(part.address().getHostString()))
                .map(part -> "TCP " + part.address().getPort())
                .distinct()
                .reduce((one, other) -> one + ", " + other)
                .orElse("none");
    }

    private static List<String> addresses(List<String> hosts) {
        return hosts.stream()
                .flatMap(host -> VenueHosts.resolve(host).stream())
                .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
                .toList();
    }

    private static String family(String address) {
        return address.contains(":") ? "ip6" : "ip";
    }

    /** A line for each address family, with a match of {@code field} and the rest of the rule. */
    private static String match(List<String> addresses, String field, String rest) {
        return addresses.stream()
                .collect(Collectors.groupingBy(FirewallRules::family, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(some -> String.join(" ", some.getKey(), field, set(some.getValue()), rest))
                .collect(Collectors.joining("\n"));
    }

    private static String lines(String... rules) {
        return String.join("\n", rules).indent(8).stripTrailing();
    }

    private static String set(Collection<?> values) {
        return values.stream().map(String::valueOf).distinct().collect(Collectors.joining(", ", "{ ", " }"));
    }

    private static String assignedPorts() throws IOException {
        return Files.isReadable(PORT_RANGE)
                ? Files.readAllLines(PORT_RANGE).get(0).strip().replaceAll("\\s+", "-")
                : "32768-60999";
    }
}
