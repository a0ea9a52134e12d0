package org.tallystick.client.transport;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.Reconnection;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.feed.ReaderRequestEncoder;
import org.tallystick.codecs.gateway.GatewayService;

/** The routes that a reader tries in turn: to each feed process directly, or to each one through each gateway. */
@InternalApi
public final class FeedRoutes {
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final EventStreamConfig config;
    /** Null for the direct ways. */
    private final Gateways gateways;

    private final List<String> hosts;
    private final SiteCheck site;
    private int feedsOfHost = 1;
    private int route;
    private long attemptNs = System.nanoTime();

    public FeedRoutes(EventStreamConfig config, SiteCheck site) {
        this.site = site;
        this.config = config;
        gateways = config.isThroughGateway()
                ? new Gateways(GatewayAddress.ofChannel(config.archives().get(0)), Reconnection.DEFAULT)
                : null;
        hosts = gateways == null ? config.feeds() : gateways.address.hosts();
    }

    /** Returns the number of routes, which grows when a gateway reports how many feed processes are available. */
    public int count() {
        return hosts.size() * feedsOfHost;
    }

    /** Returns the {@code host:port} of the current route's feed process or gateway. */
    public String current() {
        return hosts.get(route % hosts.size());
    }

    public boolean isDue() {
        return gateways == null ? System.nanoTime() - attemptNs >= 0 : gateways.isDue(System.nanoTime());
    }

    public ReaderLink open(ReaderRequestEncoder request) throws IOException {
        if (gateways == null) {
            return new ReaderLink(current(), config, request).checkedBy(site);
        }
        GatewayConnection connection = gateways.open(new GatewayConnection.Logon(
                GatewayService.OWN_VIEW,
                config.key(),
                "",
                route / hosts.size(),
                request.buffer().byteArray(),
                config.timeout()));
        return new ReaderLink(null, new RelayedView(connection, this::onFeedCount), config).checkedBy(site);
    }

    private void onFeedCount(int count) {
        feedsOfHost = Math.max(feedsOfHost, count);
    }

    /** Notes that the current route has delivered a snapshot. Throws if a gateway serves an unexpected cluster. */
    public void onState(LongSupplier clusterId) throws IOException {
        if (gateways != null) {
            gateways.address.checkCluster(clusterId.getAsLong());
            gateways.onServed(System.nanoTime());
        }
    }

    /** Switches to the next route. Returns the exception that ends the reader, or null if the reader should retry. */
    public RuntimeException onFailure(IOException cause) {
        route = (route + 1) % count();
        attemptNs = System.nanoTime() + (route == 0 ? RETRY_NS : 0);
        return gateways == null ? null : gateways.onFailure(cause, System.nanoTime());
    }
}
