package org.tallystick.gateway.fix.message;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;

/**
 * Finds the QuoteID(117) and QuoteEntryID(299) for the reports of a quote's sides: those of the newest quote that stated the side
 * before the report. The exchange knows a side only by numbers, and keeps the old numbers for a side that stays in place.
 */
public final class QuoteIds {
    private static final int MOST_QUOTES = 16_384;
    private static final int MOST_REPORTS = 8192;

    /** The newest quote among the session's reports, by {@link Quote#key}. The least recently stated comes first. */
    private final Map<Long, Followed> followed = new LinkedHashMap<>();

    /** Quotes from before those reports, as the session's memos had them. */
    private final Map<Long, Quote> restored = new HashMap<>();

    /** By {@link #keyOf}, oldest first. A bust, and a report that comes again from the history, find their quote here. */
    private final Map<Long, Quote> reported = new LinkedHashMap<>();

    /**
     * The accepted sides of one entry.
     *
     * @param key the account in the high half, and the instrument in the low half
     * @param eventSeq the last event before the sides could trade under these ids
     * @param bidId the bid's order id; 0 without a bid, and likewise {@code offerId}
     * @param entryId empty if it is not known
     */
    public record Quote(long key, long eventSeq, long bidId, long offerId, String id, String entryId) {
        private boolean has(long orderId, long reportEventSeq) {
            return (orderId == bidId || orderId == offerId) && eventSeq < reportEventSeq;
        }
    }

    /** {@code firstSeq} is the event of the first followed quote with this key, which has superseded a restored one. */
    private record Followed(Quote quote, long firstSeq) {}

    /** Takes each report of the session after {@link QuoteNotes}, and returns whether it has changed a quote. */
    public boolean follow(ExchangeReport report) {
        if (report.templateId() == MassQuoteReportDecoder.TEMPLATE_ID) {
            return report.echo() != null && onQuotes(report);
        }
        ExecutionReportDecoder order = report.execution();
        if (order != null && order.flags().quote()) {
            report.quote = find(order, Long.MAX_VALUE);
            if (report.quote != null && report.hasPosition()) {
                reported.put(keyOf(report), report.quote);
                if (reported.size() > MOST_REPORTS) {
                    reported.remove(reported.keySet().iterator().next());
                }
            }
        } else if (report.bust() != null) {
            report.quote = reported.get(keyOf(report));
        }
        return false;
    }

    private boolean onQuotes(ExchangeReport report) {
        MassQuoteReportDecoder quotes = report.as(new MassQuoteReportDecoder());
        QuoteEntries entries = report.quoteEntries();
        String id = report.echo().requestText();
        Quote last = null;
        for (MassQuoteReportDecoder.SidesDecoder side : quotes.sides()) {
            if (side.reason() == RejectReason.NONE) {
                long key = keyOf(quotes.accountId(), side.instrumentId());
                QuoteEntries.Entry entry = entries.of(side.instrumentId());
                // An offer follows the bid of its entry.
                long earlierBid = last != null && last.key == key ? last.bidId : 0;
                boolean isBid = side.side() == Side.BUY;
                last = new Quote(
                        key,
                        report.eventSeq(),
                        isBid ? side.orderId() : earlierBid,
                        isBid ? 0 : side.orderId(),
                        id,
                        entry == null ? "" : entry.id);
                add(last);
            }
        }
        return last != null;
    }

    private void add(Quote quote) {
        Followed before = followed.remove(quote.key);
        followed.put(quote.key, new Followed(quote, before == null ? quote.eventSeq : before.firstSeq));
        if (followed.size() > MOST_QUOTES) {
            Long oldest = followed.keySet().iterator().next();
            followed.remove(oldest);
            restored.remove(oldest);
        }
    }

    private static long keyOf(int accountId, int instrumentId) {
        return (long) accountId << Integer.SIZE | instrumentId;
    }

    /** Positive and the same for a fill and its bust; negative for other reports. */
    private static long keyOf(ExchangeReport report) {
        ExecutionReportDecoder order = report.execution();
        if (order == null) {
            return fillKey(report.bust().tradeId(), report.bust().side());
        }
        return order.execType() == ExecType.TRADE ? fillKey(order.tradeId(), order.side()) : -report.position();
    }

    private static long fillKey(long tradeId, Side side) {
        return 2 * tradeId + (side == Side.BUY ? 0 : 1);
    }

    private Quote find(ExecutionReportDecoder order, long eventSeq) {
        long key = keyOf(order.accountId(), order.instrumentId());
        Followed newest = followed.get(key);
        Quote quote = newest == null || eventSeq <= newest.firstSeq ? restored.get(key) : newest.quote;
        return quote != null && quote.has(order.orderId(), eventSeq) ? quote : null;
    }

    /** The quote of an execution report or a bust; null if it has none, or none is known. */
    Quote of(ExchangeReport report) {
        Quote quote = report.quote == null ? lookUp(report) : report.quote;
        return quote == null ? null : completed(quote);
    }

    /** For a report from the history, or one that came before the memos were read. */
    private Quote lookUp(ExchangeReport report) {
        ExecutionReportDecoder order = report.execution();
        if (order != null && !order.flags().quote()) {
            return null;
        }
        if (!report.hasPosition()) {
            // A status has the number of the last event before it, and a listed order has none.
            return find(order, report.eventSeq() == 0 ? Long.MAX_VALUE : report.eventSeq() + 1);
        }
        Quote known = reported.get(keyOf(report));
        return known != null || order == null ? known : find(order, report.eventSeq());
    }

    /** The ring drops the notes with an entry's id before it drops the quote's report. */
    private Quote completed(Quote quote) {
        Quote stored = quote.entryId.isEmpty() ? restored.get(quote.key) : null;
        return stored != null && stored.eventSeq == quote.eventSeq && stored.id.equals(quote.id) ? stored : quote;
    }

    /** Adds a quote from the session's memos. */
    public void restore(Quote quote) {
        restored.merge(quote.key, quote, (one, other) -> one.eventSeq >= other.eventSeq ? one : other);
    }

    /** The last quote of each account and instrument, newest first. */
    public List<Quote> newestFirst() {
        List<Quote> all = new ArrayList<>();
        restored.values().stream()
                .filter(quote -> !followed.containsKey(quote.key))
                .sorted(Comparator.comparingLong(Quote::eventSeq))
                .forEach(all::add);
        followed.values().forEach(each -> all.add(completed(each.quote)));
        Collections.reverse(all);
        return all;
    }
}
