package org.tallystick.archive.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.table.Column;
import org.tallystick.archive.table.ExportException;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowBatch;
import org.tallystick.archive.table.TableRows;
import org.tallystick.codecs.events.AccountDefinedEncoder;
import org.tallystick.codecs.events.AttachRefusedEncoder;
import org.tallystick.codecs.events.AuctionIndicativeChangedEncoder;
import org.tallystick.codecs.events.AuctionUncrossedEncoder;
import org.tallystick.codecs.events.BlockDisputedEncoder;
import org.tallystick.codecs.events.BlockEndedEncoder;
import org.tallystick.codecs.events.CancelWindowEndedEncoder;
import org.tallystick.codecs.events.CancelWindowStartedEncoder;
import org.tallystick.codecs.events.CancelWindowsRestartedEncoder;
import org.tallystick.codecs.events.CommandRejectedEncoder;
import org.tallystick.codecs.events.EventPrefixDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.GenesisAppliedEncoder;
import org.tallystick.codecs.events.HashReportedEncoder;
import org.tallystick.codecs.events.InstrumentDefinedEncoder;
import org.tallystick.codecs.events.MassCancelCompletedEncoder;
import org.tallystick.codecs.events.MassCancelRejectedEncoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.events.MessageRefusedEncoder;
import org.tallystick.codecs.events.NodeAgreedEncoder;
import org.tallystick.codecs.events.NodeDivergedEncoder;
import org.tallystick.codecs.events.OrderAcceptedEncoder;
import org.tallystick.codecs.events.OrderCancelledEncoder;
import org.tallystick.codecs.events.OrderChangeRejectedEncoder;
import org.tallystick.codecs.events.OrderExpiredEncoder;
import org.tallystick.codecs.events.OrderReducedEncoder;
import org.tallystick.codecs.events.OrderRejectedEncoder;
import org.tallystick.codecs.events.OrderReplacedEncoder;
import org.tallystick.codecs.events.OrderStateEncoder;
import org.tallystick.codecs.events.ParticipantDefinedEncoder;
import org.tallystick.codecs.events.PhaseChangedEncoder;
import org.tallystick.codecs.events.SequenceFilledEncoder;
import org.tallystick.codecs.events.SequenceGapEncoder;
import org.tallystick.codecs.events.SessionAttachedEncoder;
import org.tallystick.codecs.events.SessionCreatedEncoder;
import org.tallystick.codecs.events.SessionDetachedEncoder;
import org.tallystick.codecs.events.TradeEncoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/** Every event is one row, and every field of it is in a column. */
final class RowMakerTest {
    /** How many columns an expected row always names. It names a later column only if that has a value. */
    private static final Map<ExportTable, Integer> ALWAYS_SHOWN = Map.of(
            ExportTable.ORDERS,
            17,
            ExportTable.ORDER_EVENTS,
            21,
            ExportTable.REJECTIONS,
            27,
            ExportTable.TRADES,
            26,
            ExportTable.PHASES,
            8,
            ExportTable.CONTROLS,
            15);

    private static final long ABSENT = Long.MIN_VALUE;
    private static final int NO_ID = Integer.MIN_VALUE;
    private static final String WHERE =
            "seq=5 log_position=640 engine_time_ns=1000 cause_session_id=7" + " cause_client_seq=3 ";

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final RowBatch batch = new RowBatch(EnumSet.allOf(ExportTable.class));
    private final Names names = new Names();
    private final RowMaker rows = new RowMaker(ExportOptions.ALL, names);

    @BeforeEach
    void knowWhoseAccountsAndSessionsThereAre() {
        names.own(FieldKind.ACCOUNT, 11, 21);
        names.own(FieldKind.ACCOUNT, 12, 22);
        names.own(FieldKind.SESSION, 7, 23);
        rows.batch = batch;
    }

