package org.tallystick.node.counters;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.PaymentReferences;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.Step;

/** Reads the state of an engine's market protections, and the usage of its capacity limits. It allocates nothing. */
final class ProtectionCounters {
    /** A ratio of 1, with the four decimals of its counter. */
    private static final long WHOLE = 10_000;

    private final ObjLongConsumer<NodeCounter> counters;
    private final Consumer<Instrument> count = this::count;
    private int halted;
    private int inVolatilityAuction;
    private int stale;
    private int held;
    private long mostPegs;
    private long mostTrailingStops;
    private long mostAuctionOrders;
    private boolean hasCalendar;
    private long firstEndNs;

    ProtectionCounters(ObjLongConsumer<NodeCounter> counters) {
        this.counters = counters;
    }

    void publish(ExchangeEngine engine) {
        TradingVenue venue = engine.venue();
        Exchange exchange = venue.exchange();
        Genesis bounds = venue.genesis();
        counters.accept(
                NodeCounter.OWNERS_BLOCKED,
                exchange.blocks().count() - exchange.blocks().killed());
        counters.accept(NodeCounter.OWNERS_KILLED, exchange.blocks().killed());
        counters.accept(NodeCounter.KILLS_UNFINISHED, exchange.cancelJobs().kills());
        counters.accept(NodeCounter.VOLATILITY_AUCTIONS, exchange.volatilityAuctions());
        counters.accept(NodeCounter.TRADE_BUSTS, exchange.controls().busts());
        counters.accept(NodeCounter.RUNS, exchange.clearing().cycles().count());
        counters.accept(NodeCounter.CLOSE_OUTS, exchange.clearing().cycles().liquidatedAccounts());
        counters.accept(NodeCounter.DELEVERAGINGS, exchange.clearing().cycles().deleveragings());
        counters.accept(NodeCounter.MONEY_HELD, exchange.blocks().isMoneyHeld() ? 1 : 0);
        counters.accept(
                NodeCounter.SHARD_DIFFERENCES,
                exchange.clearing().lostTransfers().differences().size());
        PaymentReferences references = venue.references();
        counters.accept(NodeCounter.REFERENCE_RANGES_FORGOTTEN, references.forgottenRanges());
        use(NodeCounter.BOUND_OPERATOR_REFERENCES, references.operatorRanges(), MessageLimits.MAX_REFERENCE_RANGES);
        use(NodeCounter.BOUND_TRADER_REFERENCES, references.traderRanges(), MessageLimits.MAX_REFERENCE_RANGES);
        use(NodeCounter.BOUND_ORDERS, exchange.orderUsage(), bounds.maxOpenOrders());
        use(NodeCounter.BOUND_INSTRUMENTS, exchange.instruments().usage(), bounds.maxInstruments());
        use(NodeCounter.BOUND_PARTICIPANTS, venue.participants().count(), bounds.maxParticipants());
        use(NodeCounter.BOUND_ACCOUNTS, venue.accounts().count(), bounds.maxAccounts());
        use(NodeCounter.BOUND_BALANCES, exchange.clearing().ledger().balanceCount(), MessageLimits.MAX_BALANCES);
        use(NodeCounter.BOUND_POSITIONS, exchange.clearing().ledger().positionCount(), MessageLimits.MAX_POSITIONS);
        use(NodeCounter.BOUND_KEYS, engine.connections().keys().live(), MessageLimits.MAX_KEYS);
        use(NodeCounter.BOUND_TOKENS, engine.connections().tokens().live(), MessageLimits.MAX_TOKENS);
        use(NodeCounter.BOUND_RISK_LIMITS, exchange.limits().count(), MessageLimits.MAX_LIMIT_SETS);
        use(
                NodeCounter.BOUND_IDS,
                Math.max(
                        exchange.instruments().ids().spent(),
                        Math.max(
                                venue.participants().ids().spent(),
                                venue.accounts().ids().spent())),
                MessageLimits.MAX_ACCOUNTS);
        use(NodeCounter.BOUND_SESSIONS, venue.sessions().count(), bounds.maxSessions());
        use(NodeCounter.BOUND_CONNECTIONS, engine.connections().clientCount(), bounds.maxConnections());
        use(NodeCounter.BOUND_ALERTS, venue.alerts().count(), MessageLimits.MAX_ALERTS);

        publishMakers(exchange);
        countInstruments(exchange);
        counters.accept(NodeCounter.INSTRUMENTS_HALTED, halted);
        counters.accept(NodeCounter.INSTRUMENTS_IN_VOLATILITY_AUCTION, inVolatilityAuction);
        counters.accept(NodeCounter.DERIVATIVES_STALE, stale);
        counters.accept(NodeCounter.PRICES_HELD, held);
        use(NodeCounter.BOUND_PEGS, mostPegs, bounds.maxWorkPerStep());
        use(NodeCounter.BOUND_TRAILING_STOPS, mostTrailingStops, bounds.maxWorkPerStep());
        use(NodeCounter.BOUND_AUCTION_ORDERS, mostAuctionOrders, bounds.maxAuctionOrders());
        long leftNs = Math.max(0, firstEndNs - engine.engineTimeNs());
        counters.accept(
                NodeCounter.CALENDAR_LEFT, hasCalendar ? TimeUnit.NANOSECONDS.toSeconds(leftNs) : NodeCounter.UNKNOWN);
    }

    private void publishMakers(Exchange exchange) {
        counters.accept(NodeCounter.MMP_TRIGGERS, exchange.makers().triggers());
        counters.accept(NodeCounter.MMP_ENTRIES, exchange.makers().entries());
        counters.accept(NodeCounter.MMP_ORDERS, exchange.makers().orderCount());
        use(NodeCounter.BOUND_MMP_ENTRIES, exchange.makers().entries(), MessageLimits.MAX_MMP_ENTRIES);
        use(
                NodeCounter.BOUND_MMP_ORDERS,
                exchange.makers().orderCount(),
                Math.max(1, exchange.makers().maxOrders()));
    }

    private void use(NodeCounter counter, long used, long bound) {
        counters.accept(counter, used * WHOLE / bound);
    }

    private void countInstruments(Exchange exchange) {
        halted = 0;
        inVolatilityAuction = 0;
        stale = 0;
        held = 0;
        mostPegs = 0;
        mostTrailingStops = 0;
        mostAuctionOrders = 0;
        hasCalendar = false;
        firstEndNs = Long.MAX_VALUE;
        exchange.instruments().forEach(count);
    }

    private void count(Instrument instrument) {
        halted += instrument.phase() == TradingPhase.HALTED ? 1 : 0;
        inVolatilityAuction += instrument.phase() == TradingPhase.VOLATILITY_AUCTION ? 1 : 0;
        mostPegs = Math.max(mostPegs, instrument.peggedOrders());
        mostTrailingStops = Math.max(mostTrailingStops, instrument.trailingStops());
        mostAuctionOrders = Math.max(mostAuctionOrders, instrument.auctionOrders());
        ClearedInstrument cleared = instrument.cleared();
        if (instrument.isDerivative() && !cleared.prices().isExpired) {
            stale += cleared.guard().isStale() ? 1 : 0;
            held += cleared.guard().isHolding() ? 1 : 0;
        }
        if (instrument.calendar() != null) {
            List<Step> steps = instrument.calendar().steps();
            hasCalendar = true;
            firstEndNs = Math.min(
                    firstEndNs,
                    steps.isEmpty() ? 0 : steps.get(steps.size() - 1).timeNs());
        }
    }
}
