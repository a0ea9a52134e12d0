package org.tallystick.engine.undertest;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.AccountDefinitionEncoder;
import org.tallystick.codecs.entry.AuctionIndicativeRequestEncoder;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.GenesisEncoder;
import org.tallystick.codecs.entry.InstrumentDefinitionEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.entry.NewOrderBracketEncoder;
import org.tallystick.codecs.entry.NewOrderExtendedEncoder;
import org.tallystick.codecs.entry.NewOrderPairEncoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestEncoder;
import org.tallystick.codecs.entry.OrderCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderChangeRequestEncoder;
import org.tallystick.codecs.entry.OrderEntryEncoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderReduceRequestEncoder;
import org.tallystick.codecs.entry.OrderStatusRequestEncoder;
import org.tallystick.codecs.entry.ParticipantDefinitionEncoder;
import org.tallystick.codecs.entry.RulesUpgradeEncoder;
import org.tallystick.codecs.entry.SelfTradeDefaultRequestEncoder;
import org.tallystick.codecs.entry.TerminateEncoder;
import org.tallystick.codecs.entry.TradingPhaseRequestEncoder;
import org.tallystick.codecs.entry.UncrossRequestEncoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.OrderFlagsEncoder;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Turns requests into the bytes of a log, with a connection for each session of {@link VenueAccess}. */
final class CommandBytes {
    /** One input of the log. */
    @FunctionalInterface
    interface Input {
        void apply(ExchangeEngine engine);
    }

    record Message(int connection, long timeNs, long position, UnsafeBuffer bytes) implements Input {
        @Override
        public void apply(ExchangeEngine engine) {
            engine.onCommand(connection, timeNs, position, bytes, 0, bytes.capacity());
        }
    }

    private static final int OPERATOR = 1;
    private static final int NODE_CONNECTION = VenueAccess.LAST_GUEST + 1;
    private static final int MEMORY_CONNECTION = NODE_CONNECTION + 1;
    private static final int MAX_MESSAGE_LENGTH = 2048;