    @Test
    void shouldKeepAnAcceptedOrderAsItWasEntered() {
        OrderAcceptedEncoder event = new OrderAcceptedEncoder().wrapAndApplyHeader(buffer, 0, header);
        order(event.order(), 1005, 100, 0).flags().postOnly(true).shortSale(true);

        assertEquals(
                "orders: " + WHERE
                        + "order_id=1 cl_ord_id=31 instrument_id=2 account_id=11 participant_id=21 session_id=7"
                        + " side=SELL ord_type=LIMIT time_in_force=GTC flags=POST_ONLY SHORT_SALE price=1005 qty=100",
                row(event.sbeTemplateId()));
    }

    @Test
    void shouldHaveNoPriceForAMarketOrder() {
        OrderAcceptedEncoder event = new OrderAcceptedEncoder().wrapAndApplyHeader(buffer, 0, header);
        order(event.order(), ABSENT, 100, 0).ordType(OrdType.MARKET);

        assertTrue(row(event.sbeTemplateId()).endsWith("ord_type=MARKET time_in_force=GTC flags=- price=- qty=100"));
    }

    @Test
    void shouldTellWhatAReplaceAddedToTheOpenQuantity() {
        OrderReplacedEncoder event = new OrderReplacedEncoder().wrapAndApplyHeader(buffer, 0, header);
        order(event.order(), 1005, 80, 20);
        event.previousClOrdId(30).previousPrice(1000).previousLeavesQty(90).priorityKept((short) 0);

        assertEquals(
                "order_events: " + WHERE
                        + "order_id=1 kind=REPLACED reason=- cl_ord_id=31 instrument_id=2 account_id=11"
                        + " participant_id=21 session_id=7 side=SELL price=1005 open_change=-10 leaves_qty=80 cum_qty=20"
                        + " previous_cl_ord_id=30 previous_price=1000 priority_kept=false",
                row(event.sbeTemplateId()));
    }

    @Test
    void shouldTellWhatTookQuantityOffAnOrder() {
        OrderReducedEncoder reduced = new OrderReducedEncoder().wrapAndApplyHeader(buffer, 0, header);
        order(reduced.order(), 1005, 80, 20);
        reduced.reducedQty(15);
        assertTrue(row(reduced.sbeTemplateId()).contains("kind=REDUCED reason=- "));
        assertTrue(shown(ExportTable.ORDER_EVENTS, 0).contains("open_change=-15 leaves_qty=80 cum_qty=20"));

        OrderCancelledEncoder cancelled = new OrderCancelledEncoder().wrapAndApplyHeader(buffer, 0, header);
        order(cancelled.order(), 1005, 0, 20);
        cancelled.cancelledQty(80).reason(CancelReason.DISCONNECT);
        assertTrue(row(cancelled.sbeTemplateId()).contains("kind=CANCELLED reason=DISCONNECT "));
        assertTrue(shown(ExportTable.ORDER_EVENTS, 0).contains("open_change=-80 leaves_qty=0 cum_qty=20"));

        OrderExpiredEncoder expired = new OrderExpiredEncoder().wrapAndApplyHeader(buffer, 0, header);
        order(expired.order(), 1005, 0, 20);
        expired.expiredQty(80);
        assertTrue(row(expired.sbeTemplateId()).contains("kind=EXPIRED reason=- "));
        assertTrue(shown(ExportTable.ORDER_EVENTS, 0)
                .endsWith("open_change=-80 leaves_qty=0 cum_qty=20 previous_cl_ord_id=- previous_price=-"
                        + " priority_kept=-"));
    }

