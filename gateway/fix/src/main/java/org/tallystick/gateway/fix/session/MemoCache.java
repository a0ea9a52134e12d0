package org.tallystick.gateway.fix.session;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.MemoReportDecoder;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.reader.ExchangeLists;

/** The memos that the exchange keeps for a session, each read when it is first needed. */
final class MemoCache {
    private final ExchangeSession session;
    private final ExchangeLists lists;
    private final Map<Integer, Memo> known = new HashMap<>();

    /** The clientSeq of each read in flight, by slot. */
    private final Map<Integer, Long> asked = new HashMap<>();

    /** An unused slot has an empty text. Orders below {@code firstOrderId} are older than the text. */
    record Memo(String text, long firstOrderId) {}

    MemoCache(ExchangeSession session, ExchangeLists lists) {
        this.session = session;
        this.lists = lists;
    }

    /** Whether the exchange's rules have memos. */
    boolean isAvailable() {
        return lists.reference.names.rules().has(Rules.Feature.MEMOS);
    }

    /** Null until the exchange has responded; call it again. */
    Memo read(int slot) {
        Memo memo = known.get(slot);
        if (memo == null && !asked.containsKey(slot)) {
            long clientSeq = session.memo(slot, new byte[0], ExchangeSession.ABSENT);
            if (clientSeq > 0) {
                asked.put(slot, clientSeq);
            }
        }
        return memo;
    }

    /** Returns what {@link ExchangeSession#memo} does. The next read shows whether the exchange had capacity. */
    long write(int slot, String text, long carryFrom) {
        known.remove(slot);
        asked.remove(slot);
        return session.memo(slot, text.getBytes(StandardCharsets.ISO_8859_1), carryFrom);
    }

    void onReport(ExchangeReport report) {
        MemoReportDecoder memo = report.as(new MemoReportDecoder());
        if (asked.remove(memo.memoSlot(), report.header().clientSeq())) {
            known.put(memo.memoSlot(), new Memo(report.text(), memo.firstOrderId()));
        }
    }

    void onReportsLost() {
        asked.clear();
    }
}
