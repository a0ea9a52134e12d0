package org.tallystick.terminal.venue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.tallystick.base.SourceAddress;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.venue.FirewallRules;
import org.tallystick.venue.Venue;
import org.tallystick.venue.VenueHosts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally venue firewall}. */
@Command(
        name = "firewall",
        description = {
            "Prints nftables rules that close the venue's private ports to all but its hosts.",
            "Run it on each host, once for each venue. The rules let traffic between the hosts use only the interface that has",
            "this host's address. They leave the gateways and all other TCP ports alone, and drop unsolicited UDP to the ports",
            "that the system assigns, because the nodes' responses go there."
        },
        exitCodeList = {"0:done", "2:usage error, the venue file is wrong, or the interface is not clear"},
        footer = {"  tally venue firewall | sudo nft -f -", "  tally venue firewall --allow 10.0.0.9,10.0.1.0/24"})
final class VenueFirewallCommand extends VenueJob {
    /** The lookup of a route needs a port, and sends nothing. */
    private static final int ANY_PORT = 1;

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

    @Option(
            names = "--interface",
            paramLabel = "NAME",
            split = ",",
            description = "An interface that leads to the other hosts; default: the one with this host's address.")
    private List<String> interfaces = List.of();

    @Override
    int run() throws IOException {
        Venue venue = directory().read();
        venue.file.conf.require(venue.isSpread(), VenueHosts.KEY, "on one machine, the private ports are on loopback");
        allowed.forEach(each -> check(
                each.matches("(\\d{1,3}(\\.\\d{1,3}){3}|[\\p{XDigit}.]*:[\\p{XDigit}:.]+)(/\\d{1,3})?"),
                "--allow " + each + ": expected an address, or a range such as 10.0.1.0/24"));
        keptPorts.forEach(
                port -> check(port > 0 && port <= Character.MAX_VALUE, "--keep-udp " + port + ": expected a port"));
        interfaces.forEach(
                name -> check(name.matches("[\\w.-]{1,15}"), "--interface " + name + ": expected a name such as wg0"));
        venue.file.hosts.checkAddresses(List.of());
        venue.requireHost();
        List<String> trusted = interfaces.isEmpty() ? List.of(ownInterface(venue)) : interfaces;
        report(new FirewallRules(venue, trusted, allowed, keptPorts).text());
        return ExitCodes.DONE;
    }

    /** Throws if the route to another host uses another interface, because the rules would cut that host off. */
    private String ownInterface(Venue venue) {
        String own = SourceAddress.interfaceOf(VenueHosts.resolve(venue.host).orElseThrow());
        for (String other : venue.file.hosts.all()) {
            String routed = interfaceTowards(other).orElse(own);
            check(
                    other.equals(venue.host) || routed.equals(own) && !FirewallRules.LOOPBACK.equals(own),
                    venue.host + " is an address of " + own + ", which does not lead to " + other
                            + ". Name the private interfaces with --interface");
        }
        return own;
    }

    private static Optional<String> interfaceTowards(String host) {
        try {
            return Optional.ofNullable(
                    SourceAddress.interfaceOf(SourceAddress.towards(new InetSocketAddress(host, ANY_PORT))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