    @Test
    void shouldKeepBothSidesOfATrade() {
        TradeEncoder event = new TradeEncoder().wrapAndApplyHeader(buffer, 0, header);
        event.tradeId(4).price(1000).quantity(30).instrumentId(2).aggressor(AggressorSide.SELL);
        event.buy()
                .orderId(1)
                .clOrdId(31)
                .price(1005)
                .leavesQty(0)
                .cumQty(30)
                .accountId(11)
                .sessionId(7);
        event.sell()
                .orderId(2)
                .clOrdId(32)
                .price(ABSENT)
                .leavesQty(5)
                .cumQty(40)
                .accountId(12)
                .sessionId(8);

        assertEquals(
                "trades: " + WHERE + "trade_id=4 instrument_id=2 price=1000 qty=30 aggressor=SELL"
                        + " buy_order_id=1 buy_cl_ord_id=31 buy_account_id=11 buy_participant_id=21 buy_session_id=7"
                        + " buy_limit=1005 buy_leaves_qty=0 buy_cum_qty=30"
                        + " sell_order_id=2 sell_cl_ord_id=32 sell_account_id=12 sell_participant_id=22 sell_session_id=8"
                        + " sell_limit=- sell_leaves_qty=5 sell_cum_qty=40",
                row(event.sbeTemplateId()));
    }

    @Test
    void shouldKeepAllThatARefusedOrderAskedFor() {
        OrderRejectedEncoder event = new OrderRejectedEncoder().wrapAndApplyHeader(buffer, 0, header);
        event.clOrdId(31)
                .price(1003)
                .orderQty(100)
                .stopPx(990)
                .displayQty(10)
                .accountId(12)
                .sessionId(7)
                .instrumentId(2)
                .side(Side.BUY)
                .ordType(OrdType.STOP_LIMIT)
                .timeInForce(TimeInForce.DAY)
                .reason(RejectReason.UNSUPPORTED);
        event.flags().clear();

        assertEquals(
                "rejections: " + WHERE
                        + "kind=NEW_ORDER reason=UNSUPPORTED session_id=7 participant_id=23 account_id=12"
                        + " instrument_id=2 order_id=- cl_ord_id=31 orig_cl_ord_id=- side=BUY ord_type=STOP_LIMIT"
                        + " time_in_force=DAY flags=- price=1003 qty=100 stop_price=990 display_qty=10 ref_template_id=-"
                        + " entity_id=- connection_id=- client_seq=- attach_id=-",
                row(event.sbeTemplateId()));
    }

    @Test
    void shouldTellWhichRequestWasRefused() {
        for (ChangeKind kind : List.of(ChangeKind.CANCEL, ChangeKind.REPLACE, ChangeKind.REDUCE, ChangeKind.STATUS)) {
            OrderChangeRejectedEncoder event = new OrderChangeRejectedEncoder().wrapAndApplyHeader(buffer, 0, header);
            event.origClOrdId(31)
                    .orderId(ABSENT)
                    .clOrdId(32)
                    .accountId(12)
                    .sessionId(7)
                    .instrumentId(2)
                    .kind(kind)
                    .reason(RejectReason.UNKNOWN_ORDER);
            assertTrue(row(event.sbeTemplateId())
                    .contains("kind=" + kind + " reason=UNKNOWN_ORDER session_id=7 participant_id=23 account_id=12"
                            + " instrument_id=2 order_id=- cl_ord_id=32 orig_cl_ord_id=31 side=- "));
        }
    }

