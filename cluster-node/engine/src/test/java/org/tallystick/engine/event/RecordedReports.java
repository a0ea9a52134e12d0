package org.tallystick.engine.event;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.engine.session.ReportRing;
import org.tallystick.engine.session.RingBudget;

/** Keeps every report as text, and numbers them per session. */
final class RecordedReports implements ReportSink {
    final Map<Integer, List<String>> bySession = new TreeMap<>();

    private final Map<Integer, ReportRing> rings = new TreeMap<>();

    static ReportRing smallRing() {
        return new ReportRing(new RingBudget(RingBudget.MIN_CAPACITY, RingBudget.MIN_CAPACITY, 1));
    }

    @Override
    public ReportRing ringOf(int sessionId) {
        return rings.computeIfAbsent(sessionId, id -> smallRing());
    }

    @Override
    public void onReport(int sessionId) {
        ReportRing ring = ringOf(sessionId);
        UnsafeBuffer report = new UnsafeBuffer(0, 0);
        ring.poll(ring.nextSeq() - 1, report);
        int blockLength = report.getShort(0) & 0xFFFF;
        if (report.capacity() != 8 + blockLength) {
            throw new AssertionError(report.capacity() + " bytes, block of " + blockLength);
        }
        bySession.computeIfAbsent(sessionId, id -> new ArrayList<>()).add(DecodedText.of(report, 0));
        // A field that the next report leaves out must show.
        Arrays.fill(ring.bytes(), (byte) 0x5A);
    }

    List<String> of(int sessionId) {
        return bySession.getOrDefault(sessionId, List.of());
    }

    String last(int sessionId) {
        List<String> reports = of(sessionId);
        return reports.get(reports.size() - 1);
    }
}
