package org.tallystick.node.local;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ports in a row that nobody has, below those that the system gives to anybody. */
final class PortBlock {
    /** Ports of a node: five of its own, the rest for what an operator adds. */
    static final int PORTS_PER_NODE = 10;
    /** System property with the ports to look among, {@code FIRST-LAST}: processes with ranges apart never meet. */
    static final String RANGE = "tallystick.ports";

    static final String DEFAULT_RANGE = "20000-32699";
    private static final Pattern RANGE_FORM = Pattern.compile("(\\d{1,5})-(\\d{1,5})");
    private static final int GREATEST_PORT = 65_535;
    static final int LENGTH = 50;

    private PortBlock() {}

    /** First port of a free block. Where it looks first depends on the folder, so clusters seldom lose theirs. */
    static int find(Path folder, int nodes) {
        return find(folder, nodes, Set.of());
    }

    /** The same, but none of the blocks that begin at these ports: their clusters may not run yet. */
    static int find(Path folder, int nodes, Set<Integer> taken) {
        return find(folder.toString().hashCode(), nodes, taken);
    }

    /** First port of a free block, the one with this number or the next after it. */
    static int find(int number, int nodes, Set<Integer> taken) {
        String range = System.getProperty(RANGE, DEFAULT_RANGE);
        Matcher ends = RANGE_FORM.matcher(range);
        int first = ends.matches() ? Integer.parseInt(ends.group(1)) : 0;
        int blocks = first > 0 ? (Integer.parseInt(ends.group(2)) + 1 - first) / LENGTH : 0;
        if (blocks <= 0 || first + blocks * LENGTH - 1 > GREATEST_PORT) {
            throw new LocalClusterException(RANGE + "=" + range + "; expected FIRST-LAST, " + LENGTH
                    + " ports or more, such as " + DEFAULT_RANGE);
        }
        for (int i = 0; i < blocks; i++) {
            int port = first + (Math.floorMod(number, blocks) + i) % blocks * LENGTH;
            if (taken.stream().allMatch(other -> Math.abs(other - port) >= LENGTH)
                    && port + nodes * PORTS_PER_NODE <= first + blocks * LENGTH
                    && isFree(port, nodes * PORTS_PER_NODE)) {
                return port;
            }
        }
        throw new LocalClusterException("there are no " + nodes * PORTS_PER_NODE + " free ports in a row on loopback,"
                + " from " + first + " to " + (first + blocks * LENGTH - 1));
    }

    static boolean isFree(int first, int count) {
        for (int port = first; port < first + count; port++) {
            InetSocketAddress address = new InetSocketAddress(ClusterFile.LOOPBACK.name(), port);
            try (DatagramSocket udp = new DatagramSocket(address);
                    ServerSocket tcp = new ServerSocket()) {
                tcp.bind(address);
                if (!udp.isBound()) {
                    return false;
                }
            } catch (IOException e) {
                return false;
            }
        }
        return true;
    }
}
