package org.tallystick.gateway.door;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.Request;

/**
 * Gives a request that came through the operator's proxies the address of its client. Each proxy appends the address that
 * it saw, so a header is read from the right, up to the first address that is no proxy's. Jetty's own customizer believes
 * any sender and takes the leftmost entry, which the client writes.
 */
public final class TrustedProxies implements HttpConfiguration.Customizer {
    /** No header counts. */
    public static final TrustedProxies NONE = new TrustedProxies(List.of(), null);

    private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(?:\\." + OCTET + "){3}");
    private static final Pattern IPV6 = Pattern.compile("(?=.*:)([0-9a-fA-F:.]{2,45})(?:%[\\w.-]+)?");

    /** An address in brackets, or one without a colon, and perhaps a port, which may be obfuscated (RFC 7239, section 6). */
    private static final Pattern WITH_PORT = Pattern.compile("(?:\\[(.*)]|([^:]*))(?::[\\w.-]+)?");

    private record Range(byte[] address, int bits) {
        boolean has(byte[] other) {
            boolean isInside = other.length == address.length;
            for (int bit = 0; isInside && bit < bits; bit++) {
                isInside = ((address[bit / 8] ^ other[bit / 8]) & 0x80 >> bit % 8) == 0;
            }
            return isInside;
        }
    }

    private final List<Range> ranges;
    private final HttpHeader header;

    private TrustedProxies(List<Range> ranges, HttpHeader header) {
        this.ranges = ranges;
        this.header = header;
    }

    /**
     * {@return the proxies at these addresses}
     *
     * @param proxies IP addresses and CIDR ranges
     * @param header  the one that they set, {@code Forwarded} or {@code X-Forwarded-For}; null for either
     * @throws IllegalArgumentException which names the wrong option
     */
    public static TrustedProxies of(List<String> proxies, String header) {
        HttpHeader named = header == null ? null : HttpHeader.CACHE.get(header);
        if (header != null && named != HttpHeader.FORWARDED && named != HttpHeader.X_FORWARDED_FOR) {
            throw new IllegalArgumentException("--proxy-header " + header + ": expected Forwarded or X-Forwarded-For");
        }
        if (header != null && proxies.isEmpty()) {
            throw new IllegalArgumentException("--proxy-header needs --trusted-proxy, the address of the proxy");
        }
        return new TrustedProxies(proxies.stream().map(TrustedProxies::range).toList(), named);
    }

    private static Range range(String text) {
        String[] parts = text.strip().split("/", 2);
        InetAddress address = literal(parts[0].replaceFirst("^\\[(.*)]$", "$1"));
        int most = address == null ? 0 : Byte.SIZE * address.getAddress().length;
        int bits = parts.length == 1 ? most : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : -1;
        if (address == null || bits < 0 || bits > most) {
            throw new IllegalArgumentException("--trusted-proxy " + text
                    + ": expected an IP address or a range, such as 127.0.0.1, 10.0.0.0/8 or fd00::/64");
        }
        return new Range(address.getAddress(), bits);
    }

    @Override
    public Request customize(Request request, HttpFields.Mutable responseHeaders) {
        if (!(request.getConnectionMetaData().getRemoteSocketAddress() instanceof InetSocketAddress peer)
                || !isProxy(peer.getAddress())) {
            return request;
        }
        SocketAddress client = new InetSocketAddress(client(peer.getAddress(), request.getHeaders()), 0);
        ConnectionMetaData connection = new ConnectionMetaData.Wrapper(request.getConnectionMetaData()) {
            @Override
            public SocketAddress getRemoteSocketAddress() {
                return client;
            }
        };
        return new Request.Wrapper(request) {
            @Override
            public ConnectionMetaData getConnectionMetaData() {
                return connection;
            }
        };
    }

    /** Where two headers count and differ, the client has written one of them, and neither is believed. */
    InetAddress client(InetAddress peer, HttpFields headers) {
        List<String> forwarded =
                header == HttpHeader.X_FORWARDED_FOR ? List.of() : headers.getValuesList(HttpHeader.FORWARDED);
        List<String> listed =
                header == HttpHeader.FORWARDED ? List.of() : headers.getValuesList(HttpHeader.X_FORWARDED_FOR);
        InetAddress byForwarded = follow(peer, forwarded, TrustedProxies::forParameter);
        InetAddress byList = follow(peer, listed, TrustedProxies::unquote);
        if (forwarded.isEmpty() || listed.isEmpty()) {
            return forwarded.isEmpty() ? byList : byForwarded;
        }
        return byForwarded.equals(byList) ? byList : peer;
    }

    /** An entry without an address, such as {@code unknown}, leaves the request with the proxy that wrote it. */
    private InetAddress follow(InetAddress peer, List<String> lines, UnaryOperator<String> nodeOfEntry) {
        InetAddress sender = peer;
        for (String entry : fromTheRight(String.join(",", lines), ',')) {
            InetAddress before = isProxy(sender) ? address(nodeOfEntry.apply(entry)) : null;
            if (before == null) {
                break;
            }
            sender = before;
        }
        return sender;
    }

    private boolean isProxy(InetAddress address) {
        return ranges.stream().anyMatch(range -> range.has(address.getAddress()));
    }

    /** Splits outside quotes, the last part first. So a quote that a client leaves open cannot swallow a proxy's entry. */
    private static List<String> fromTheRight(String text, char separator) {
        List<String> parts = new ArrayList<>();
        boolean isQuoted = false;
        for (int end = text.length(), at = end - 1; at >= -1; at--) {
            if (at < 0 || text.charAt(at) == separator && !isQuoted) {
                parts.add(text.substring(at + 1, end).strip());
                end = at;
            } else if (text.charAt(at) == '"' && !(isQuoted && at > 0 && text.charAt(at - 1) == '\\')) {
                isQuoted = !isQuoted;
            }
        }
        parts.removeIf(String::isEmpty);
        return parts;
    }

    /** The value of {@code for} in an element of {@code Forwarded}; empty unless there is exactly one. */
    private static String forParameter(String element) {
        List<String> values = fromTheRight(element, ';').stream()
                .filter(pair -> pair.regionMatches(true, 0, "for=", 0, 4))
                .toList();
        return values.size() == 1 ? unquote(values.get(0).substring(4)) : "";
    }

    private static String unquote(String text) {
        return text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")
                ? text.substring(1, text.length() - 1)
                : text;
    }

    private static InetAddress address(String node) {
        Matcher parts = WITH_PORT.matcher(node);
        return literal(!parts.matches() ? node : parts.group(1) != null ? parts.group(1) : parts.group(2));
    }

    /** Null for anything but an IP address. No name reaches the resolver, which takes brackets as a promise of IPv6. */
    private static InetAddress literal(String text) {
        Matcher six = IPV6.matcher(text);
        try {
            if (six.matches()) {
                return InetAddress.getByName("[" + six.group(1) + "]");
            }
            return IPV4.matcher(text).matches() ? InetAddress.getByName(text) : null;
        } catch (UnknownHostException e) {
            return null;
        }
    }
}
