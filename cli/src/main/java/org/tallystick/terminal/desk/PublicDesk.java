package org.tallystick.terminal.desk;

import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.PublicFeedConfig;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.ConnectionOptions;

/** The market as somebody without a key sees it: the public feed of a binary gateway. */
public final class PublicDesk {
    private final Desks desks;
    private final MarketFeed feed;
    private final IdleStrategy idle;

    /** Connects a new feed, which the caller closes, and waits for its snapshot. */
    public PublicDesk(Desks desks, ConnectionOptions options, MarketFeed feed) {
        this.desks = desks;
        PublicFeedConfig config = options.publicFeed();
        this.feed = feed.connect(config);
        idle = config.idle();
        long beganNs = System.nanoTime();
        while (!feed.isCaughtUp()) {
            if (System.nanoTime() - beganNs > options.timeout().toNanos()) {
                throw CommandFailure.unavailable(
                        "No market data within " + options.timeout().toSeconds() + " s: " + feed.obstacle() + ".");
            }
            poll();
        }
    }

    /** One round of reading and waiting. Throws after Ctrl-C. */
    public void poll() {
        desks.checkInterrupt();
        try {
            idle.idle(feed.poll() + desks.poll());
        } catch (AccessRefusedException e) {
            throw CommandFailure.of(e);
        }
    }

    public Tradable instrument(String symbol) {
        if (feed.book(symbol) == null) {
            throw CommandFailure.unknown(
                    RejectReason.UNKNOWN_INSTRUMENT,
                    "instrument",
                    symbol,
                    feed.market().books().stream().map(ReplicaBook::symbol).toList());
        }
        return instrument(feed.book(symbol));
    }

    public static Tradable instrument(ReplicaBook book) {
        return DeskDirectory.tradable(book);
    }
}
