package org.tallystick.flow.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * A host for each node and one for the client, as network namespaces of this machine. They hang on a bridge in a
 * namespace of its own, which is connected to nothing else; that is where packets are dropped. Needs root, {@code ip}
 * and {@code nft}.
 */
final class VirtualNetwork implements AutoCloseable {
    private static final String HUB = "hub";
    private static final String CHAIN = "bridge faults forward";

    private final String name;
    /** How many hosts are nodes; the client's has this number. */
    private final int nodes;

    private final List<DelayedLink> links = new ArrayList<>();
    private boolean isDelayed;

    private VirtualNetwork(String name, int nodes) {
        this.name = name;
        this.nodes = nodes;
    }

    static VirtualNetwork create(String name, int nodes) {
        VirtualNetwork network = new VirtualNetwork(name, nodes);
        try {
            network.addHub();
            IntStream.rangeClosed(0, nodes).forEach(network::addHost);
            return network;
        } catch (SystemProgram.RefusedException e) {
            network.close();
            throw e;
        }
    }

    private void addHub() {
        SystemProgram.run("ip", "netns", "add", namespace(HUB));
        ip(HUB, "link", "add", "br0", "type", "bridge");
        ip(HUB, "link", "set", "br0", "up");
        nft("add table bridge faults");
        nft("add chain " + CHAIN + " { type filter hook forward priority 0; }");
    }

    private void addHost(int host) {
        SystemProgram.run("ip", "netns", "add", namespace(host));
        ip(HUB, "link", "add", port(host), "type", "veth", "peer", "name", "eth0", "netns", namespace(host));
        ip(HUB, "link", "set", port(host), "master", "br0", "up");
        ip(host, "link", "set", "lo", "up");
        ip(host, "addr", "add", address(host) + "/24", "dev", "eth0");
        ip(host, "link", "set", "eth0", "up");
    }

    private String namespace(Object host) {
        return name + "-" + host;
    }

    private static String port(int host) {
        return "port" + host;
    }

    private void ip(Object host, String... arguments) {
        List<String> command = new ArrayList<>(List.of("ip", "-n", namespace(host)));
        command.addAll(List.of(arguments));
        SystemProgram.run(command);
    }

    /** Several commands in one text are done at once or not at all. */
    private void nft(String commands) {
        SystemProgram.run("ip", "netns", "exec", namespace(HUB), "nft", commands);
    }

    static String address(int host) {
        return "10.77.0." + (host + 1);
    }

    /** Words in front of a command that is to run on a host. */
    List<String> launcher(Object host) {
        return List.of("ip", "netns", "exec", namespace(host));
    }

    /** Cuts nodes off from all other nodes, and from each other. The client reaches them. */
    void cutOff(List<Integer> cut) {
        drop((from, to) -> cut.contains(from) || cut.contains(to));
    }

    /** Cuts a group of nodes off from the other nodes. They reach each other, and the client reaches them. */
    void isolate(List<Integer> group) {
        drop((from, to) -> group.contains(from) != group.contains(to));
    }

    void silence(int node) {
        drop((from, to) -> from == node);
    }

    /** Drops what is sent in each direction between two nodes that is cut. */
    private void drop(BiPredicate<Integer, Integer> cut) {
        List<String> rules = new ArrayList<>();
        for (int from = 0; from < nodes; from++) {
            for (int to = 0; to < nodes; to++) {
                if (from != to && cut.test(from, to)) {
                    String sent = "add rule " + CHAIN + " iifname " + port(from);
                    rules.add(sent + " ip daddr " + address(to) + " drop");
                    rules.add(sent + " arp daddr ip " + address(to) + " drop");
                }
            }
        }
        nft(String.join("; ", rules));
    }

    /** Loses so many of a hundred packets, wherever they go. */
    void lose(int percent) {
        nft("add rule " + CHAIN + " iifname \"port*\" meta protocol ip numgen random mod 100 < " + percent + " drop");
    }

    /** Gives every link an MTU. */
    void narrow(int bytes) {
        for (int host = 0; host <= nodes; host++) {
            ip(host, "link", "set", "eth0", "mtu", Integer.toString(bytes));
            ip(HUB, "link", "set", port(host), "mtu", Integer.toString(bytes));
        }
    }

    void dropFragments() {
        nft("add rule " + CHAIN + " ip frag-off & 0x3fff != 0 drop");
    }

    /**
     * Moves the hosts to sites, each with a bridge of its own and a link to every other. {@link #heal} leaves them there.
     *
     * @param siteOfHost the site of each node, then the client's, counted from 0
     * @param oneWayMs the delay between two sites, of which the lower is given first
     */
    void spread(List<Integer> siteOfHost, IntBinaryOperator oneWayMs) {
        for (int site = 0; site <= Collections.max(siteOfHost); site++) {
            ip(HUB, "link", "add", bridge(site), "up", "type", "bridge");
            for (int lower = 0; lower < site; lower++) {
                DelayedLink link =
                        DelayedLink.create(launcher(HUB), "wan" + lower + "-" + site, oneWayMs.applyAsInt(lower, site));
                links.add(link);
                plug(link.ends().get(0), lower);
                plug(link.ends().get(1), site);
            }
        }
        for (int host = 0; host <= nodes; host++) {
            ip(HUB, "link", "set", port(host), "master", bridge(siteOfHost.get(host)));
        }
    }

    /** A bridge forwards nothing between isolated ports, so the links form no loop and no detour. */
    private void plug(String end, int site) {
        ip(HUB, "link", "set", end, "master", bridge(site));
        ip(HUB, "link", "set", end, "type", "bridge_slave", "isolated", "on");
        ip(HUB, "link", "set", end, "up");
    }

    private static String bridge(int site) {
        return "site" + site;
    }

    /** Delays what each host sends, until {@link #heal}. Not for hosts that are spread over sites. */
    void delay(int milliseconds) {
        spread(IntStream.rangeClosed(0, nodes).boxed().toList(), (one, other) -> milliseconds);
        isDelayed = true;
    }

    /** Finds out whether this machine can delay packets. */
    void checkDelay() {
        DelayedLink.create(launcher(HUB), "probe", 1).close();
    }

    /** Lets all packets through again, at once. */
    void heal() {
        nft("flush chain " + CHAIN);
        if (isDelayed) {
            isDelayed = false;
            IntStream.rangeClosed(0, nodes).forEach(host -> ip(HUB, "link", "set", port(host), "master", "br0"));
            CloseHelper.closeAll(links);
            links.clear();
            IntStream.rangeClosed(0, nodes).forEach(site -> ip(HUB, "link", "del", bridge(site)));
        }
    }

    /** Removes all namespaces, and with them what is in them. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(links);
        IntStream.rangeClosed(0, nodes).forEach(this::remove);
        remove(HUB);
    }

    private void remove(Object host) {
        try {
            SystemProgram.run("ip", "netns", "del", namespace(host));
        } catch (SystemProgram.RefusedException e) {
            // It was never made.
        }
    }
}
