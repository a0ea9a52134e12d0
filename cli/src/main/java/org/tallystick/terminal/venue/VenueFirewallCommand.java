package org.tallystick.terminal.venue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.node.Member;
import org.tallystick.terminal.console.ExitCodes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally venue firewall}. */
@Command(
        name = "firewall",
        description = {
            "Prints nftables rules that close the venue's private ports to all but its hosts.",
            "The rules are the same on every host. They leave the gateways and all other TCP ports alone, and drop",
            "unsolicited UDP to the ports that the system assigns, because the nodes' responses go there."
        },
        exitCodeList = {"0:done", "2:usage error, or the venue file is wrong"},
        footer = {"  tally venue firewall | sudo nft -f -", "  tally venue firewall --allow 10.0.0.9,10.0.1.0/24"})
final class VenueFirewallCommand extends VenueJob {
    private static final Path PORT_RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
    private static final String RULES = """
            # Gateways, open to anyone: %s
            table inet %s
            flush table inet %2$s
            table inet %2$s {
                chain input {
                    type filter hook input priority filter; policy accept;
                    iifname "lo" accept
                    ct state established,related accept
            %s
                }
            }""";

    @Option(
            names = "--allow",
            paramLabel = "ADDRESS",
            split = ",",
            description = "Another machine or CIDR range that may use orders, status, events and metrics, such as"
                    + " Prometheus or a direct client. It cannot reach the log.")
    private List<String> allowed = List.of();

    @Option(
            names = "--keep-udp",
            paramLabel = "PORT",
            split = ",",
            description = "A UDP port of another service that must stay open; default: ${DEFAULT-VALUE}, WireGuard's.")
    private List<Integer> keptPorts = List.of(51_820);

    private final SortedSet<Integer> logUdp = new TreeSet<>();
    private final SortedSet<Integer> clientUdp = new TreeSet<>();
    private final SortedSet<Integer> clientTcp = new TreeSet<>();

    @Override
    int run() throws IOException {
        Venue venue = read();
        venue.file.conf.require(venue.isSpread(), VenueHosts.KEY, "on one machine, the private ports are on loopback");
        allowed.forEach(each -> check(
                each.matches("(\\d{1,3}(\\.\\d{1,3}){3}|[\\p{XDigit}.]*:[\\p{XDigit}:.]+)(/\\d{1,3})?"),
                "--allow " + each + ": expected an address, or a range such as 10.0.1.0/24"));
        keptPorts.forEach(
                port -> check(port > 0 && port <= Character.MAX_VALUE, "--keep-udp " + port + ": expected a port"));
        venue.file.hosts.checkAddresses(List.of()).forEach(this::warn);
        venue.allParts.forEach(this::addPorts);
        List<String> nodes = addresses(venue.file.hosts.of(PartKind.NODE));
        List<String> own = Stream.concat(addresses(venue.file.hosts.all()).stream(), allowed.stream())
                .toList();
        List<String> rules = new ArrayList<>(List.of("udp dport " + set(keptPorts) + " accept"));
        String assigned = assignedPorts();
        accept(rules, nodes, "udp dport " + set(logUdp));
        accept(rules, nodes, "udp dport " + assigned);
        accept(rules, own, "udp dport " + set(clientUdp));
        accept(rules, own, "tcp dport " + set(clientTcp));
        Stream.of(set(logUdp), set(clientUdp), assigned).forEach(ports -> rules.add("udp dport " + ports + " drop"));
        rules.add("tcp dport " + set(clientTcp) + " drop");
        report(RULES.formatted(
                venue.allParts.stream()
                        .filter(part -> part.isGateway()
                                && !VenueFile.isLoopback(part.address().getHostString()))
                        .map(part -> "TCP " + part.address().getPort())
                        .distinct()
                        .reduce((one, other) -> one + ", " + other)
                        .orElse("none"),
                "tallystick_venue",
                rules.stream().map(rule -> "        " + rule).collect(Collectors.joining("\n"))));
        return ExitCodes.DONE;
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

    private static List<String> addresses(List<String> hosts) {
        return hosts.stream()
                .flatMap(host -> VenueHosts.resolve(host).stream())
                .map(InetAddress::getHostAddress)
                .toList();
    }

    private static void accept(List<String> rules, List<String> sources, String ports) {
        sources.stream()
                .collect(Collectors.groupingBy(source -> source.contains(":") ? "ip6" : "ip"))
                .forEach((family, some) -> rules.add(family + " saddr " + set(some) + " " + ports + " accept"));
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
