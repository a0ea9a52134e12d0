package org.tallystick.archive.replay.live;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.entry.CapacityRequestDecoder;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.codecs.entry.ListRequestDecoder;
import org.tallystick.codecs.entry.MassCancelRequestDecoder;
import org.tallystick.codecs.entry.MassQuoteDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MmpRequestDecoder;
import org.tallystick.codecs.events.CancelWindowEndedDecoder;
import org.tallystick.codecs.events.CapacitySetDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.session.Session;

/** Sends the commands of a log, each after the engine of the original has applied it. */
final class CommandPlayer implements AutoCloseable {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    /** The operator's session that sets the phases and marks which the original set by itself. */
    private static final String SCHEDULE_SESSION = "tally-schedule";

    final TradeHash trades = new TradeHash();
    final PlayClock clock;
    final PlayedExchange exchange;
    long commands;
    private final Speed speed;
    private final PlayedIds ids = new PlayedIds();
    private final TimedEffects timed = new TimedEffects();
    private final MakerTimes makers = new MakerTimes();
    private final UnsafeBuffer sent = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final OrderCancelledDecoder cancel = new OrderCancelledDecoder();
    private final Long2LongHashMap nextSeqs = new Long2LongHashMap(1);

    /** By the id that the session has in the original. */
    private final Int2ObjectHashMap<PlayedSession> sessions = new Int2ObjectHashMap<>();

    /** The restored orders that the original has cancelled at its opening, in its last transaction. */
    private final List<RestoredOrder> cancelled = new ArrayList<>();

    private CommandValidator validator = new CommandValidator();

    /** In force in both exchanges; 0 before the genesis. */
    private int rulesVersion;

    private long acceptedId;
    private boolean isCapacitySet;
    private long denied;
    private long notApplied;
    private long malformed;
    private long sessionLayer;
    private long connectionEntries;
    private long windowsEnded;

    private record RestoredOrder(int sessionId, int accountId, int instrumentId, long clOrdId) {}

    CommandPlayer(Speed speed, Path folder) {
        this.speed = speed;
        clock = new PlayClock(speed, SystemNanoClock.INSTANCE);
        exchange = new PlayedExchange(folder, speed, ids);
    }

    void onEvent(EventFrame frame) {
        DirectBuffer buffer = frame.buffer();
        trades.onEvent(frame);
        timed.onEvent(frame);
        makers.onEvent(frame);
        if (frame.templateId() == OrderAcceptedDecoder.TEMPLATE_ID && acceptedId == 0) {
            accepted.wrap(
                    buffer, frame.block(), OrderAcceptedDecoder.BLOCK_LENGTH, OrderAcceptedDecoder.SCHEMA_VERSION);
            // A timed mark may let the house trade before the command.
            acceptedId = accepted.order().accountId() == Contract.HOUSE
                    ? 0
                    : accepted.order().orderId();
        } else if (frame.templateId() == CancelWindowEndedDecoder.TEMPLATE_ID) {
            windowsEnded++;
        } else if (frame.templateId() == ParticipantClosedDecoder.TEMPLATE_ID) {
            exchange.disconnect(WireSchema.events()
                    .message(frame.templateId())
                    .field("name")
                    .text(buffer, frame.block()));
            sessions.values().removeIf(session -> !exchange.connections.containsValue(session.client));
        } else if (frame.templateId() == CapacitySetDecoder.TEMPLATE_ID) {
            isCapacitySet = true;
        } else if (frame.templateId() == OrderCancelledDecoder.TEMPLATE_ID) {
            cancel.wrap(buffer, frame.block(), frame.blockLength(), OrderCancelledDecoder.SCHEMA_VERSION);
            if (cancel.reason() == CancelReason.TAKEOVER) {
                cancelled.add(new RestoredOrder(
                        cancel.order().sessionId(),
                        cancel.order().accountId(),
                        cancel.order().instrumentId(),
                        cancel.order().clOrdId()));
            }
        }
    }

    /** An entry that the original's engine has just applied. */
    void play(LogEntry entry, ExchangeEngine engine) {
        if (!cancelled.isEmpty()) {
            cancelRestored(engine);
        }
        if (engine.hasGenesis() && engine.venue().genesis().clockMode() == ClockMode.LOG) {
            clock.onEntry(entry.timeNs(), entry.kind() == LogEntry.Kind.NEW_TERM);
            Consumer<OperatorCommand> operator =
                    command -> sendTimed(command, engine.venue().genesis().operator(), entry.timeNs());
            makers.follow(engine, operator);
            timed.commands.forEach(operator);
        }
        switch (entry.kind()) {
            case CONNECTION_OPENED, CONNECTION_CLOSED -> connectionEntries++;
            case MESSAGE -> play(entry, engine, entry.bytes());
            default -> {
                // The exchange has its own timer and leader.
            }
        }
        acceptedId = 0;
        isCapacitySet = false;
        timed.clear();
    }

