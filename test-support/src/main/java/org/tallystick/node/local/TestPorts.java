package org.tallystick.node.local;

import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * Loopback ports for what tests start themselves. A test may bind them much later, so blocks, single ports and local
 * clusters each have their own range. The class is in this package because it must check ports as a local cluster does.
 */
public final class TestPorts {
    /** {@code FIRST-LAST}, as the build gives it to this process. Its last quarter is for single ports. */
    public static final String RANGE = System.getProperty("tallystick.other.ports", "11000-18999");

    private static final int FIRST = Integer.parseInt(RANGE.split("-")[0]);
    private static final int QUARTER = (Integer.parseInt(RANGE.split("-")[1]) + 1 - FIRST) / 4;
    private static final Rotation BLOCKS = new Rotation(FIRST, 3 * QUARTER, PortBlock.LENGTH);
    private static final Rotation SINGLES = new Rotation(FIRST + 3 * QUARTER, QUARTER, 1);
    private static final Rotation CLUSTERS = clusterBlocks();

    private TestPorts() {}

    /** The first of 50 ports in a row that nobody has; others with each call, so they may be taken later. */
    public static int next() {
        return BLOCKS.next();
    }

    /** {@return a port in the range of this test process} It is another with each call, so it may be taken later. */
    public static int free() {
        return SINGLES.next();
    }

    /** A folder whose local cluster takes the next ports, for tests that run beside others in one process. */
    public static Path clusterFolder(Path parent) {
        int block = (CLUSTERS.next() - CLUSTERS.first) / PortBlock.LENGTH;
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> parent.resolve("cluster-" + i))
                .filter(folder -> Math.floorMod(folder.toString().hashCode(), CLUSTERS.blocks) == block)
                .findFirst()
                .orElseThrow();
    }

    private static Rotation clusterBlocks() {
        String[] range =
                System.getProperty(PortBlock.RANGE, PortBlock.DEFAULT_RANGE).split("-");
        int first = Integer.parseInt(range[0]);
        return new Rotation(first, Integer.parseInt(range[1]) + 1 - first, PortBlock.LENGTH);
    }

    /** Hands out the free blocks of a range in turn. */
    private static final class Rotation {
        private final int first;
        private final int blocks;
        private final int length;
        /** Other builds begin elsewhere. */
        private long turn = ProcessHandle.current().pid();

        Rotation(int first, int ports, int length) {
            this.first = first;
            this.blocks = ports / length;
            this.length = length;
        }

        synchronized int next() {
            for (int tried = 0; tried < blocks; tried++) {
                int port = first + Math.floorMod(turn++, blocks) * length;
                if (PortBlock.isFree(port, length)) {
                    return port;
                }
            }
            throw new IllegalStateException("all " + blocks * length + " ports from " + first + " on are in use");
        }
    }
}
