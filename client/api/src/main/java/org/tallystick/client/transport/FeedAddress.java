package org.tallystick.client.transport;

import java.net.InetSocketAddress;
import java.util.List;
import org.tallystick.base.Addresses;
import org.tallystick.codecs.InternalApi;

/** Validates and resolves the {@code host:port} address of a feed process. */
@InternalApi
public final class FeedAddress {
    private FeedAddress() {}

    /** Throws an {@link IllegalArgumentException} unless the address is {@code host:port}, with a port up to 65535. */
    public static void check(String address) {
        String hint = Addresses.bracketHint(address);
        if (!address.matches("[^\\s|,]+:[1-9]\\d{0,4}") || !hint.isEmpty() || portOf(address) > Character.MAX_VALUE) {
            throw new IllegalArgumentException("'" + address + "' is not host:port" + hint);
        }
    }

    public static InetSocketAddress resolve(String address) {
        check(address);
        return new InetSocketAddress(hostOf(address), portOf(address));
    }

    public static boolean isLoopback(String address) {
        InetSocketAddress resolved = resolve(address);
        return !resolved.isUnresolved() && resolved.getAddress().isLoopbackAddress();
    }

    static List<InetSocketAddress> resolveAll(String address) {
        return Addresses.of(hostOf(address)).stream()
                .map(host -> new InetSocketAddress(host, portOf(address)))
                .toList();
    }

    static String hostOf(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    static int portOf(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
