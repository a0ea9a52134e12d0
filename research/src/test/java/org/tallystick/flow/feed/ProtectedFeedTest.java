package org.tallystick.flow.feed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.FrameReader;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.protection.Protection;
import org.tallystick.client.protection.Refusal;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ListedProtectionDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.testing.Seeded;

/** A feed follows a random flow with bands, auctions, a schedule, limits, quotes, links and busts. */
final class ProtectedFeedTest {
    private static final int ROWS = 2_000;
    private static final int RESTARTS = 10;

    /** What the engine said after so many frames. */
    private record Truth(int frames, long marketHash, Protection protection) {}

    /** Adds the messages of version 3 of the rules to a flow, and notes the truth now and then. */
    private static final class Controls implements BiConsumer<TwoFirms, FlowRow> {
        private final List<Truth> truths = new ArrayList<>();
        private final UnsafeBuffer report = new UnsafeBuffer();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final Random random;
        private long nextReportSeq = 1;
        private long aheadNs;

        Controls(long seed) {
            random = new Random(seed);
        }

        @Override
        public void accept(TwoFirms firms, FlowRow row) {
            if (row.action != FlowAction.NEW || row.price <= 0) {
                return;
            }
            TwoFirms.Desk operator = firms.desks.get(0);
            aheadNs += TimeUnit.MILLISECONDS.toNanos(random.nextInt(100));
            operator.transactTimeNs(row.timeNs + aheadNs);
            int instrumentId = row.instrument + 1;
            if (random.nextInt(8) == 0) {
                govern(operator, instrumentId, row);
            }
            trade(
                    firms.desks.get(row.account % 4),
                    firms.instruments.get(row.instrument).tickSize(),
                    row);
            if (random.nextInt(10) == 0) {
                operator.listing().begin(ListKind.PROTECTIONS).requestPage();
                noteTruths(firms);
            }
        }

        private void govern(TwoFirms.Desk operator, int instrumentId, FlowRow row) {
            OperatorCommand command = switch (random.nextInt(12)) {
                case 0, 1 ->
                    OperatorCommand.of("ProtectionRequest")
                            .set("collar", 20_0000)
                            .set("dynamicBand", 1)
                            .set("staticBand", 5_0000)
                            .set("minTicks", 1 + random.nextInt(6))
                            .set("auctionSeconds", random.nextInt(3) == 0 ? OperatorCommand.ABSENT : 1);
                case 2 -> OperatorCommand.of("ReferencePriceRequest").set("price", row.price);
                case 3 -> OperatorCommand.of(random.nextInt(3) == 0 ? "ProtectionRequest" : "AuctionEndRequest");
                case 4 -> {
                    operator.command(OperatorCommand.of("HaltRequest").set("instrumentId", instrumentId));
                    yield OperatorCommand.of("ResumeRequest").set("auctionSeconds", 1);
                }
                case 5 -> {
                    long nowNs = row.timeNs + aheadNs;
                    operator.calendar(
                            "day",
                            nowNs,
                            List.of(
                                    new ScheduledStep(nowNs + 100_000_000, TradingPhase.OPENING_AUCTION, 0),
                                    new ScheduledStep(nowNs + 500_000_000, TradingPhase.CONTINUOUS, 1)));
                    yield OperatorCommand.of("ScheduleRequest").set("calendar", "day");
                }
                case 6 ->
                    OperatorCommand.of("LimitRequest")
                            .set("participantId", 2)
                            .set("limitKind", "order-quantity")
                            .set("limitValue", 1 + random.nextInt(2_000_0000));
                default ->
                    OperatorCommand.of("TradeBustRequest").set("tradeId", 1 + random.nextLong(1 + row.number / 8));
            };
            operator.command(command.set("instrumentId", instrumentId));
        }

        private void trade(TwoFirms.Desk desk, long tick, FlowRow row) {
            int instrumentId = row.instrument + 1;
            int accountId = row.account + 1;
            long distance = tick * (1 + random.nextInt(3));
            OrderBuilder entry =
                    desk.order(instrumentId).account(accountId).buy(row.qty).limit(row.price);
            switch (random.nextInt(14)) {
                case 0, 1, 2 ->
                    desk.quote(instrumentId)
                            .account(accountId)
                            .bid(row.qty, row.price - distance)
                            .ask(row.qty, row.price + distance - tick)
                            .send();
                case 3 ->
                    entry.takeProfit(row.price + distance)
                            .stopLoss(row.price - distance)
                            .oneReducesOther()
                            .send();
                case 4 ->
                    entry.or().limit(row.price - distance).oneReducesOther().send();
                case 5 ->
                    entry.takeProfit(row.price + distance)
                            .trailingStopLoss(2, TrailUnit.TICKS)
                            .send();
                case 6 -> entry.stopLoss(row.price - distance).send();
                case 7 -> desk.cancelWhere().account(accountId).side(Side.SELL).send();
                default -> {
                    // The flow alone.
                }
            }
        }

