package org.tallystick.client.transport;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.base.SourceAddress;
import org.tallystick.codecs.InternalApi;

/** Finds this machine's address on the route to a cluster member. Sends nothing to the member, and never blocks. */
@InternalApi
public final class OwnAddress {
    /** A response channel whose address is found when it is first needed. */
    public static final String ON_THE_ROUTE = "aeron:udp?endpoint=0.0.0.0:0";

    private final List<String> members;
    private final List<CompletableFuture<InetSocketAddress>> lookups = new ArrayList<>();
    private Exception failure;
    private String found;

    /** Creates a lookup for cluster members given as {@code host:port}. */
    public OwnAddress(List<String> members) {
        this.members = members;
    }

    /** Returns a lookup for the cluster members at the endpoints of the given Aeron channels. */
    public static OwnAddress ofChannels(List<String> channels) {
        return new OwnAddress(channels.stream()
                .map(channel -> ChannelUri.parse(channel).get(CommonContext.ENDPOINT_PARAM_NAME))
                .toList());
    }

    /**
     * Returns an Aeron response channel with this machine's address; null while host names are being resolved.
     *
     * @throws AeronException if no member's host both resolves and has a route; the next call tries again
     */
    public String poll() {
        if (found == null && lookups.isEmpty()) {
            members.forEach(member -> lookups.add(HostLookup.of(member)));
        }
        for (int i = 0; found == null && i < lookups.size(); i++) {
            if (lookups.get(i).isDone()) {
                found = channelTowards(lookups.get(i).join());
                lookups.remove(i);
                break;
            }
        }
        if (found == null && lookups.isEmpty()) {
            throw new AeronException(unknown(members), failure);
        }
        return found;
    }

    /** Returns the error message for the case that none of the members can be reached. */
    public static String unknown(List<?> members) {
        return "none of the hosts of " + members + " is known and has a route";
    }

    private String channelTowards(InetSocketAddress member) {
        try {
            String own = SourceAddress.towards(member).getHostAddress();
            return "aeron:udp?endpoint=" + (own.indexOf(':') >= 0 ? '[' + own + ']' : own) + ":0";
        } catch (IOException e) {
            failure = e;
            return null;
        }
    }
}