    private final MarketTerms terms;
    private final MutableDirectBuffer buffer = new UnsafeBuffer(new byte[MAX_MESSAGE_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private long[] clientSeqs = new long[VenueAccess.LAST_GUEST + 1];
    private final long[] attachIds = new long[VenueAccess.LAST_GUEST + 1];
    private long position;
    private long timeNs;
    private int rulesVersion;
    private int schemaVersion;
    private Input last = engine -> {};

    CommandBytes(MarketTerms terms) {
        this.terms = terms;
        rulesVersion = terms.rulesVersion();
        schemaVersion = new Rules(rulesVersion).schemaVersion();
    }

    private static long token(int session) {
        return 1_000_003L * session;
    }

    /** Connections, genesis, participants, sessions, accounts and instruments. */
    List<Input> opening() {
        List<Input> inputs = new ArrayList<>();
        inputs.add(connect(OPERATOR, VenueAccess.nameOf(OPERATOR)));
        inputs.add(connect(
                NODE_CONNECTION, new NodePrincipal.KnownRules(0, 1, MessageLimits.MAX_RULES_VERSION).principal()));
        inputs.add(genesis());
        inputs.add(connect(MEMORY_CONNECTION, NodePrincipal.of(0)));
        inputs.addAll(attach(OPERATOR));
        for (int id = OPERATOR + 1; id <= VenueAccess.SESSIONS; id++) {
            if (id == VenueAccess.participantOf(id)) {
                inputs.add(participant(id));
            }
            inputs.add(connect(id, VenueAccess.nameOf(id)));
            inputs.addAll(attach(id));
        }
        for (int account = 1; account <= terms.accounts(); account++) {
            inputs.add(account(account));
        }
        terms.listings().forEach(listing -> inputs.add(instrument(listing)));
        return inputs;
    }

    private Input connect(int connection, String principal) {
        byte[] name = principal.getBytes(StandardCharsets.US_ASCII);
        long at = nextPosition();
        long now = timeNs;
        return engine -> engine.onConnectionOpen(connection, now, at, new UnsafeBuffer(name), 0, name.length);
    }

    private Input genesis() {
        GenesisEncoder message = new GenesisEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.clusterId(99)
                .transactTime(timeNs)
                .maxOpenOrders(terms.maxOpenOrders())
                .maxAuctionOrders(terms.maxAuctionOrders())
                .maxFillsPerCommand(terms.maxFillsPerCommand())
                .maxWorkPerStep(terms.maxWorkPerStep())
                .ringBytesPerSession(terms.capacity(CapacityKind.RING_BYTES_PER_SESSION))
                .ringBytesTotal(terms.capacity(CapacityKind.RING_BYTES_TOTAL))
                .maxInstruments(MarketTerms.MAX_INSTRUMENTS)
                .maxParticipants((int) terms.capacity(CapacityKind.PARTICIPANTS))
                .maxAccounts((int) terms.capacity(CapacityKind.ACCOUNTS))
                .maxSessions((int) terms.capacity(CapacityKind.SESSIONS))
                .maxConnections((int) terms.capacity(CapacityKind.CONNECTIONS))
                .shard(terms.shard())
                .rulesVersion(terms.rulesVersion())
                .clockMode(terms.flowClock() ? ClockMode.FLOW : ClockMode.LOG)
                .operator(VenueAccess.nameOf(OPERATOR));
        return message(OPERATOR, message.encodedLength());
    }

    private Input terminate(int session) {
        TerminateEncoder message = new TerminateEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.token(token(session)).sessionId(session).reason(TerminationReason.FINISHED);
        return message(session, message.encodedLength());
    }

    List<Input> join(int session, String name) {
        List<Input> inputs = new ArrayList<>(List.of(connect(session, name)));
        inputs.addAll(attach(session, name));
        return inputs;
    }

    private List<Input> attach(int session) {
        return attach(session, VenueAccess.nameOf(session));
    }

    /** Under terms that cancel the session's orders as soon as it terminates or loses its connection. */
    private List<Input> attach(int session, String name) {
        long attachId = ++attachIds[session];
        NegotiateEncoder negotiate = new NegotiateEncoder().wrapAndApplyHeader(buffer, 0, header);
        negotiate
                .attachId(attachId)
                .token(token(session))
                .participant(name)
                .session(session == VenueAccess.participantOf(session) ? "main" : "second");
        Input negotiated = message(session, negotiate.encodedLength());
        EstablishEncoder establish = new EstablishEncoder().wrapAndApplyHeader(buffer, 0, header);
        establish
                .attachId(attachId)
                .token(token(session))
                .nextReportSeq(1)
                .cancelWindowNs(0)
                .sessionId(session)
                .cancelOnDisconnect(CancelOnDisconnect.BOTH);
        return List.of(negotiated, message(session, establish.encodedLength()));
    }

    private Input participant(int id) {
        ParticipantDefinitionEncoder message = new ParticipantDefinitionEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), OPERATOR);
        message.participantId(id).name(VenueAccess.nameOf(id));
        message.roles().clear().trader(id != VenueAccess.AUDITOR).auditor(id == VenueAccess.AUDITOR);
        message.representsCount(0);
        return message(OPERATOR, message.encodedLength());
    }