    @Test
    void shouldTellRefusalsThatAreAboutNoOrder() {
        MassCancelRejectedEncoder massCancel = new MassCancelRejectedEncoder().wrapAndApplyHeader(buffer, 0, header);
        massCancel
                .massCancelId(9)
                .accountId(12)
                .sessionId(7)
                .instrumentId(NO_ID)
                .side(Side.SELL)
                .reason(RejectReason.NOT_OWNER);
        assertTrue(row(massCancel.sbeTemplateId())
                .contains(
                        "kind=MASS_CANCEL reason=NOT_OWNER session_id=7 participant_id=23 account_id=12 instrument_id=-"
                                + " order_id=- cl_ord_id=9 orig_cl_ord_id=- side=SELL ord_type=- "));

        CommandRejectedEncoder command = new CommandRejectedEncoder().wrapAndApplyHeader(buffer, 0, header);
        command.entityId(3).sessionId(7).refTemplateId(41).reason(RejectReason.DUPLICATE_ID);
        assertTrue(row(command.sbeTemplateId()).contains("kind=COMMAND reason=DUPLICATE_ID session_id=7 "));
        assertTrue(shown(ExportTable.REJECTIONS, 0)
                .endsWith("ref_template_id=41 entity_id=3 connection_id=- client_seq=- attach_id=-"));

        MessageRefusedEncoder message = new MessageRefusedEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.connectionId(90)
                .clientSeq(ABSENT)
                .sessionId(NO_ID)
                .refTemplateId(5)
                .reason(RejectReason.TOO_SHORT);
        assertTrue(row(message.sbeTemplateId())
                .contains("kind=MESSAGE reason=TOO_SHORT session_id=- participant_id=- account_id=- "));
        assertTrue(shown(ExportTable.REJECTIONS, 0)
                .endsWith("ref_template_id=5 entity_id=- connection_id=90 client_seq=- attach_id=-"));

        AttachRefusedEncoder attach = new AttachRefusedEncoder().wrapAndApplyHeader(buffer, 0, header);
        attach.connectionId(90).attachId(6).sessionId(7).reason(RejectReason.STALE_ATTACH_ID);
        assertTrue(row(attach.sbeTemplateId()).contains("kind=ATTACH reason=STALE_ATTACH_ID session_id=7 "));
        assertTrue(shown(ExportTable.REJECTIONS, 0)
                .endsWith("ref_template_id=- entity_id=- connection_id=90 client_seq=- attach_id=6"));
    }

    @Test
    void shouldTellAMassCancelThatHasEnded() {
        MassCancelCompletedEncoder event = new MassCancelCompletedEncoder().wrapAndApplyHeader(buffer, 0, header);
        event.affectedOrders(3)
                .massCancelId(ABSENT)
                .accountId(11)
                .sessionId(7)
                .instrumentId(NO_ID)
                .side(Side.NULL_VAL);

        assertEquals(
                "mass_cancels: " + WHERE
                        + "mass_cancel_id=- account_id=11 participant_id=21 session_id=7 instrument_id=-"
                        + " side=- affected_orders=3",
                row(event.sbeTemplateId()));
    }

    @Test
    void shouldTellAuctions() {
        AuctionIndicativeChangedEncoder indicative =
                new AuctionIndicativeChangedEncoder().wrapAndApplyHeader(buffer, 0, header);
        indicative.price(ABSENT).volume(0).surplus(-5).instrumentId(2);
        assertEquals(
                "auctions: " + WHERE + "kind=INDICATIVE instrument_id=2 price=- volume=0 surplus=-5 trade_count=-",
                row(indicative.sbeTemplateId()));

        AuctionUncrossedEncoder uncrossed = new AuctionUncrossedEncoder().wrapAndApplyHeader(buffer, 0, header);
        uncrossed.price(1000).volume(70).tradeCount(4).instrumentId(2);
        assertEquals(
                "auctions: " + WHERE + "kind=UNCROSSED instrument_id=2 price=1000 volume=70 surplus=- trade_count=4",
                row(uncrossed.sbeTemplateId()));
    }

    @Test
    void shouldTellInstrumentsAndPhases() {
        InstrumentDefinedEncoder instrument = new InstrumentDefinedEncoder().wrapAndApplyHeader(buffer, 0, header);
        instrument
                .tickSize(5)
                .lotSize(10)
                .minQty(20)
                .maxQty(Long.MAX_VALUE)
                .instrumentId(2)
                .priceDecimals((short) 2)
                .qtyDecimals((short) 3)
                .kind(InstrumentKind.SPOT)
                .symbol("ABC")
                .description("a, \"b\"");
        assertEquals(
                "instruments: " + WHERE + "instrument_id=2 symbol=ABC description=a, \"b\" instrument_kind=SPOT"
                        + " price_decimals=2 qty_decimals=3 tick_size=5 lot_size=10 min_qty=20 max_qty=9223372036854775807",
                row(instrument.sbeTemplateId()));

        PhaseChangedEncoder phase = new PhaseChangedEncoder().wrapAndApplyHeader(buffer, 0, header);
        phase.instrumentId(2).phase(TradingPhase.HALTED).previousPhase(TradingPhase.CONTINUOUS);
        assertEquals(
                "phases: " + WHERE + "instrument_id=2 phase=HALTED previous_phase=CONTINUOUS",
                row(phase.sbeTemplateId()));
    }

