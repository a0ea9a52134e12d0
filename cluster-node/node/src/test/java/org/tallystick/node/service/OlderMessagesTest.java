package org.tallystick.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.EntryIds;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.ExecutionReportEncoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportEncoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.ReportHeaderEncoder;
import org.tallystick.codecs.entry.SkippedReportDecoder;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TaggedTermEncoder;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.Seeded;

/** What the leader concludes about a client, and what it then sends. */
final class OlderMessagesTest {
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final String CHANNEL = "aeron:ipc";
    private static final byte[] NAME = {'A'};

    private final OlderMessages messages = new OlderMessages();
    private final OlderClient client = OlderClient.of(CHANNEL, NAME);

    /** A message in which only one enumeration has a value. */
    private static UnsafeBuffer message(String name, String field, String value) {
        WireMessage type = WireSchema.orderEntry().message(name);
        int length = type.fields().stream().mapToInt(WireField::length).sum();
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[BODY + length]);
        new MessageHeaderEncoder().wrap(bytes, 0).blockLength(length).templateId(type.templateId());
        for (WireField each : type.flatFields()) {
            if (each.kind() == FieldKind.ENUM) {
                each.put(bytes, BODY, each.name().equals(field) ? each.names().indexOf(value) : each.absent());
            }
        }
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {CHANNEL, "aeron:ipc?", "aeron:udp?endpoint=localhost:0", "aeron:ipc?tallystick-schema=99|mtu=8k"
            })
    void shouldTranslateNothingForAClientOfThisReleaseOrALaterOne(String channel) {
        assertNull(OlderClient.of(StatedSchema.addTo(channel), NAME));
    }

    @Test
    void shouldTakeAStatedVersionAKeyAndAKeptReportAsEvidence() {
        OlderClient stated = OlderClient.of(CHANNEL + "?tallystick-schema=1", NAME);
        assertEquals(1, stated.least());
        assertEquals(1, stated.greatest());
        assertEquals(
                1,
                OlderClient.of(CHANNEL, new KeyPrincipal("A", "ab".repeat(32), false, 7).encode())
                        .least());

        client.onKeptReport(message("TradeBustReport", "", ""));
        assertEquals(0, client.least(), "any client may get a bust");
        client.onKeptReport(message("ListEnd", "", ""));
        assertEquals(1, client.least());
    }

    @ParameterizedTest
    @CsvSource({
        "NewOrderSingle, ordType, LIMIT, 0",
        "NewOrderSingle, timeInForce, AT_THE_CLOSE, 1",
        "ListRequest, list, INSTRUMENTS, 1",
        "ListRequest, list, BALANCES, 2",
        "Bundle, , , 2"
    })
    void shouldLearnFromWhatAClientSends(String name, String field, String value, int least) {
        client.onSent(message(name, field, value));
        client.onSent(message("Sequence", "", ""));

        assertEquals(least, client.least());
    }

    @Test
    void shouldStayWithinTheBytesOfAMalformedMessage() {
        Random random = new Random(Seeded.seed(1));
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes = new byte[random.nextInt(200)];
            for (int at = 0; at < bytes.length; at += 2) {
                bytes[at] = (byte) random.nextInt(at < BODY ? 150 : 20);
            }
            OlderClient sender = OlderClient.of(CHANNEL, NAME);
            sender.onSent(new UnsafeBuffer(bytes));
            assertTrue(sender.least() <= sender.greatest());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Sequence, ExecutionReport, rejectReason, LIMIT_EXCEEDED, LIMIT_EXCEEDED, BOUND_REACHED",
        "Sequence, ExecutionReport, cancelReason, DELEVERAGED, CLOSE_OUT, MASS_CANCEL",
        "Sequence, ExecutionReport, rejectReason, PRICE_OFF_TICK, , PRICE_OFF_TICK",
        "Sequence, AdminReport, reason, PRICE_JUMP, , BAD_VALUE",
        "Sequence, NegotiationReject, reason, KEY_REQUIRED, KEY_REQUIRED, NOT_AUTHORIZED",
        "Sequence, MessageReject, reason, KEY_REQUIRED, , NOT_AUTHORIZED",
        "ListRequest, ExecutionReport, execType, TRIGGERED, , TRIGGERED",
        "ListRequest, ListedInstrument, phase, VOLATILITY_AUCTION, VOLATILITY_AUCTION, OPENING_AUCTION",
        "Bundle, ExecutionReport, rejectReason, LIMIT_EXCEEDED, , LIMIT_EXCEEDED",
        "Bundle, ExecutionReport, limitKind, POSITION, , OPEN_QUANTITY"
    })
    void shouldSendNewerValuesOnlyInABundleAhead(
            String sent, String name, String field, String value, String bundled, String plain) {
        client.onSent(message(sent, "", ""));
        DirectBuffer original = message(name, field, value);

        assertEquals(
                bundled == null ? null : message(name, field, bundled), unpack(messages.bundleAhead(client, original)));
        assertEquals(message(name, field, plain), messages.translate(client, original));
        assertEquals(message(name, field, value), original, "the ring's bytes");
    }

    private static DirectBuffer unpack(DirectBuffer bundle) {
        if (bundle == null) {
            return null;
        }
        BundleReader reader = new BundleReader();
        assertTrue(reader.read(bundle, 0, bundle.capacity()));
        return new UnsafeBuffer(reader.buffer(), reader.offset(0), reader.length(0));
    }

    @ParameterizedTest
    @CsvSource({
        "LiquidationReport, positionCause, DELEVERAGING",
        "ListedLimit, limitKind, POSITION",
        "MmpReport, mmpLimit, NET"
    })
    void shouldKeepOnlyTheNumberOfAReportThatCannotBeExpressed(String name, String field, String value) {
        UnsafeBuffer original = message(name, field, value);
        new ReportHeaderEncoder()
                .wrap(original, BODY)
                .reportSeq(41)
                .clientSeq(7)
                .sessionId(3);
        assertNull(messages.bundleAhead(client, original));

        ReportHeaderDecoder skipped = new SkippedReportDecoder()
                .wrapAndApplyHeader(messages.translate(client, original), 0, new MessageHeaderDecoder())
                .header();

        assertEquals(41, skipped.reportSeq());
        assertEquals(3, skipped.sessionId());
        assertEquals(ReportHeaderDecoder.clientSeqNullValue(), skipped.clientSeq());
    }

    @Test
    void shouldPassAReportThatTheClientMayKnow() {
        DirectBuffer bust = message("TradeBustReport", "side", "BUY");

        assertSame(bust, messages.translate(client, bust));
    }

    /** A post-only order's report, whose group and trailer follow the block. */
    private static DirectBuffer execution(int version, boolean isNew) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[512]);
        int at = BODY + EntryIds.offset(version);
        bytes.putBytes(0, message("ExecutionReport", "", ""), 0, at);
        new ExecutionReportEncoder()
                .wrap(bytes, BODY)
                .flags()
                .postOnly(true)
                .mmp(isNew)
                .keepOnDisconnect(isNew);
        if (isNew) {
            bytes.putLong(at, 0x0102_0304_0506_0708L);
            at += EntryIds.LENGTH;
        }
        new MessageHeaderEncoder().wrap(bytes, 0).blockLength(at - BODY).version(version);
        if (version == TaggedTerms.VERSION) {
            bytes.putInt(at, TaggedTermEncoder.ENCODED_LENGTH);
            at += WireMessage.GROUP_HEADER_LENGTH;
        }
        return withTrailer(bytes, at);
    }

    private static DirectBuffer quoteReport(int sides, boolean isNew) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[2048]);
        MessageHeaderEncoder header = new MessageHeaderEncoder();
        MassQuoteReportEncoder report = new MassQuoteReportEncoder().wrapAndApplyHeader(bytes, 0, header);
        report.refusal().limitKind(LimitKind.NULL_VAL).limitScope(Scope.NULL_VAL);
        header.version(isNew ? 4 : 0);
        int group = report.limit();
        var side = report.sidesCount(sides);
        bytes.putShort(group, (short) (isNew ? 30 : 22));
        for (int i = 1; i <= sides; i++) {
            side.next()
                    .orderId(i)
                    .clOrdId(100 + i)
                    .instrumentId(i)
                    .side(Side.BUY)
                    .entryId(200 + i);
            side.reason(isNew ? RejectReason.MMP_FROZEN : RejectReason.BLOCKED);
            report.limit(report.limit() - (isNew ? 0 : EntryIds.LENGTH));
        }
        return withTrailer(bytes, report.limit());
    }

    private static DirectBuffer withTrailer(UnsafeBuffer bytes, int end) {
        return new UnsafeBuffer(bytes, 0, end + bytes.putStringAscii(end, "what a gateway's session gets behind it"));
    }

    @ParameterizedTest
    @ValueSource(strings = {CHANNEL, CHANNEL + "?tallystick-schema=3"})
    void shouldRemoveEntryIdsAndNewFlags(String channel) {
        OlderClient released = OlderClient.of(channel, NAME);
        for (int version = 0; version <= TaggedTerms.VERSION; version++) {
            DirectBuffer known = execution(version, false);
            assertNull(messages.bundleAhead(released, execution(version, true)));
            assertEquals(known, messages.translate(released, execution(version, true)));
            assertSame(known, messages.translate(released, known));
        }
        for (int sides : new int[] {0, 1, 50}) {
            DirectBuffer known = quoteReport(sides, false);
            assertEquals(known, messages.translate(released, quoteReport(sides, true)));
            assertSame(known, messages.translate(released, known));
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 47", "4, 400"})
    void shouldDeductTheRefundFromAChargeOnlyForAnOlderClient(int version, long charge) {
        EgressRig rig = new EgressRig(1 << 20);
        EgressRig.Desk desk =
                rig.connect(CHANNEL + "?tallystick-schema=" + version).attach("desk");
        desk.command(OperatorCommand.of("AssetDefinition")
                .set("newId", 2)
                .set("symbol", "USD")
                .set("decimals", 0));
        var tiers = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));
        desk.defineClearedInstrument(
                3, "FUT", "", 0, 1, 0, 1, 1, 100, ClearingTerms.derivative(ClearingKind.FUTURE, 2, 0, 0, tiers));
        desk.tradingPhase(3, TradingPhase.CONTINUOUS);
        desk.command(OperatorCommand.of("MarkRequest").set("instrumentId", 3).set("price", 1000));
        for (int account = 2; account <= 4; account++) {
            desk.defineAccount(account, 1, "a" + account);
            desk.command(OperatorCommand.of("DepositRequest")
                    .set("assetId", 2)
                    .set("accountId", account)
                    .set("amount", account == 2 ? 1_000 : 10_000));
        }
        desk.order(3).account(2).buy(10).limit(1000).send();
        desk.order(3).account(3).sell(10).limit(1000).send();
        desk.order(3).account(4).buy(10).limit(940).send();

        desk.command(OperatorCommand.of("MarkRequest").set("instrumentId", 3).set("price", 940));
        desk.askAgainFrom(1);
        rig.drain();

        assertEquals(
                List.of(charge, charge),
                desk.wire.read().stream()
                        .filter(each -> each.templateId() == LiquidationReportDecoder.TEMPLATE_ID)
                        .map(each -> new LiquidationReportDecoder()
                                .wrapAndApplyHeader(each.bytes(), 0, new MessageHeaderDecoder())
                                .charge())
                        .toList());
    }

    @Test
    void shouldKeepTheTrailerOfASkippedReport() {
        DirectBuffer report = message("MmpReport", "mmpLimit", "NET");
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[512]);
        bytes.putBytes(0, report, 0, report.capacity());

        DirectBuffer skipped = messages.translate(client, withTrailer(bytes, report.capacity()));

        assertEquals(
                bytes.getStringAscii(report.capacity()),
                skipped.getStringAscii(BODY + SkippedReportDecoder.BLOCK_LENGTH));
    }

    @Test
    void shouldAllocateNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        DirectBuffer order = message("NewOrderSingle", "", "");
        DirectBuffer report = message("ExecutionReport", "cancelReason", "DELEVERAGED");
        DirectBuffer withId = execution(0, true);
        DirectBuffer withIds = quoteReport(2, true);
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 5; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 1000; i++) {
                client.onSent(order);
                messages.bundleAhead(client, report);
                messages.translate(client, report);
                messages.translate(client, withId);
                messages.translate(client, withIds);
            }
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(0, least);
    }
}