    private Input account(int id) {
        AccountDefinitionEncoder message = new AccountDefinitionEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), OPERATOR);
        message.accountId(id)
                .participantId(VenueAccess.sessionOf(id))
                .name(VenueAccess.isAnonymous(id) ? "" : "A" + id);
        return message(OPERATOR, message.encodedLength());
    }

    private Input instrument(MarketTerms.Listing listing) {
        InstrumentDefinitionEncoder message = new InstrumentDefinitionEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), OPERATOR);
        message.instrumentId(listing.id())
                .tickSize(listing.tick())
                .lotSize(listing.lot())
                .minQty(listing.minQty())
                .maxQty(listing.maxQty())
                .priceDecimals((short) listing.priceDecimals())
                .qtyDecimals((short) listing.qtyDecimals())
                .kind(listing.kind())
                .symbol("I" + listing.id())
                .description("");
        return message(OPERATOR, message.encodedLength());
    }

    /** The input that asks for something; asked for a repetition, the input before, at another position. */
    Input of(Request request) {
        if (request instanceof Request.Wait wait) {
            timeNs = wait.untilNs();
            return engine -> {};
        }
        if (request instanceof Request.Upgrade upgrade) {
            rulesVersion = Math.max(rulesVersion, upgrade.version());
            // Older rules must be able to read it.
            schemaVersion = 1;
            RulesUpgradeEncoder message = new RulesUpgradeEncoder().wrapAndApplyHeader(buffer, 0, header);
            return message(OPERATOR, message.rulesVersion(rulesVersion).encodedLength());
        }
        schemaVersion =
                new Rules(Math.max(rulesVersion, request.firstRules() >= 3 ? request.firstRules() : 1)).schemaVersion();
        if (request instanceof Request.StateMemory stated) {
            header.wrap(buffer, 0);
            return message(
                    MEMORY_CONNECTION,
                    WireFields.write(
                            Fields.of("MemoryStatement").with("memberCount", 1).with("capacities", stated.capacities()),
                            buffer));
        }
        if (rulesVersion < request.firstRules()) {
            // A message that is not known takes no number of its session.
            long[] before = clientSeqs.clone();
            Input unknown = encoded(request);
            clientSeqs = before;
            return unknown;
        }
        if (request instanceof Request.Timer) {

            long at = nextPosition();
            long now = timeNs;
            return engine -> engine.onTimer(now, at);
        }
        if (request instanceof Request.StayAway || request instanceof Request.Join) {
            List<Input> inputs = new ArrayList<>();
            int session = request.sessionId();
            if (session == OPERATOR) {
                inputs.add(terminate(session));
            } else if (request instanceof Request.Join) {
                inputs.add(connect(session, VenueAccess.nameOf(session)));
            } else {
                long at = nextPosition();
                long now = timeNs;
                inputs.add(engine -> engine.onConnectionClose(session, now, at));
                inputs.add(connect(session, VenueAccess.nameOf(session)));
            }
            inputs.addAll(attach(session));
            return engine -> inputs.forEach(input -> input.apply(engine));
        }
        if (!(request instanceof Request.Repeat)) {
            last = encoded(request);
        }
        return last;
    }

    private Input encoded(Request request) {
        if (request instanceof Request.New order) {
            return order.needsNewMessage() ? extended(order) : newOrder(order);
        } else if (request instanceof Request.Linked linked) {
            return linked.orders().size() == 2 ? pair(linked.orders()) : bracket(linked.orders());
        } else if (request instanceof Request.Command command) {
            int length = WireFields.write(command.fields(), buffer);
            fill(new CommandHeaderEncoder().wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH), command.sessionId());
            header.wrap(buffer, 0);
            return message(command.sessionId(), length);
        } else if (request instanceof Request.SetSelfTradeDefault set) {
            SelfTradeDefaultRequestEncoder message =
                    new SelfTradeDefaultRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(message.header(), set.participantId());
            message.participantId(set.participantId()).selfTradePrevention(set.mode());
            return message(set.participantId(), message.encodedLength());
        } else if (request instanceof Request.Change change && change.needsNewMessage()) {
            return extended(change);
        } else if (request instanceof Request.Change change) {
            return switch (change.kind()) {
                case CANCEL -> cancel(change);
                case REPLACE -> replace(change);
                case REDUCE -> reduce(change);
                default -> status(change);
            };
        } else if (request instanceof Request.MassCancel massCancel) {
            return massCancel(massCancel);
        } else if (request instanceof Request.ChangePhase change) {
            TradingPhaseRequestEncoder message = new TradingPhaseRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(message.header(), OPERATOR);
            message.instrumentId(change.instrumentId()).phase(change.phase());
            return message(OPERATOR, message.encodedLength());
        } else if (request instanceof Request.Uncross uncross) {
            UncrossRequestEncoder message = new UncrossRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(message.header(), OPERATOR);
            message.instrumentId(uncross.instrumentId()).price(orAbsent(uncross.price()));
            return message(OPERATOR, message.encodedLength());
        }
        AuctionIndicativeRequestEncoder message =
                new AuctionIndicativeRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), OPERATOR);
        message.instrumentId(((Request.AskIndicative) request).instrumentId());
        return message(OPERATOR, message.encodedLength());
    }

    private Input newOrder(Request.New order) {
        NewOrderSingleEncoder message = new NewOrderSingleEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), order.sessionId());
        message.accountId(order.accountId())
                .clOrdId(order.clOrdId())
                .price(orAbsent(order.price()))
                .orderQty(order.quantity())
                .stopPx(orAbsent(order.terms().get(StatedTerm.STOP_PRICE)))
                .displayQty(orAbsent(order.terms().get(StatedTerm.DISPLAY_QTY)))
                .expireTime(orAbsent(order.terms().get(StatedTerm.EXPIRE_TIME)))
                .instrumentId(order.instrumentId())
                .side(order.side())
                .ordType(order.ordType())
                .timeInForce(order.timeInForce());
        write(order, message.flags());
        return message(order.sessionId(), message.encodedLength());
    }

    private Input extended(Request.New order) {
        NewOrderExtendedEncoder message = new NewOrderExtendedEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), order.sessionId());
        write(order, message.accountId(order.accountId()).order());
        return tagged(List.of(order), message.encodedLength());
    }

    private Input pair(List<Request.New> orders) {
        NewOrderPairEncoder message = new NewOrderPairEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), orders.get(0).sessionId());
        message.accountId(orders.get(0).accountId());
        write(orders.get(0), message.first());
        write(orders.get(1), message.second());
        return tagged(orders, message.encodedLength());
    }

    private Input bracket(List<Request.New> orders) {
        NewOrderBracketEncoder message = new NewOrderBracketEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), orders.get(0).sessionId());
        message.accountId(orders.get(0).accountId());
        write(orders.get(0), message.parent());
        write(orders.get(1), message.takeProfit());
        write(orders.get(2), message.stopLoss());
        return tagged(orders, message.encodedLength());
    }

    private static void write(Request.New order, OrderEntryEncoder to) {
        StatedTerms terms = order.terms();
        Long group = terms.get(StatedTerm.SELF_TRADE_GROUP);
        to.clOrdId(order.clOrdId())
                .price(orAbsent(order.price()))
                .orderQty(order.quantity())
                .stopPx(orAbsent(terms.get(StatedTerm.STOP_PRICE)))
                .displayQty(orAbsent(terms.get(StatedTerm.DISPLAY_QTY)))
                .expireTime(orAbsent(terms.get(StatedTerm.EXPIRE_TIME)))
                .minQty(orAbsent(terms.get(StatedTerm.MIN_QTY)))
                .trailOffset(orAbsent(terms.get(StatedTerm.TRAIL_OFFSET)))
                .pegOffset(orAbsent(terms.get(StatedTerm.PEG_OFFSET)))
                .selfTradeGroup(group == null ? CommandValidator.ABSENT_ID : group.intValue())
                .instrumentId(order.instrumentId())
                .side(order.side())
                .ordType(order.ordType())
                .timeInForce(order.timeInForce())
                .trailUnit(terms.trailUnit())
                .pegType(terms.pegType())
                .selfTradePrevention(terms.prevention())
                .clOrdText(terms.text());
        write(order, to.flags());
    }

    private static void write(Request.New order, OrderFlagsEncoder to) {
        to.clear()
                .quote(order.has(Request.New.QUOTE))
                .onMark(order.has(Request.New.ON_MARK))
                .mmp(order.has(Request.New.MMP))
                .keepOnDisconnect(order.has(Request.New.KEEP_ON_DISCONNECT))
                .postOnly(order.has(Request.New.POST_ONLY))
                .reduceOnly(order.has(Request.New.REDUCE_ONLY))
                .shortSale(order.has(Request.New.SHORT));
    }

    private Input extended(Request.Change change) {
        OrderChangeRequestEncoder message = new OrderChangeRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), change.sessionId());
        message.accountId(change.accountId())
                .origClOrdId(orAbsent(change.origClOrdId()))
                .orderId(orAbsent(change.orderId()))
                .clOrdId(orAbsent(change.clOrdId()))
                .price(orAbsent(change.price()))
                .stopPx(orAbsent(change.stopPrice()))
                .orderQty(orAbsent(change.quantity()))
                .assumedCumQty(orAbsent(change.assumedCumQty()))
                .instrumentId(change.instrumentId())
                .kind(change.kind())
                .quantityMeaning(change.quantityMeaning())
                .origClOrdText(change.origText())
                .clOrdText(change.text());
        return message(change.sessionId(), message.encodedLength());
    }

    private Input cancel(Request.Change change) {
        OrderCancelRequestEncoder message = new OrderCancelRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), change.sessionId());
        message.accountId(change.accountId())
                .origClOrdId(orAbsent(change.origClOrdId()))
                .orderId(orAbsent(change.orderId()))
                .instrumentId(change.instrumentId());
        return message(change.sessionId(), message.encodedLength());
    }

    private Input replace(Request.Change change) {
        OrderCancelReplaceRequestEncoder message =
                new OrderCancelReplaceRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), change.sessionId());
        message.accountId(change.accountId())
                .origClOrdId(orAbsent(change.origClOrdId()))
                .orderId(orAbsent(change.orderId()))
                .clOrdId(orAbsent(change.clOrdId()))
                .price(orAbsent(change.price()))
                .orderQty(orAbsent(change.quantity()))
                .assumedCumQty(orAbsent(change.assumedCumQty()))
                .instrumentId(change.instrumentId())
                .quantityMeaning(change.quantityMeaning());
        return message(change.sessionId(), message.encodedLength());
    }

    private Input reduce(Request.Change change) {
        OrderReduceRequestEncoder message = new OrderReduceRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), change.sessionId());
        message.accountId(change.accountId())
                .origClOrdId(orAbsent(change.origClOrdId()))
                .orderId(orAbsent(change.orderId()))
                .reduceQty(change.quantity())
                .instrumentId(change.instrumentId());
        return message(change.sessionId(), message.encodedLength());
    }

    private Input status(Request.Change change) {
        OrderStatusRequestEncoder message = new OrderStatusRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), change.sessionId());
        message.accountId(change.accountId())
                .origClOrdId(orAbsent(change.origClOrdId()))
                .orderId(orAbsent(change.orderId()))
                .instrumentId(change.instrumentId());
        return message(change.sessionId(), message.encodedLength());
    }

    private Input massCancel(Request.MassCancel request) {
        OrderMassCancelRequestEncoder message =
                new OrderMassCancelRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header(), request.sessionId());
        message.accountId(request.accountId())
                .massCancelId(orAbsent(request.massCancelId()))
                .instrumentId(request.instrumentId() == null ? CommandValidator.ABSENT_ID : request.instrumentId())
                .side(request.side() == null ? Side.NULL_VAL : request.side());
        return message(request.sessionId(), message.encodedLength());
    }

    private static long orAbsent(Long value) {
        return value == null ? CommandValidator.ABSENT : value;
    }

    private void fill(CommandHeaderEncoder of, int session) {

        of.token(token(session))
                .clientSeq(++clientSeqs[session])
                .transactTime(timeNs)
                .sessionId(session);
    }

    /** Where the rules allow it, most orders that have terms anyway get a tagged one, which changes nothing else. */
    private Input tagged(List<Request.New> orders, int blockLength) {
        int session = orders.get(0).sessionId();
        if (schemaVersion < TaggedTerms.VERSION) {
            return message(session, blockLength);
        }
        int group = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        int end = group;
        TaggedTerms.beginGroup(buffer, group);
        for (int leg = 0; leg < orders.size(); leg++) {
            Request.New order = orders.get(leg);
            boolean hasTerms = orders.size() > 1 || !order.terms().text().isEmpty();
            long algoId = order.clOrdId() % 4;
            end = new TaggedTerms()
                    .set(OrderField.ALGO_ID, hasTerms && algoId > 0 ? algoId : TaggedTerms.ABSENT)
                    .set(OrderField.CONTINGENCY_TYPE, orAbsent(order.terms().get(StatedTerm.CONTINGENCY_TYPE)))
                    .appendTo(buffer, group, leg);
        }
        return message(session, end - MessageHeaderEncoder.ENCODED_LENGTH);
    }

    private Input message(int connection, int bodyLength) {
        header.version(schemaVersion);
        byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + bodyLength];
        buffer.getBytes(0, bytes);
        return new Message(connection, timeNs, nextPosition(), new UnsafeBuffer(bytes));
    }

    private long nextPosition() {
        return position += 64;
    }
}
