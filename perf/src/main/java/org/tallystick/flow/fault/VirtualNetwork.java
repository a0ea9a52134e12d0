package org.tallystick.flow.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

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
    List<String> launcher(int host) {
        return List.of("ip", "netns", "exec", namespace(host));
    }

    /** Cuts nodes off from all other nodes, and from each other. The client reaches them. */
    void cutOff(List<Integer> cut) {
        drop((from, to) -> cut.contains(from) || cut.contains(to));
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
                    rules.add("add rule " + CHAIN + " iifname " + port(from) + " oifname " + port(to) + " drop");
                }
            }
        }
        nft(String.join("; ", rules));
    }

    /** Loses so many of a hundred packets, wherever they go. */
    void lose(int percent) {
        nft("add rule " + CHAIN + " meta protocol ip numgen random mod 100 < " + percent + " drop");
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

    /** Delays what each host sends. */
    void delay(int milliseconds) {
        isDelayed = true;
        for (int host = 0; host <= nodes; host++) {
            tc(host, "add", "netem", "delay", milliseconds + "ms", "limit", "100000");
        }
    }

    /** Finds out whether this kernel can delay packets. */
    void checkDelay() {
        tc(nodes, "add", "netem", "delay", "1ms");
        tc(nodes, "del");
    }

    /** Lets all packets through again, at once. */
    void heal() {
        nft("flush chain " + CHAIN);
        if (isDelayed) {
            isDelayed = false;
            IntStream.rangeClosed(0, nodes).forEach(host -> tc(host, "del"));
        }
    }

    private void tc(int host, String action, String... discipline) {
        List<String> command = new ArrayList<>(launcher(host));
        command.addAll(List.of("tc", "qdisc", action, "dev", "eth0", "root"));
        command.addAll(List.of(discipline));
        SystemProgram.run(command);
    }

    /** Removes all namespaces, and with them what is in them. */
    @Override
    public void close() {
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
