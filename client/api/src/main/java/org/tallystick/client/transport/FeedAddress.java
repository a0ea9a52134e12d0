package org.tallystick.client.transport;

import java.net.InetSocketAddress;
import org.tallystick.codecs.InternalApi;

/** The {@code host:port} of a feed process. */
@InternalApi
public final class FeedAddress {
    private FeedAddress() {}

    /** Throws an {@link IllegalArgumentException} for any other text. */
    public static void check(String address) {
        if (!address.matches("[^\\s|,]+:[1-9]\\d{0,4}") || portOf(address) > Character.MAX_VALUE) {
            throw new IllegalArgumentException("'" + address + "' is not host:port");
        }
    }

    public static InetSocketAddress resolve(String address) {
        check(address);
        return new InetSocketAddress(address.substring(0, address.lastIndexOf(':')), portOf(address));
    }

    public static boolean isLoopback(String address) {
        InetSocketAddress resolved = resolve(address);
        return !resolved.isUnresolved() && resolved.getAddress().isLoopbackAddress();
    }

    private static int portOf(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
