package org.tallystick.engine;

import org.tallystick.codecs.types.SiteState;
import org.tallystick.engine.event.FrameEncoder;
import org.tallystick.engine.index.IdCounter;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.session.Generations;

/** Begins a generation: the first transaction after a restore, under any version of the rules. */
final class Restores {
    private Restores() {}

    static void mark(TradingVenue venue, Generations.Marker marker, long takeoverId) {
        venue.sessions().generations().mark(marker);
        if (takeoverId != Generations.PLAIN_RESTORE) {
            venue.sessions().generations().onTakeover(takeoverId);
            venue.exchange().blocks().site(SiteState.CLOSED);
        }
    }

    /** Does nothing unless the log's previous entry marked a restore. */
    static void onNewTerm(TradingVenue venue, FrameEncoder events, Transaction transaction) {
        Generations.Marker marker = venue.sessions().generations().marker();
        if (marker != null) {
            long restoredSeq = events.eventSeq();
            beginGeneration(venue, events, marker.logTimeNs(), transaction.logTimeNs);
            if (venue.exchange().blocks().site() == SiteState.CLOSED) {
                events.siteStateChanged(
                        SiteState.CLOSED, venue.sessions().generations().takeoverId(), restoredSeq);
            }
            if (marker.isShard()
                    || venue.genesis().shard() > 0
                    || !venue.exchange().clearing().shardLinks().byShard().isEmpty()) {
                // Another shard may have received money that this one has again.
                venue.exchange().holdMoney(true);
            }
            // A client can outwait a quick restore. It must negotiate again, and so learn of it.
            venue.exchange().advance(transaction.engineTimeNs, false);
            venue.sessions().closeAll();
            venue.settle();
        }
    }

    private static void beginGeneration(TradingVenue venue, FrameEncoder events, long backupNs, long nowNs) {
        Exchange exchange = venue.exchange();
        long counter = Math.max(
                IdCounter.counterOf(Math.max(exchange.nextOrderId(), exchange.nextTradeId())),
                venue.alerts().lastId());
        long generation = Generations.after(counter, backupNs, nowNs);
        long firstId = IdCounter.idOf(venue.genesis().shard(), Generations.firstId(generation));
        events.exchangeRestored(generation, venue.generation(), firstId);
        venue.addRestore(new Generations.Restore(generation, events.eventSeq(), exchange.nextTradeId()));
        new ExchangeState(exchange).restoreCounters(firstId, firstId);
        venue.alerts().skipTo(IdCounter.counterOf(firstId));
    }
}
