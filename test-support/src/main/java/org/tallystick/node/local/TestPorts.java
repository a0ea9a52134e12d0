package org.tallystick.node.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Loopback ports for what tests start themselves, from the range that the build gives to their process. The class is in
 * this package because it must choose ports as a local cluster does.
 */
public final class TestPorts {
    private static final int MOST_NODES = 5;

    /** Other builds begin elsewhere. */
    private static int next = (int) ProcessHandle.current().pid();

    private static int last;

    private static int nextFree = ThreadLocalRandom.current().nextInt(1 << 16);

    private TestPorts() {}

    /** The first of 50 ports in a row that nobody has; others with each call, so they may be taken later. */
    public static synchronized int next() {
        int port = last;
        while (port == last) {
            port = PortBlock.find(next++, MOST_NODES);
        }
        last = port;
        return port;
    }

    /** A folder whose local cluster takes the next ports, for tests that run beside others in one process. */
    public static Path clusterFolder(Path parent) {
        String[] range =
                System.getProperty(PortBlock.RANGE, PortBlock.DEFAULT_RANGE).split("-");
        int first = Integer.parseInt(range[0]);
        int blocks = (Integer.parseInt(range[1]) + 1 - first) / PortBlock.LENGTH;
        int block = (next() - first) / PortBlock.LENGTH;
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> parent.resolve("cluster-" + i))
                .filter(folder -> Math.floorMod(folder.toString().hashCode(), blocks) == block)
                .findFirst()
                .orElseThrow();
    }

    /** {@return a port in the range of this test process} It is another with each call, so it may be taken later. */
    public static synchronized int free() {
        String[] range =
                System.getProperty(PortBlock.RANGE, PortBlock.DEFAULT_RANGE).split("-");
        int first = Integer.parseInt(range[0]);
        while (true) {
            int port = first + nextFree % (Integer.parseInt(range[1]) - first);
            nextFree++;
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException e) {
                // Taken.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