        private void noteTruths(TwoFirms firms) {
            long marketHash = firms.engine.marketHash();
            while (firms.engine.pollReport(1, nextReportSeq, report)) {
                nextReportSeq++;
                if (header.wrap(report, 0).templateId() == ListedProtectionDecoder.TEMPLATE_ID) {
                    truths.add(new Truth(
                            firms.frames.size(),
                            marketHash,
                            Protection.of(new ListedProtectionDecoder().wrapAndApplyHeader(report, 0, header))));
                }
            }
        }
    }

    /** Sums up the trades that were not busted, and notes what it has met. */
    private static final class Tape implements MarketListener, DropCopyListener {
        private final Set<Object> met = new HashSet<>();
        private long quantity;

        @Override
        public void onTrade(ReplicaBook book, long tradeId, long price, long traded, AggressorSide aggressor) {
            quantity += traded;
        }

        @Override
        public void onBust(ReplicaBook book, long tradeId, long price, long traded) {
            quantity -= traded;
            met.add("bust");
        }

        @Override
        public void onPhase(ReplicaBook book, TradingPhase previous) {
            met.add(book.phase());
        }

        @Override
        public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
            Collections.addAll(met, report.restateReason(), report.cancelReason());
            Refusal refusal = Refusal.of(report.refusal());
            assertEquals(Refusal.comesWith(report.rejectReason()), refusal != null);
            met.add(refusal == null ? RejectReason.NONE : refusal.reason());
        }
    }

    @Test
    @Tag("slow")
    @Tag("smoke")
    void shouldHaveTheEnginesMarketAndBandsOverRestarts() {
        Set<Object> met = new HashSet<>();
        for (long seed : Seeded.seeds(Integer.getInteger("tallystick.seeds", 3))) {
            Controls controls = new Controls(seed);
            TwoFirms firms = new TwoFirms(ROWS, seed, controls);
            Tape tape = new Tape();
            MarketFeed feed = new MarketFeed().subscribe(tape);
            feed.dropCopy().subscribeAll(tape);
            FrameReader reader = new FrameReader(feed.input());
            int played = 0;
            for (Truth truth : controls.truths) {
                firms.frames
                        .subList(played, truth.frames)
                        .forEach(frame -> reader.onFrame(new UnsafeBuffer(frame), 0, frame.length));
                played = truth.frames;
                assertEquals(truth.marketHash, feed.market().marketHash(), "seed " + seed + ", frame " + played);
                assertBands(truth.protection, feed.market().book(truth.protection.instrumentId()));
            }

            assertTrue(controls.truths.size() > 20);
            assertSameAfterRestarts(firms);
            assertEquals(
                    tape.quantity,
                    feed.market().books().stream()
                            .mapToLong(book -> book.tradedQty().longValue())
                            .sum());
            assertEquals(
                    0,
                    feed.positions().all().stream()
                            .map(AccountPosition::profit)
                            .reduce(BigDecimal.ZERO, BigDecimal::add)
                            .signum());
            met.addAll(tape.met);
        }
        for (Object wanted : List.of(
                "bust",
                TradingPhase.VOLATILITY_AUCTION,
                TradingPhase.REOPENING_AUCTION,
                RestateReason.OTHER_FILLED,
                CancelReason.QUOTE_REPLACED,
                CancelReason.PRICE_BAND,
                RejectReason.LIMIT_EXCEEDED)) {
            assertTrue(met.contains(wanted), wanted::toString);
        }
    }

    private static void assertSameAfterRestarts(TwoFirms firms) {
        MarketFeed resumed = new MarketFeed();
        for (int part = 1; part <= RESTARTS; part++) {
            resumed = firms.play(MarketFeed.restore(resumed.save()), firms.frames.size() * part / RESTARTS);
        }
        assertArrayEquals(firms.play(new MarketFeed()).save(), resumed.save());
    }

    private static void assertBands(Protection listed, ReplicaBook book) {
        assertEquals(
                listed,
                new Protection(
                        book.instrumentId(),
                        book.protection(),
                        book.referencePrice(),
                        book.staticReferencePrice(),
                        book.lowerBand(),
                        book.upperBand(),
                        book.lowerCollar(),
                        book.upperCollar(),
                        book.nextPhase(),
                        listed.calendar(),
                        listed.calendarEndNs()));
    }
}
