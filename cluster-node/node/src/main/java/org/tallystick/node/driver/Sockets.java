package org.tallystick.node.driver;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.nio.TransportPoller;

/** How the sockets of a media driver are set up. */
public final class Sockets {
    /** Smaller buffers stall a log at its full rate. */
    private static final int WANTED_BUFFER = 2 << 20;

    private static final int ALIGNMENT = 1 << 12;

    private Sockets() {}

    /**
     * Length of their buffers: what was measured to be enough, or what the system allows. A socket is asked, because some
     * kernels do not show their limits to a container.
     */
    public static int bufferLength() {
        return grantedOf(WANTED_BUFFER);
    }

    static int grantedOf(int wanted) {
        try (DatagramChannel socket = DatagramChannel.open()) {
            socket.setOption(StandardSocketOptions.SO_RCVBUF, wanted)
                    .setOption(StandardSocketOptions.SO_SNDBUF, wanted);
            int granted = Math.min(
                    socket.getOption(StandardSocketOptions.SO_RCVBUF),
                    socket.getOption(StandardSocketOptions.SO_SNDBUF));
            return Math.min(wanted, granted) & -ALIGNMENT;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot size the buffers of a UDP socket: " + e.getMessage(), e);
        }
    }

    /**
     * The window of a stream whose datagrams may each hold one order. The kernel counts 832 bytes for such a datagram, and drops
     * what its buffer cannot hold. With this window the sender waits instead, and then fills its datagrams.
     */
    public static int windowForSmallDatagrams(int mtuLength) {
        return Math.max(2 * mtuLength, bufferLength() / 4);
    }

    /** Lets the kernel name the sockets that have something, unless the operator's property says otherwise. */
    public static void pollTogether() {
        if (System.getProperty(TransportPoller.ITERATION_THRESHOLD_PROP_NAME) == null) {
            System.setProperty(TransportPoller.ITERATION_THRESHOLD_PROP_NAME, "0");
        }
    }

    /** The first number of a setting below {@code /proc/sys}, or another value where the system has none. */
    public static long kernelSetting(String name, long otherwise) {
        // Such a file gives its content to the first read alone: one that reads it byte by byte gets one digit.
        try (BufferedReader reader = Files.newBufferedReader(Path.of("/proc/sys", name))) {
            String line = reader.readLine();
            return line == null ? otherwise : Long.parseLong(line.strip().split("\\s+")[0]);
        } catch (IOException | NumberFormatException e) {
            return otherwise;
        }
    }
}