    @Test
    void shouldTellParticipantsAccountsAndSessionsAndRememberThem() {
        ParticipantDefinedEncoder participant = new ParticipantDefinedEncoder().wrapAndApplyHeader(buffer, 0, header);
        participant.participantId(4).name("gate").roles().clear().gateway(true).auditor(true);
        participant.representsCount(2).next().participantId(21).next().participantId(22);
        assertEquals(
                "participants: " + WHERE + "participant_id=4 name=gate roles=GATEWAY AUDITOR represents=21 22",
                row(participant.sbeTemplateId()));

        AccountDefinedEncoder account = new AccountDefinedEncoder().wrapAndApplyHeader(buffer, 0, header);
        account.accountId(13).participantId(4).name("");
        assertEquals("accounts: " + WHERE + "account_id=13 participant_id=4 name=", row(account.sbeTemplateId()));
        assertEquals(4, names.account(13).participantId());

        SessionCreatedEncoder session = new SessionCreatedEncoder().wrapAndApplyHeader(buffer, 0, header);
        session.sessionId(9).participantId(4).name("orders");
        assertEquals("sessions: " + WHERE + "session_id=9 participant_id=4 name=orders", row(session.sbeTemplateId()));
        assertEquals(4, names.session(9).participantId());
    }

    @Test
    void shouldTellWhatHappensToSessions() {
        SessionAttachedEncoder attached = new SessionAttachedEncoder().wrapAndApplyHeader(buffer, 0, header);
        attached.connectionId(90).attachId(2).nextClientSeq(5).nextReportSeq(6).sessionId(7);
        assertEquals(
                "session_events: " + WHERE + "kind=ATTACHED session_id=7 participant_id=23 connection_id=90 attach_id=2"
                        + " next_client_seq=5 next_report_seq=6 from_client_seq=- message_count=- reason=-"
                        + " cancel_window_ns=- window_count=-",
                row(attached.sbeTemplateId()));

        SessionDetachedEncoder detached = new SessionDetachedEncoder().wrapAndApplyHeader(buffer, 0, header);
        detached.connectionId(90).sessionId(7).reason(TerminationReason.SUPERSEDED);
        assertEquals(
                Map.of("kind", "DETACHED", "connection_id", "90", "reason", "SUPERSEDED"),
                told(detached.sbeTemplateId()));

        SequenceGapEncoder gap = new SequenceGapEncoder().wrapAndApplyHeader(buffer, 0, header);
        gap.fromClientSeq(5).count(2).sessionId(7);
        assertEquals(Map.of("kind", "GAP", "from_client_seq", "5", "message_count", "2"), told(gap.sbeTemplateId()));

        SequenceFilledEncoder filled = new SequenceFilledEncoder().wrapAndApplyHeader(buffer, 0, header);
        filled.fromClientSeq(5).nextClientSeq(8).sessionId(7);
        assertEquals(
                Map.of("kind", "FILLED", "from_client_seq", "5", "next_client_seq", "8"), told(filled.sbeTemplateId()));

        CancelWindowStartedEncoder started = new CancelWindowStartedEncoder().wrapAndApplyHeader(buffer, 0, header);
        started.cancelWindowNs(4_000).sessionId(7);
        assertEquals(
                Map.of("kind", "CANCEL_WINDOW_STARTED", "cancel_window_ns", "4000"), told(started.sbeTemplateId()));

        CancelWindowEndedEncoder ended = new CancelWindowEndedEncoder().wrapAndApplyHeader(buffer, 0, header);
        ended.sessionId(7);
        assertEquals(Map.of("kind", "CANCEL_WINDOW_ENDED"), told(ended.sbeTemplateId()));
    }

