package org.tallystick.node.warmup;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.internal.RowWriter;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.GenesisEncoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.MassCancelRequestEncoder;
import org.tallystick.codecs.entry.MassQuoteEncoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.entry.NewOrderPairEncoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.entry.OrderChangeRequestEncoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestEncoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;

/** A sample that the engine rejects warms up nothing but the rejection. */
class SampleOrdersTest {
    private static final int COMMANDS = 50_000;
    private static final long COMMAND_INTERVAL_NS = 50_000;
    private static final int ENOUGH = 5;

    private final ExchangeEngine engine = new ExchangeEngine((buffer, offset, length) -> {}, new EgressSink() {}, 1);
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<String, Integer> seen = new TreeMap<>();
    private long position;
    private long clientSeq;

    @Test
    void shouldExerciseEachOrderTypeAndStayMostlyPlain() {
        openMarket();
        SampleOrders orders = new SampleOrders(SampleMarket.OPERATOR);
        RowWriter rows = new RowWriter();
        int plain = 0;
        for (int i = 0; i < COMMANDS; i++) {
            int length = orders.next(message, timeNs());
            command(length);
            rows.clear();
            plain += rows.add(message, 0, length) ? 1 : 0;
        }

        assertAll(Stream.of(
                        "STOP TRADE",
                        "STOP_LIMIT TRADE",
                        "TRAILING_STOP TRADE",
                        "PEGGED TRADE",
                        "MARKET_TO_LIMIT TRADE",
                        "DARK_BELOW TRADE",
                        "FOK TRADE",
                        "GTD EXPIRED",
                        "REFRESHED",
                        "TRAILED",
                        "REPEGGED",
                        "ENTRY_FILLED",
                        "OCO",
                        "SELF_TRADE",
                        MassQuoteEncoder.TEMPLATE_ID + " TRADE",
                        OrderMassCancelRequestEncoder.TEMPLATE_ID + " CANCELED",
                        MassCancelRequestEncoder.TEMPLATE_ID + " CANCELED",
                        NewOrderPairEncoder.TEMPLATE_ID + " NEW",
                        OrderChangeRequestEncoder.TEMPLATE_ID + " CANCELED",
                        OrderChangeRequestEncoder.TEMPLATE_ID + " REPLACED")
                .map(outcome -> () -> assertTrue(seen.getOrDefault(outcome, 0) >= ENOUGH, outcome)));
        assertTrue(seen.get("advanced REJECTED") < seen.get("advanced NEW") / 20, seen::toString);
        assertTrue(plain > COMMANDS * 0.9, plain + " commands fit a row");
    }

    @Test
    void shouldLiquidateDeleverageAndExpireInEachCrash() {
        openMarket();
        SampleCycles cycles = new SampleCycles();
        cycles.playAll();
        while (cycles.hasNext()) {
            command(cycles.next(message));
        }

        int pairs = SampleCycles.CRASHES * SampleCycles.PAIRS;
        assertFalse(seen.containsKey("plain REJECTED"), seen::toString);
        assertTrue(seen.get("position CLOSE_OUT") > pairs * 0.7, seen::toString);
        assertTrue(seen.get("position DELEVERAGING") > pairs * 0.6, seen::toString);
        assertTrue(seen.get("position EXPIRY") > pairs * 0.4, seen::toString);
        assertTrue(seen.get("CLOSE_OUT") >= SampleCycles.CRASHES, seen::toString);
    }

    private void openMarket() {
        String name = SampleMarket.nameOf(SampleMarket.OPERATOR);
        UnsafeBuffer principal = new UnsafeBuffer(name.getBytes(StandardCharsets.US_ASCII));
        engine.onConnectionOpen(1, timeNs(), ++position, principal, 0, principal.capacity());
        MessageHeaderEncoder encoder = new MessageHeaderEncoder();
        submit(SampleMarket.genesis(new GenesisEncoder().wrapAndApplyHeader(message, 0, encoder))
                .limit());
        submit(new NegotiateEncoder()
                .wrapAndApplyHeader(message, 0, encoder)
                .attachId(1)
                .token(1)
                .participant(name)
                .session("orders")
                .limit());
        submit(new EstablishEncoder()
                .wrapAndApplyHeader(message, 0, encoder)
                .attachId(1)
                .token(1)
                .nextReportSeq(1)
                .cancelWindowNs(0)
                .sessionId(1)
                .cancelOnDisconnect(CancelOnDisconnect.NEVER)
                .limit());
        for (byte[] definition : SampleMarket.definitions()) {
            message.putBytes(0, definition);
            command(definition.length);
        }
    }

    private void command(int length) {
        new CommandHeaderEncoder()
                .wrap(message, MessageHeaderEncoder.ENCODED_LENGTH)
                .token(1)
                .clientSeq(++clientSeq)
                .transactTime(SampleMarket.ABSENT)
                .sessionId(1);
        int template = header.wrap(message, 0).templateId();
        long first = engine.nextReportSeq(1);
        submit(length);
        assertTrue(engine.nextReportSeq(1) > first, () -> "no report for template " + template);
        UnsafeBuffer report = new UnsafeBuffer();
        for (long seq = first; engine.pollReport(1, seq, report); seq++) {
            if (header.wrap(report, 0).templateId() == ExecutionReportDecoder.TEMPLATE_ID) {
                count(template, new ExecutionReportDecoder().wrapAndApplyHeader(report, 0, header));
            } else if (header.templateId() == LiquidationReportDecoder.TEMPLATE_ID) {
                LiquidationReportDecoder closed = new LiquidationReportDecoder().wrapAndApplyHeader(report, 0, header);
                seen.merge("position " + closed.positionCause(), 1, Integer::sum);
            }
        }
    }

    private void count(int template, ExecutionReportDecoder report) {
        String family = template == NewOrderSingleEncoder.TEMPLATE_ID ? "plain" : "advanced";
        for (Object kind : new Object[] {family, template, report.ordType(), report.timeInForce()}) {
            seen.merge(kind + " " + report.execType(), 1, Integer::sum);
        }
        seen.merge(report.restateReason().name(), 1, Integer::sum);
        seen.merge(report.cancelReason().name(), 1, Integer::sum);
    }

    private void submit(int length) {
        engine.onCommand(1, timeNs(), ++position, message, 0, length);
    }

    private long timeNs() {
        return 1_700_000_000_000_000_000L + position * COMMAND_INTERVAL_NS;
    }
}
