package org.tallystick.flow.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.client.market.DropCopyListener;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.testing.Seeded;

final class DropCopyTest {
    private record Copy(int participantId, long reportSeq, int sessionId, String fields) {}

    private static final class Copies implements DropCopyListener {
        final List<Copy> all = new ArrayList<>();

        private void add(int participantId, ReportHeaderDecoder header, Object report) {
            all.add(new Copy(participantId, header.reportSeq(), header.sessionId(), fields(report)));
        }

        @Override
        public void onExecutionReport(int participantId, ExecutionReportDecoder report) {
            add(participantId, report.header(), report);
        }

        @Override
        public void onOrderCancelReject(int participantId, OrderCancelRejectDecoder report) {
            add(participantId, report.header(), report);
        }

        @Override
        public void onOrderMassCancelReport(int participantId, OrderMassCancelReportDecoder report) {
            add(participantId, report.header(), report);
        }

        @Override
        public void onAlertReport(int participantId, AlertReportDecoder report) {
            add(participantId, report.header(), report);
        }
    }

    /** All fields after the report's number. */
    private static String fields(Object report) {
        String text = report.toString();
        return text.substring(text.indexOf("clientSeq"));
    }

    private static List<String> told(ExchangeEngine engine, int sessionId) {
        List<String> reports = new ArrayList<>();
        UnsafeBuffer view = new UnsafeBuffer();
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        for (long seq = 1; engine.pollReport(sessionId, seq, view); seq++) {
            Object report = switch (header.wrap(view, 0).templateId()) {
                case ExecutionReportDecoder.TEMPLATE_ID ->
                    new ExecutionReportDecoder().wrapAndApplyHeader(view, 0, header);
                case OrderCancelRejectDecoder.TEMPLATE_ID ->
                    new OrderCancelRejectDecoder().wrapAndApplyHeader(view, 0, header);
                case OrderMassCancelReportDecoder.TEMPLATE_ID ->
                    new OrderMassCancelReportDecoder().wrapAndApplyHeader(view, 0, header);
                case AlertReportDecoder.TEMPLATE_ID -> new AlertReportDecoder().wrapAndApplyHeader(view, 0, header);
                default -> null;
            };
            if (report != null) {
                reports.add(fields(report));
            }
        }
        return reports;
    }

    @Test
    @Tag("slow")
    @Tag("smoke")
    void shouldSayFieldForFieldWhatTheSessionsWereTold() {
        for (long seed : Seeded.seeds(Integer.getInteger("tallystick.seeds", 3))) {
            TwoFirms firms = new TwoFirms(4000, seed);
            Copies copies = new Copies();
            MarketFeed feed = new MarketFeed();
            feed.dropCopy().subscribeAll(copies);
            firms.play(feed);

            for (TwoFirms.Desk desk : firms.desks) {
                List<Copy> ofFirm = copies.all.stream()
                        .filter(copy -> copy.participantId == desk.firm)
                        .toList();
                List<String> ofDesk = ofFirm.stream()
                        .filter(copy -> copy.sessionId == desk.sessionId)
                        .map(Copy::fields)
                        .toList();
                assertTrue(ofDesk.size() > 100);
                assertIterableEquals(told(firms.engine, desk.sessionId), ofDesk, "seed " + seed);
                IntStream.range(0, ofFirm.size()).forEach(i -> assertEquals(i + 1, ofFirm.get(i).reportSeq));
            }
            for (String kind : List.of(
                    "=TRIGGERED",
                    "=REPLACED",
                    "=EXPIRED",
                    "=NOT_OWNER",
                    "alertId",
                    "massCancelId",
                    "value=2|tag=ALGO_ID")) {
                assertTrue(copies.all.stream().anyMatch(copy -> copy.fields.contains(kind)), kind);
            }
        }
    }

    @Test
    void shouldResumeOneParticipantAtItsNumberFromAnOlderState() {
        TwoFirms firms = new TwoFirms(1000, 4);
        Copies whole = new Copies();
        MarketFeed first = new MarketFeed();
        first.dropCopy().subscribe("OTHER", whole);
        byte[] saved = firms.play(first, 400).save();
        firms.play(first);

        MarketFeed second = MarketFeed.restore(saved);
        int last = (int) second.dropCopy().lastReportSeq(2);
        Copies rest = new Copies();
        assertThrows(IllegalArgumentException.class, () -> second.dropCopy().subscribe("OTHER", last, rest));
        second.dropCopy().subscribe("OTHER", last + 8, rest);
        firms.play(second);

        assertIterableEquals(whole.all.subList(last + 7, whole.all.size()), rest.all);
        assertTrue(whole.all.stream().allMatch(copy -> copy.participantId == 2));
    }
}
