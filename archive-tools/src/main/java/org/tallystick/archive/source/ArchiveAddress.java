package org.tallystick.archive.source;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import org.tallystick.base.Addresses;
import org.tallystick.base.SourceAddress;
import org.tallystick.client.access.ClientKey;
import org.tallystick.node.Member;

/** Host and port of the control channel of a node's archive, and the key that opens it, or null. */
public record ArchiveAddress(String host, int port, ClientKey key) {
    private static final int GREATEST_PORT = 65_535;

    public static ArchiveAddress of(Member member, ClientKey key) {
        return new ArchiveAddress(member.host(), parse(member.archive()).port, key);
    }

    /** Reads {@code host:port}, with a numeric IPv6 host in brackets; an {@link IllegalArgumentException} if it is not. */
    public static ArchiveAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 1 ? "" : text.substring(0, colon);
        if (!host.matches("\\[[^|?]+]|[^:|?]+")) {
            throw new IllegalArgumentException("'" + text + "' is not HOST:PORT" + Addresses.bracketHint(text));
        }
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            if (port < 1 || port > GREATEST_PORT) {
                throw new IllegalArgumentException("port " + port + " of '" + text + "' is not within 1 to 65535");
            }
            return new ArchiveAddress(host, port, null);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' is not HOST:PORT", e);
        }
    }

    public String channel() {
        return "aeron:udp?endpoint=" + this;
    }

    /** Aeron channel for the archive's answers: any free port of this machine's address on the way there. */
    public String replyChannel() {
        InetSocketAddress target = new InetSocketAddress(host, port);
        if (target.isUnresolved()) {
            throw new NodeLostException("the host '" + host + "' is not known", null);
        }
        try {
            String own = SourceAddress.towards(target).getHostAddress();
            return "aeron:udp?endpoint=" + (own.indexOf(':') >= 0 ? '[' + own + ']' : own) + ":0";
        } catch (IOException e) {
            throw new NodeLostException("no route to " + this + ": " + e.getMessage(), e);
        }
    }

    /** The same on the way to the first of several archives that has a route. */
    public static String replyChannel(List<ArchiveAddress> archives) {
        for (ArchiveAddress archive : archives) {
            try {
                return archive.replyChannel();
            } catch (NodeLostException e) {
                // The next may have one.
            }
        }
        return archives.get(0).replyChannel();
    }

    /** Whether the first archive is on this machine, and another is not. A reader then stays with the first. */
    public static boolean isOnlyFirstHere(List<ArchiveAddress> archives) {
        return archives.get(0).isHere() && !archives.stream().allMatch(ArchiveAddress::isHere);
    }

    private boolean isHere() {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return host + ':' + port;
    }

    /** The archive of a UDP channel. The key may be null. */
    public static ArchiveAddress ofChannel(String channel, ClientKey key) {
        ArchiveAddress address = parse(ChannelUri.parse(channel).get(CommonContext.ENDPOINT_PARAM_NAME));
        return new ArchiveAddress(address.host(), address.port(), key);
    }
}
