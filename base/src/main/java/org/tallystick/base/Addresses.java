package org.tallystick.base;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** How hosts are written, and how far their addresses reach. */
public final class Addresses {
    private Addresses() {}

    /**
     * {@return the host in the form that a port can follow: an IPv6 address gets brackets}
     *
     * @param host a name or an address, without a port
     */
    public static String bracketed(String host) {
        return host.matches("(\\p{XDigit}{0,4}:){2,7}(\\p{XDigit}{0,4}|[\\d.]+\\.\\d+)") ? '[' + host + ']' : host;
    }

    /**
     * {@return a sentence to append to an error if the text has an IPv6 address without brackets, else an empty string}
     *
     * @param hostAndPort what was given as {@code HOST:PORT}
     */
    public static String bracketHint(String hostAndPort) {
        return hostAndPort.matches("[^\\[]*:[^\\[]*:[^\\[]*")
                ? ". Put an IPv6 address in brackets, as in [fd00::1]:PORT"
                : "";
    }

    /**
     * {@return the addresses of a host; none if its name does not resolve}
     *
     * @param host a name or an address
     */
    public static List<InetAddress> of(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException | IllegalArgumentException e) {
            return List.of();
        }
    }

    /**
     * {@return whether the host resolves, and only to loopback addresses}
     *
     * @param host a name or an address
     */
    public static boolean isLoopback(String host) {
        List<InetAddress> all = of(host);
        return !all.isEmpty() && all.stream().allMatch(InetAddress::isLoopbackAddress);
    }

    /**
     * {@return whether the address lies outside the ranges of private networks}
     *
     * @param address of a host
     */
    public static boolean isPublic(InetAddress address) {
        byte[] bytes = address.getAddress();
        // Unique local addresses, fc00::/7, and the shared range 100.64.0.0/10 of overlay networks.
        boolean isReserved = address instanceof Inet6Address
                ? (bytes[0] & 0xFE) == 0xFC
                : bytes[0] == 100 && (bytes[1] & 0xC0) == 64;
        return !(isReserved
                || address.isSiteLocalAddress()
                || address.isLinkLocalAddress()
                || address.isLoopbackAddress()
                || address.isAnyLocalAddress());
    }
}