    @Test
    void shouldNameNoSessionWhereAllAreMeant() {
        CancelWindowsRestartedEncoder event = new CancelWindowsRestartedEncoder().wrapAndApplyHeader(buffer, 0, header);
        event.count(2);

        assertTrue(row(event.sbeTemplateId()).contains("kind=CANCEL_WINDOWS_RESTARTED session_id=- participant_id=- "));
        assertTrue(shown(ExportTable.SESSION_EVENTS, 0).endsWith("window_count=2"));
    }

    @Test
    void shouldTellTheGenesisAndHashes() {
        GenesisAppliedEncoder genesis = new GenesisAppliedEncoder().wrapAndApplyHeader(buffer, 0, header);
        genesis.clusterId(-1)
                .maxOpenOrders(1)
                .maxFillsPerCommand(2)
                .maxAuctionOrders(3)
                .maxWorkPerStep(4)
                .ringBytesPerSession(5)
                .ringBytesTotal(6)
                .maxInstruments(7)
                .maxParticipants(8)
                .maxAccounts(9)
                .maxSessions(10)
                .maxConnections(11)
                .shard(12)
                .rulesVersion(13)
                .clockMode(ClockMode.FLOW)
                .operator("op");
        assertEquals(
                "controls: " + WHERE
                        + "kind=GENESIS cluster_id=ffffffffffffffff shard=12 rules_version=13 clock_mode=FLOW"
                        + " operator=op bounds=maxOpenOrders=1 maxFillsPerCommand=2 maxAuctionOrders=3 maxWorkPerStep=4"
                        + " ringBytesPerSession=5 ringBytesTotal=6 maxInstruments=7 maxParticipants=8 maxAccounts=9"
                        + " maxSessions=10 maxConnections=11 market_hash=- state_hash=- hashed_seq=-",
                row(genesis.sbeTemplateId()));
        assertEquals(-1, names.clusterId());

        HashReportedEncoder hashes = new HashReportedEncoder().wrapAndApplyHeader(buffer, 0, header);
        hashes.marketHash(1).stateHash(-2).eventSeq(4);
        assertTrue(row(hashes.sbeTemplateId())
                .endsWith("market_hash=0000000000000001 state_hash=fffffffffffffffe hashed_seq=4"));
    }

    @Test
    void shouldTellBlocks() {
        BlockEndedEncoder ended = new BlockEndedEncoder().wrapAndApplyHeader(buffer, 0, header);
        ended.block(3).runningHash(255);
        assertEquals(
                "blocks: " + WHERE + "kind=ENDED block=3 hash=00000000000000ff majority_hash=- member_id=- reported=-"
                        + " hashes=- member_count=-",
                row(ended.sbeTemplateId()));

        NodeDivergedEncoder diverged = new NodeDivergedEncoder().wrapAndApplyHeader(buffer, 0, header);
        diverged.block(3).hash(1).majorityHash(2).memberId(0);
        assertTrue(row(diverged.sbeTemplateId())
                .endsWith("kind=NODE_DIVERGED block=3 hash=0000000000000001 majority_hash=0000000000000002 member_id=0"
                        + " reported=- hashes=- member_count=-"));

        NodeAgreedEncoder agreed = new NodeAgreedEncoder().wrapAndApplyHeader(buffer, 0, header);
        agreed.block(4).hash(1).memberId(2);
        assertTrue(row(agreed.sbeTemplateId())
                .endsWith(
                        "kind=NODE_AGREED block=4 hash=0000000000000001 majority_hash=- member_id=2 reported=- hashes=-"
                                + " member_count=-"));

        BlockDisputedEncoder disputed = new BlockDisputedEncoder().wrapAndApplyHeader(buffer, 0, header);
        disputed.block(5).reported(2).hashes(2).memberCount(3);
        assertTrue(row(disputed.sbeTemplateId())
                .endsWith(
                        "kind=DISPUTED block=5 hash=- majority_hash=- member_id=- reported=2 hashes=2 member_count=3"));
    }

