package org.tallystick.node.driver;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A destination that was given by host name. Decides when the socket switches to the name's new address. */
final class NamedTarget {
    /** A receiver counts as silent after this time. A live one sends five status messages a second. */
    static final long SILENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /**
     * How long a name must resolve to another address before a responsive receiver is abandoned. That receiver may be
     * another process, which has inherited the address. But for some seconds after a move, a name server may still
     * return the old address.
     */
    static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    /** The interval between lookups while the receiver responds. */
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);

    final String endpoint;
    private final String host;
    private InetSocketAddress address;
    private long heardNs;
    private long checkedNs;
    private long agreedNs;

    private NamedTarget(String endpoint, String host, InetSocketAddress address, long nowNs) {
        this.endpoint = endpoint;
        this.host = host;
        this.address = address;
        heardNs = nowNs - SILENCE_NS;
        checkedNs = nowNs;
        agreedNs = nowNs;
    }

    /** Returns the target for an endpoint {@code host:port}, or null if the address cannot change. */
    static NamedTarget of(String endpoint, InetSocketAddress address, long nowNs) {
        String host = endpoint.substring(0, Math.max(0, endpoint.lastIndexOf(':')));
        return host.isEmpty() || "localhost".equals(host) || HostNames.isAddress(host)
                ? null
                : new NamedTarget(endpoint, host, address, nowNs);
    }

    void onStatus(InetSocketAddress sender, long nowNs) {
        if (address.equals(sender)) {
            heardNs = nowNs;
        }
    }

    /** Returns the address to switch to now, or null. {@code names} returns a host's last known address, or null. */
    InetSocketAddress move(Function<String, InetAddress> names, long nowNs) {
        boolean isSilent = nowNs - heardNs >= SILENCE_NS;
        if (!isSilent && nowNs - checkedNs < CHECK_NS) {
            return null;
        }
        checkedNs = nowNs;
        InetAddress named = names.apply(host);
        if (named == null || named.equals(address.getAddress())) {
            agreedNs = nowNs;
            return null;
        }
        if (!isSilent && nowNs - agreedNs < PATIENCE_NS) {
            return null;
        }
        agreedNs = nowNs;
        address = new InetSocketAddress(named, address.getPort());
        return address;
    }
}
