package org.tallystick.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MarketHash;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrderTermsEncoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.alert.Alerts;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.event.EventSink;
import org.tallystick.engine.event.TermsCodec;
import org.tallystick.engine.index.IdCounter;
import org.tallystick.engine.index.RequestWindow;
import org.tallystick.engine.ledger.PaymentReferences;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.risk.AccountOwners;
import org.tallystick.engine.session.Account;
import org.tallystick.engine.session.Accounts;
import org.tallystick.engine.session.Connections;
import org.tallystick.engine.session.Generations;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Participants;
import org.tallystick.engine.session.PatienceClock;
import org.tallystick.engine.session.RingBudget;
import org.tallystick.engine.session.Session;
import org.tallystick.engine.session.SessionOrders;
import org.tallystick.engine.session.SessionReplies;
import org.tallystick.engine.session.Sessions;

/** Participants, accounts, sessions and the market, within the bounds of a genesis; empty and unused before there is one. */
public record TradingVenue(
        Genesis genesis,
        Participants participants,
        Accounts accounts,
        Sessions sessions,
        Exchange exchange,
        Alerts alerts,
        RequestWindow requests,
        PaymentReferences references) {
    static TradingVenue of(
            Genesis genesis,
            Connections connections,
            Orders orders,
            long indexSeed,
            EventSink events,
            SessionReplies replies,
            EgressSink egress,
            LongSupplier engineTimeNs) {
        Exchange exchange = new Exchange(orders, indexSeed, events);
        exchange.begin(
                genesis.shard(),
                genesis.clockMode(),
                genesis.maxInstruments(),
                genesis.maxOpenOrders(),
                genesis.maxFillsPerCommand(),
                genesis.maxWorkPerStep());
        exchange.boundAuctions(genesis.maxAuctionOrders());

        Participants participants = new Participants(genesis.maxParticipants());
        Sessions sessions = new Sessions(
                genesis.maxSessions(),
                new RingBudget(
                        genesis.ringBytesPerSession(),
                        genesis.ringBytesTotal(),
                        genesis.maxSessions(),
                        exchange.quotas()),
                exchange.quotas(),
                participants,
                connections,
                events,
                replies,
                egress,
                new PatienceClock(genesis.clockMode(), engineTimeNs),
                new Cancels(exchange));
        connections.share(exchange.quotas(), participants);
        exchange.orderIds().sessions().slotMask(sessions.slotMask(), orders::sessionId);
        Accounts accounts = new Accounts(genesis.maxAccounts(), participants, indexSeed);
        Alerts alerts = new Alerts(exchange.instruments(), exchange.quotas(), stepBudget(genesis), events::alert);
        exchange.listings().beforeDelisting(alerts::forgetInstrument);
        RequestWindow requests = new RequestWindow(
                MessageLimits.MAX_REQUEST_KEYS_PER_PARTICIPANT,
                MessageLimits.MAX_REQUEST_KEYS,
                MessageLimits.REQUEST_KEY_WINDOW_NS,
                indexSeed);
        PaymentReferences references = new PaymentReferences(
                MessageLimits.MAX_REFERENCE_RANGES,
                exchange.quotas(),
                id -> participants.hasRole(id, Participant.OPERATOR),
                events::referencesForgotten);
        references.follow(genesis.rules());
        return new TradingVenue(genesis, participants, accounts, sessions, exchange, alerts, requests, references)
                .under(genesis);
    }

    private static long stepBudget(Genesis genesis) {
        return genesis.clockMode() == ClockMode.FLOW ? Long.MAX_VALUE : genesis.maxWorkPerStep();
    }

    boolean hasGenesis() {
        return genesis != Genesis.NOT_YET;
    }

    /** Ends a transaction that is not the timer's. */
    void settle() {
        exchange.settle();
        alerts.trigger();
    }

    /** Why a participant, or its account or session, is not there; null where all are. Those two may be absent. */
    public Problem checkOwner(int participantId, int accountId, int sessionId) {
        if (participants.get(participantId) == null) {
            return new Problem(RejectReason.UNKNOWN_PARTICIPANT, "participantId");
        }
        if (accountId != Owner.NO_ID && accounts.ownerOf(accountId) != participantId) {
            boolean isUnknown = !accounts.has(accountId);
            return new Problem(isUnknown ? RejectReason.UNKNOWN_ACCOUNT : RejectReason.NOT_OWNER, "accountId");
        }
        Session session = sessionId == Owner.NO_ID ? null : sessions.get(sessionId);
        if (sessionId != Owner.NO_ID && (session == null || session.participantId() != participantId)) {
            return new Problem(
                    session == null ? RejectReason.UNKNOWN_SESSION : RejectReason.NOT_OWNER, "targetSessionId");
        }
        return null;
    }

    /** The same venue under newer rules. */
    TradingVenue upgrade(int rulesVersion) {
        if (!genesis.rules().has(Rules.Feature.ROWS) && new Rules(rulesVersion).has(Rules.Feature.ROWS)) {
            // Readers of an older release may still follow the event stream.
            sessions.joinFrames(false);
        }
        return under(genesis.withRules(rulesVersion));
    }

    /** The same venue under capacity limits that have passed {@link Capacities#check}. */
    TradingVenue resize(Genesis next, Orders orders) {
        exchange.bound(next.maxInstruments(), next.maxOpenOrders(), next.maxFillsPerCommand(), next.maxWorkPerStep());
        exchange.boundAuctions(next.maxAuctionOrders());
        participants.ids().capacity(next.maxParticipants());
        accounts.ids().capacity(next.maxAccounts());
        sessions.bound(next.maxSessions(), next.ringBytesPerSession(), next.ringBytesTotal());
        exchange.orderIds().sessions().slotMask(sessions.slotMask(), orders::sessionId);
        alerts.bound(stepBudget(next));
        return under(next);
    }

    private TradingVenue under(Genesis next) {
        exchange.follow(next.rulesVersion(), new Owners(accounts, sessions));
        participants.ids().sparse(next.rules().has(Rules.Feature.CHANGES));
        accounts.ids().sparse(next.rules().has(Rules.Feature.CHANGES));
        return new TradingVenue(next, participants, accounts, sessions, exchange, alerts, requests, references);
    }

    /** Why an account that exists can neither pay nor be paid, or null. */
    Problem checkUnfrozen(int accountId, String field) {
        return exchange.blocks().isFrozen(accounts.ownerOf(accountId), accountId)
                ? new Problem(RejectReason.FROZEN, field)
                : null;
    }

    /** Of the last restore; 0 if there was none. */
    public long generation() {
        return sessions.generations().current();
    }

    /** Records a restore, also as a snapshot says. */
    public void addRestore(Generations.Restore restore) {
        sessions.generations().add(restore);
        exchange.effects()
                .recent()
                .addGap(
                        restore.skippedTradeId(),
                        IdCounter.idOf(genesis.shard(), Generations.firstId(restore.generation())));
    }

    /** Rises when a participant or an account changes or ends, or an API token is forgotten. */
    public long ownerRevision() {
        return participants.ids().revision() + accounts.ids().revision();
    }

    private record Owners(Accounts accounts, Sessions sessions) implements AccountOwners {
        @Override
        public int reportSession(int accountId, int sessionId) {
            Session session = sessions.ownOrHighest(accounts.ownerOf(accountId), sessionId);
            return session == null ? Owner.NO_ID : session.id();
        }

        @Override
        public int nextAccount(int participantId, int accountId) {
            return accounts.next(participantId, accountId);
        }

        @Override
        public int participantOf(int accountId) {
            return accounts.ownerOf(accountId);
        }

        @Override
        public boolean isAnonymous(int accountId) {
            return accounts.isAnonymous(accountId);
        }
    }

    private record Cancels(Exchange exchange) implements SessionOrders {
        @Override
        public void cancelOrdersOf(int sessionId) {
            exchange.cancelOnDisconnect(sessionId);
        }

        @Override
        public void beginCancels() {
            exchange.beginCancels();
        }
    }

    /** The instruments by symbol, each with its live orders; takes time in proportion to these. */
    long marketHash(Orders orders) {
        MarketHash hash = new MarketHash();
        TermsCodec codec = new TermsCodec(orders);
        OrderTermsEncoder terms =
                new OrderTermsEncoder().wrap(new UnsafeBuffer(new byte[OrderTermsEncoder.ENCODED_LENGTH]), 0);
        Int2ObjectHashMap<Account> seen = new Int2ObjectHashMap<>();
        IntFunction<Account> reader = accounts::get;
        IntConsumer add = order -> {
            hash.order(
                    seen.computeIfAbsent(orders.accountId(order), reader).name(),
                    orders.clOrdId(order),
                    orders.side(order),
                    orders.price(order),
                    orders.leavesQty(order),
                    orders.cumQty(order),
                    orders.ordType(order),
                    orders.timeInForce(order),
                    orders.flags(order));
            if (orders.hasTerms(order)) {
                codec.write(order, terms);
                hash.terms(terms.buffer(), 0);
                hash.taggedTerms(codec.of(order).tagged);
            }
        };
        List<Instrument> instruments = new ArrayList<>();
        exchange.instruments().forEach(instruments::add);
        instruments.sort(Comparator.comparing(Instrument::symbol));
        for (Instrument instrument : instruments) {
            hash.instrument(instrument.symbol(), instrument.phase(), instrument.lastPrice());
            List<Integer> outside = new ArrayList<>();
            exchange.forEachOrder(instrument, order -> {
                if (orders.terms().standing(order) == Standing.ACTIVE) {
                    add.accept(order);
                } else {
                    outside.add(order);
                }
            });
            outside.sort(Comparator.comparingLong(orders::orderId));
            outside.forEach(add::accept);
        }
        return hash.value();
    }
}