    /** The play has no takeover, so the owners cancel. */
    private void cancelRestored(ExchangeEngine engine) {
        for (RestoredOrder order : cancelled) {
            Session original = engine.venue().sessions().get(order.sessionId);
            if (original != null) {
                PlayedSession owner = played(engine, original);
                owner.session.transactTimeNs(engine.engineTimeNs());
                owner.sent(
                        owner.client.send(() -> owner.session.cancel(
                                order.accountId, order.clOrdId, ExchangeSession.ABSENT, order.instrumentId)),
                        0);
            }
        }
        cancelled.clear();
    }

    private void sendTimed(OperatorCommand command, String operator, long originalNs) {
        awaitTurn(originalNs);
        PlayedSession session = exchange.session(operator, SCHEDULE_SESSION);
        session.sent(session.client.send(() -> session.session.command(command)), 0);
    }

    /** Returns when the command was due. */
    private long awaitTurn(long originalNs) {
        long dueNs = clock.dueNs(originalNs);
        while (!clock.isDue(dueNs)) {
            exchange.idle();
        }
        return dueNs;
    }

    private void play(LogEntry entry, ExchangeEngine engine, DirectBuffer message) {
        RejectReason refused = validator.validateFrame(message, 0, message.capacity());
        // The play has no keys and is always open, so it would apply what a key or the site was not allowed.
        long deniedNow = engine.counts().rejects(RejectReason.MISSING_ROLE)
                + engine.counts().rejects(RejectReason.SITE_CLOSED)
                + engine.counts().rejects(RejectReason.SITE_RETIRED);
        boolean isDenied = deniedNow > denied;
        denied = deniedNow;
        int rules = engine.hasGenesis() ? engine.venue().genesis().rulesVersion() : 0;
        if (rules != rulesVersion) {
            if (rulesVersion == 0) {
                exchange.open(genesis(message));
            } else {
                exchange.upgrade(engine.venue().genesis().operator(), rules);
            }
            rulesVersion = rules;
            timed.ledger = engine.venue().exchange().clearing().ledger();
            timed.hasAnchors = new Rules(rules).has(Rules.Feature.SOLVENCY);
            validator = CommandValidator.ofRules(rules);
        } else if (refused != RejectReason.NONE) {
            notApplied++;
        } else if (!validator.isSequenced()) {
            sessionLayer++;
        } else {
            Session session = engine.venue().sessions().get(validator.sessionId());
            if (session == null || !isApplied(session) || isDenied) {
                notApplied++;
            } else if (validator.validateFields() != RejectReason.NONE) {
                malformed++;
            } else {
                playApplied(entry, engine, session);
            }
        }
    }

    private void playApplied(LogEntry entry, ExchangeEngine engine, Session session) {
        DirectBuffer message = entry.bytes();
        boolean isFlow = engine.venue().genesis().clockMode() == ClockMode.FLOW;
        // The play does not check memory, so it would apply a capacity limit that did not fit.
        boolean isRejectedLimit = validator.templateId() == CapacityRequestDecoder.TEMPLATE_ID && !isCapacitySet;
        // The other sides of a mass quote may have been accepted.
        boolean isStale = timed.isStale && validator.templateId() != MassQuoteDecoder.TEMPLATE_ID;
        if (!isFlow
                && (timed.isThrottled
                        || isStale
                        || isRejectedLimit
                        || TimedEffects.isCause(validator.templateId(), message))) {
            notApplied++;
            return;
        }
        sent.putBytes(0, message, 0, message.capacity());
        // The play numbers its sessions in the order of their first commands.
        WireField target =
                WireSchema.orderEntry().message(validator.templateId()).field("targetSessionId");
        if (isStated(target)) {
            target.put(sent, BODY, playedId(engine, (int) target.number(sent, BODY)));
        }
        send(message, played(engine, session), isFlow ? engine.engineTimeNs() : entry.timeNs(), isFlow);
    }

    private int playedId(ExchangeEngine engine, int originalId) {
        Session original = engine.venue().sessions().get(originalId);
        if (original != null) {
            return played(engine, original).session.sessionId();
        }
        PlayedSession removed = sessions.remove(originalId);
        if (removed == null) {
            return Integer.MAX_VALUE;
        }
        // The original has just removed it, which the play can only do once it is detached.
        exchange.detach(removed);
        return removed.session.sessionId();
    }

    private PlayedSession played(ExchangeEngine engine, Session original) {
        PlayedSession session = exchange.session(
                engine.venue().participants().get(original.participantId()).name(), original.name());
        sessions.put(original.id(), session);
        return session;
    }

    /** Gives a mass cancel's list of order ids those of the play. */
    private void renewListedIds(WireMessage type) {
        if (type.field("idKind").number(sent, BODY) == OrderIdKind.ORDER_ID.value()) {
            exchange.drain();
            int group = BODY + validator.blockLength();
            for (int i = 0; i < WireMessage.groupCount(sent, group); i++) {
                int entry = group + WireMessage.GROUP_HEADER_LENGTH + i * Long.BYTES;
                sent.putLong(entry, ids.of(sent.getLong(entry)));
            }
        }
    }

