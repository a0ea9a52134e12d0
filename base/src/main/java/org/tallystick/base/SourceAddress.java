package org.tallystick.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The address from which this process connects to the other machines of an exchange. Their firewalls know this machine by
 * its address in {@code hosts} or {@code members}, but the kernel would choose the first address of the interface.
 */
public final class SourceAddress {
    /** The system property that names this machine for a process that is given no list of hosts. */
    public static final String PROPERTY = "tally.source";

    private static final AtomicReference<InetAddress> OWN = new AtomicReference<>();

    static {
        if (System.getProperty(PROPERTY) != null) {
            use(System.getProperty(PROPERTY));
        }
    }

    private SourceAddress() {}

    /**
     * Sets the source address of the whole process. Does nothing for loopback, or for another machine.
     *
     * @param host the name or address by which the other machines know this one
     */
    public static void use(String host) {
        Addresses.of(host).stream()
                .filter(address -> !address.isLoopbackAddress() && interfaceOf(address) != null)
                .findFirst()
                .ifPresent(OWN::set);
    }

    /**
     * {@return what a socket should bind before it connects, or null to leave that to the kernel}
     *
     * @param target where the socket sends; a wildcard for all members
     */
    public static InetSocketAddress bindingFor(InetSocketAddress target) {
        InetAddress own = OWN.get();
        if (own == null
                || target.isUnresolved()
                || own.getClass() != target.getAddress().getClass()) {
            return null;
        }
        try {
            return target.getAddress().isAnyLocalAddress() || own.equals(towards(target))
                    ? new InetSocketAddress(own, 0)
                    : null;
        } catch (IOException e) {
            // Without a route, the caller's connection fails with the same error.
            return null;
        }
    }

    /**
     * Connects a socket from this machine's address.
     *
     * @param socket    not bound yet
     * @param target    where it connects
     * @param timeoutMs how long that may take
     * @throws IOException if the connection fails
     */
    public static void connect(Socket socket, InetSocketAddress target, int timeoutMs) throws IOException {
        InetSocketAddress source = bindingFor(target);
        if (source != null) {
            socket.bind(source);
        }
        socket.connect(target, timeoutMs);
    }

    /**
     * {@return the address of this machine on the route to a target} Nothing is sent.
     *
     * @param target a resolved address
     * @throws IOException if there is no route
     */
    public static InetAddress towards(InetSocketAddress target) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(target);
            InetAddress routed = socket.getLocalAddress();
            InetAddress own = OWN.get();
            boolean isSecond = own != null
                    && !own.equals(routed)
                    && own.getClass() == routed.getClass()
                    && Objects.equals(interfaceOf(own), interfaceOf(routed));
            return isSecond ? own : routed;
        } catch (UncheckedIOException e) {
            throw new IOException(e.getCause().getMessage(), e);
        }
    }

    /**
     * {@return the name of the interface that has an address, without an alias such as {@code :1}; null if none has}
     *
     * @param address of any machine
     */
    public static String interfaceOf(InetAddress address) {
        try {
            NetworkInterface found = NetworkInterface.getByInetAddress(address);
            return found == null ? null : found.getName().replaceFirst(":.*", "");
        } catch (SocketException e) {
            return null;
        }
    }
}
