package org.tallystick.node.internal;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import org.agrona.UnsafeApi;

/** The private steps of {@link DatagramChannel#receive}, so that a caller can skip the one that allocates an address. */
public final class JdkDatagrams {
    /** The JVM option without which the steps are unavailable. */
    public static final String FLAG = "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED";

    /** The Java versions whose source was compared with these steps. On any other, they are unavailable. */
    public static final List<Integer> CHECKED_JAVAS = List.of(17, 25);

    private static final JdkSteps STEPS = JdkSteps.find();

    private JdkDatagrams() {}

    /** Whether the other methods may be called. */
    public static boolean isAvailable() {
        return STEPS != null;
    }

    /** Reads from an open, unconnected, non-blocking socket without its lock. Returns whether there was a datagram. */
    public static boolean receive(DatagramChannel socket, ByteBuffer buffer) throws Throwable {
        return (int) STEPS.receive.invokeExact(socket, buffer, false) >= 0;
    }

    /** The first eight bytes of the last sender's {@code sockaddr_in}. */
    public static long senderKey(DatagramChannel socket) throws Throwable {
        return UnsafeApi.getLong((long) STEPS.senderAddress.invokeExact(socket));
    }

    /** Allocates the last sender's address. */
    public static InetSocketAddress decodeSender(DatagramChannel socket) throws Throwable {
        return (InetSocketAddress) STEPS.decodeSender.invokeExact(socket);
    }

    private record JdkSteps(MethodHandle receive, MethodHandle senderAddress, MethodHandle decodeSender) {
        /** Null if they are unavailable. */
        static JdkSteps find() {
            if (!CHECKED_JAVAS.contains(Runtime.version().feature())) {
                return null;
            }
            try {
                Class<?> socket = Class.forName("sun.nio.ch.DatagramChannelImpl");
                Class<?> address = Class.forName("sun.nio.ch.NativeSocketAddress");
                MethodHandles.Lookup inside = MethodHandles.privateLookupIn(socket, MethodHandles.lookup());
                MethodHandle sender = inside.findGetter(socket, "sourceSockAddr", address)
                        .asType(methodType(address, DatagramChannel.class));
                return new JdkSteps(
                        inside.findVirtual(socket, "receive", methodType(int.class, ByteBuffer.class, boolean.class))
                                .asType(methodType(int.class, DatagramChannel.class, ByteBuffer.class, boolean.class)),
                        MethodHandles.filterReturnValue(
                                sender, inside.findVirtual(address, "address", methodType(long.class))),
                        MethodHandles.filterReturnValue(
                                sender, inside.findVirtual(address, "decode", methodType(InetSocketAddress.class))));
            } catch (ReflectiveOperationException e) {
                return null;
            }
        }
    }
}
