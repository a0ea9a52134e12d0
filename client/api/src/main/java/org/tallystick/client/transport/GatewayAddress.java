package org.tallystick.client.transport;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.base.Addresses;
import org.tallystick.codecs.InternalApi;

/**
 * The addresses of binary gateways, with the certificates, cluster and shard that a client expects. Configurations
 * carry the text of {@link #channel} in place of an Aeron channel.
 *
 * @param isTls     false for plain TCP
 * @param hosts     the {@code host:port} of each gateway
 * @param trust     a PEM file of trusted certificates; null for the system's trust store
 * @param clusterId the expected cluster; 0 for any
 * @param shard     the shard that a reader asks for, -1 for any; an order connection uses its configuration's shard
 */
@InternalApi
public record GatewayAddress(boolean isTls, List<String> hosts, Path trust, long clusterId, int shard) {
    private static final int DEFAULT_PORT = 9880;
    private static final int ANY_SHARD = -1;
    private static final String TLS = "tls://";
    private static final String TCP = "tcp://";
    private static final Pattern HOST = Pattern.compile("(\\w[\\w.-]{0,252}|\\[[\\w:.%]+])(?::(\\d{1,9}))?/?");
    private static final Pattern CHANNEL = Pattern.compile("(.*)\\?trust=(.*)&cluster=(-?\\d+)&shard=(-?\\d+)");

    public static boolean isOne(String channel) {
        return channel.startsWith(TLS) || channel.startsWith(TCP);
    }

    /**
     * Parses {@code tls://HOST:PORT,...} or {@code tcp://HOST:PORT,...}, or throws an {@link IllegalArgumentException}.
     * Each host may repeat the scheme. The default port is 9880.
     */
    public static GatewayAddress parse(String text) {
        String lower = text.strip().toLowerCase(Locale.ROOT);
        if (!isOne(lower)) {
            throw bad(text, "expected tls://HOST:PORT,... or, without encryption, tcp://HOST:PORT,...");
        }
        String scheme = lower.substring(0, TLS.length());
        List<String> hosts = Stream.of(lower.split(",", -1))
                .map(String::strip)
                .map(part -> hostAndPort(text, part.startsWith(scheme) ? part.substring(scheme.length()) : part))
                .distinct()
                .toList();
        return new GatewayAddress(TLS.equals(scheme), hosts, null, 0, ANY_SHARD);
    }

    private static String hostAndPort(String text, String part) {
        if (isOne(part)) {
            throw bad(text, "tls:// and tcp:// cannot be mixed");
        }
        Matcher parts = HOST.matcher(part);
        if (!parts.matches() || part.startsWith("[") && !isIpv6(parts.group(1))) {
            throw bad(
                    text, "expected HOST, HOST:PORT or [IPv6]:PORT, not '" + part + "'" + Addresses.bracketHint(part));
        }
        int port = parts.group(2) == null ? DEFAULT_PORT : Integer.parseInt(parts.group(2));
        if (port < 1 || port > Character.MAX_VALUE) {
            throw bad(text, "a port is 1 to 65535");
        }
        return parts.group(1) + ":" + port;
    }

    private static boolean isIpv6(String inBrackets) {
        try {
            return new URI(TCP + inBrackets).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static IllegalArgumentException bad(String text, String why) {
        return new IllegalArgumentException("'" + text + "' is not the address of a binary gateway: " + why);
    }

    /** Parses the text of {@link #channel}, or a bare address as {@link #parse} does. */
    public static GatewayAddress ofChannel(String channel) {
        Matcher parts = CHANNEL.matcher(channel);
        if (!parts.matches()) {
            return parse(channel);
        }
        String file = URLDecoder.decode(parts.group(2), StandardCharsets.UTF_8);
        return parse(parts.group(1))
                .with(
                        file.isEmpty() ? null : Path.of(file),
                        Long.parseLong(parts.group(3)),
                        Integer.parseInt(parts.group(4)));
    }

    public GatewayAddress with(Path newTrust, long newClusterId, int newShard) {
        return new GatewayAddress(isTls, hosts, newTrust, newClusterId, newShard);
    }

    /** Returns a copy of the list in which each gateway channel asks for the shard {@code number}. */
    public static List<String> withShard(List<String> channels, int number) {
        return channels.stream()
                .map(each -> isOne(each) ? ofChannel(each).withShard(number).channel() : each)
                .toList();
    }

    public GatewayAddress withShard(int number) {
        return with(trust, clusterId, number);
    }

    public String channel() {
        return this + "?trust=" + URLEncoder.encode(Objects.toString(trust, ""), StandardCharsets.UTF_8) + "&cluster="
                + clusterId + "&shard=" + shard;
    }

    /** Throws if a particular cluster is expected, and {@code found} is the id of another. */
    public void checkCluster(long found) throws IOException {
        if (clusterId != 0 && found != clusterId) {
            throw GatewayFailure.misconfigured(
                    String.format("it serves cluster %016x, not cluster %016x", found, clusterId), null);
        }
    }

    @Override
    public String toString() {
        return (isTls ? TLS : TCP) + String.join(",", hosts);
    }
}