    /** Whether the message has just used its number in the session. */
    private boolean isApplied(Session session) {
        long before = nextSeqs.get(session.id());
        nextSeqs.put(session.id(), session.nextClientSeq());
        return validator.clientSeq() == before && session.nextClientSeq() == before + 1;
    }

    /** Sends a message as it was recorded, except for its command header and the exchange's id of its order. */
    private void send(DirectBuffer message, PlayedSession session, long originalNs, boolean isFlow) {
        long dueNs = awaitTurn(originalNs);
        WireMessage type = WireSchema.orderEntry().message(validator.templateId());
        WireField orderId = type.field("orderId");
        if (isStated(orderId)) {
            if (!isStated(type.field("origClOrdId"))) {
                // Only the answer to the order's acceptance tells its id.
                exchange.drain();
            }
            sent.putLong(BODY + orderId.offset(), ids.of(orderId.number(sent, BODY)));
        }
        if (type.templateId() == MassCancelRequestDecoder.TEMPLATE_ID) {
            renewListedIds(type);
        }
        if (!isFlow) {
            renewExpiries(type, originalNs);
            leaveOut(type.field("maxPriceAgeMs"));
            stretch(type.field("markIntervalMs"), 1, Integer.MAX_VALUE);
            stretch(type.field("fundingIntervalMs"), SettlementTerms.MIN_FUNDING_MS, distantFundingIntervalMs());
            if (type.templateId() == MmpRequestDecoder.TEMPLATE_ID
                    && type.field("windowMs").number(sent, BODY) > 0) {
                type.field("windowMs").put(sent, BODY, MakerTimes.LONGEST_WINDOW_MS);
                leaveOut(type.field("freezeMs"));
            }
            if (timed.fundingRate != null) {
                type.field("rate").put(sent, BODY, timed.fundingRate);
            }
        }
        if (speed.isMax()) {
            session.client.connection().beginBundle();
        }
        session.sent(session.client.send(() -> session.session.sendAgain(sent, 0, message.capacity())), acceptedId);
        clock.sent(dueNs);
        commands++;
        if (type.templateId() == ListRequestDecoder.TEMPLATE_ID) {
            // Several pages under way would push the acceptances of orders out of the ring.
            exchange.drain();
        } else if (speed.isMax() && commands % MessageLimits.MAX_BUNDLE_COUNT == 0) {
            exchange.poll();
        }
    }

    /** An order whose expiry time has passed since gets the time that it had left, at the pace of the play. */
    private void renewExpiries(WireMessage type, long originalNs) {
        for (WireField field : type.flatFields()) {
            if (field.name().equals("expireTime") && field.number(sent, BODY) > originalNs) {
                long expiryNs = field.number(sent, BODY);
                long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
                if (expiryNs <= nowNs) {
                    sent.putLong(BODY + field.offset(), (long)
                            (nowNs + (expiryNs - originalNs) / (speed.isMax() ? 1.0 : speed.factor())));
                }
            }
        }
    }

    /** Whether a derivative has an interval decides how its marks are computed. So a valid one stays, but outlasts the play. */
    private void stretch(WireField interval, long leastMs, long stretchedMs) {
        if (isStated(interval) && interval.number(sent, BODY) >= leastMs) {
            interval.put(sent, BODY, stretchedMs);
        }
    }

    /** Funding is due at the multiples of its interval. One multiple of the result was an hour ago, and the next is in 24 days. */
    private static long distantFundingIntervalMs() {
        long pastMs = System.currentTimeMillis() - TimeUnit.HOURS.toMillis(1);
        return pastMs / (pastMs / Integer.MAX_VALUE + 1);
    }

    private void leaveOut(WireField field) {
        if (isStated(field)) {
            field.put(sent, BODY, field.absent());
        }
    }

    private boolean isStated(WireField field) {
        return field != null && !field.isAbsent(field.number(sent, BODY));
    }

    private GenesisParameters genesis(DirectBuffer message) {
        GenesisDecoder genesis = new GenesisDecoder()
                .wrap(message, MessageHeaderDecoder.ENCODED_LENGTH, validator.blockLength(), validator.version());
        return new GenesisParameters(
                genesis.clusterId(),
                genesis.shard(),
                genesis.rulesVersion(),
                genesis.clockMode(),
                genesis.transactTime(),
                genesis.operator(),
                genesis.maxOpenOrders(),
                genesis.maxFillsPerCommand(),
                genesis.maxAuctionOrders(),
                genesis.maxWorkPerStep(),
                genesis.ringBytesPerSession(),
                genesis.ringBytesTotal(),
                genesis.maxInstruments(),
                genesis.maxParticipants(),
                genesis.maxAccounts(),
                genesis.maxSessions(),
                genesis.maxConnections());
    }

    PlayResult.NotPlayed notPlayed() {
        return new PlayResult.NotPlayed(notApplied, malformed, sessionLayer, connectionEntries, windowsEnded);
    }

    @Override
    public void close() {
        exchange.close();
    }
}