    @Test
    void shouldRefuseAnEventThatItDoesNotKnow() {
        ExportException failure = assertThrows(ExportException.class, () -> row(EventPrefixDecoder.TEMPLATE_ID));

        assertTrue(failure.getMessage().startsWith("event 5 is of template 2, which this release does not know"));
    }

    @Test
    void shouldKeepOnlyReferencesOfWhatIsBeforeTheWantedTime() {
        rows.fromNs = 1_001;
        AccountDefinedEncoder account = new AccountDefinedEncoder().wrapAndApplyHeader(buffer, 0, header);
        account.accountId(13).participantId(4).name("x");
        assertTrue(row(account.sbeTemplateId()).startsWith("accounts: "));

        OrderAcceptedEncoder order = new OrderAcceptedEncoder().wrapAndApplyHeader(buffer, 0, header);
        order(order.order(), 1005, 100, 0);
        assertEquals("", row(order.sbeTemplateId()));
    }

    /** Fills the order of an event. */
    private static OrderStateEncoder order(OrderStateEncoder order, long price, long leavesQty, long cumQty) {
        order.orderId(1)
                .clOrdId(31)
                .price(price)
                .leavesQty(leavesQty)
                .cumQty(cumQty)
                .accountId(11)
                .sessionId(7)
                .instrumentId(2)
                .side(Side.SELL)
                .ordType(OrdType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .flags()
                .clear();
        return order;
    }

    /** Makes the row of the event in the buffer, in a transaction of its own; all rows that there are then. */
    private String row(int templateId) {
        // As the exchange writes the events of orders without terms.
        WireMessage message = WireSchema.events().message(templateId);
        if (message != null) {
            message.fields().stream()
                    .filter(field -> message.since(field) > 0)
                    .findFirst()
                    .ifPresent(field -> header.blockLength(field.offset()).version(0));
        }
        batch.rollback();
        UnsafeBuffer frame = new UnsafeBuffer(new byte[128]);
        new FrameHeaderEncoder()
                .wrap(frame, 0)
                .logPosition(640)
                .engineTime(1_000)
                .causeSessionId(7)
                .causeClientSeq(3);
        rows.onBegin(new FrameHeaderDecoder()
                .wrap(frame, 0, FrameHeaderDecoder.BLOCK_LENGTH, FrameHeaderDecoder.SCHEMA_VERSION));
        rows.onEvent(5, 0, templateId, buffer, 0, buffer.capacity());
        List<String> all = new ArrayList<>();
        for (ExportTable table : ExportTable.values()) {
            for (int i = 0; i < batch.rows(table).count(); i++) {
                all.add(table.tableName() + ": " + shown(table, i));
            }
        }
        return String.join("\n", all);
    }

    private String shown(ExportTable table, int row) {
        TableRows of = batch.rows(table);
        List<Column> columns = table.columns();
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            String value = of.shown(row, i);
            if (value != null || i < ALWAYS_SHOWN.getOrDefault(table, columns.size())) {
                fields.add(columns.get(i).name() + "=" + (value == null ? "-" : value));
            }
        }
        return String.join(" ", fields);
    }

    /** What a row of session_events says beyond the session. */
    private Map<String, String> told(int templateId) {
        List<String> usual = List.of(
                "seq",
                "log_position",
                "engine_time_ns",
                "cause_session_id",
                "cause_client_seq",
                "session_id",
                "participant_id");
        row(templateId);
        return Arrays.stream(shown(ExportTable.SESSION_EVENTS, 0).split(" "))
                .map(field -> field.split("=", 2))
                .filter(field -> !usual.contains(field[0]) && !field[1].equals("-"))
                .collect(Collectors.toMap(field -> field[0], field -> field[1], (a, b) -> a, TreeMap::new));
    }
}
