package org.tallystick.gateway.fix.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.QuoteIds;
import org.tallystick.gateway.fix.message.QuoteIds.Quote;

/**
 * Keeps the ids of a session's newest quotes in its memos, because a side may rest for longer than the ring holds its quote.
 *
 * <p>Each memo is a <em>page</em>. Pages take the last slots that no route has, and end at the first empty slot. They are written
 * with a delay, so that the ring alone serves a quote that is soon replaced.
 */
final class QuoteMemos {
    /** Begins every page. */
    static final String HEAD = "quotes" + FixBody.SOH;

    private static final int MOST_PAGES = 64;
    private static final int LOWEST_SLOT = MessageLimits.MEMO_SLOTS - 4 * MOST_PAGES;
    private static final long DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int RADIX = Character.MAX_RADIX;
    private static final String NUMBER = "(\\p{Alnum}{1,12})\\x01";
    private static final Pattern LINE = Pattern.compile(NUMBER.repeat(4) + "([^\\x01]*)\\x01([^\\x01]*)\\x01");

    /** The lines that surely fit the pages, whose ends may be too short for a line. */
    private static final int MOST_LENGTH = MOST_PAGES * (MessageLimits.MAX_NOTE_LENGTH - 168);

    private final ExchangeSession session;
    private final MemoCache memos;
    private final QuoteIds quotes;

    // Of each page, as it was read or last written.
    private final List<Integer> slots = new ArrayList<>();
    private final List<String> stored = new ArrayList<>();

    /** The pages that are being written; empty between two saves. */
    private final List<String> wanted = new ArrayList<>();

    private int nextSlot = MessageLimits.MEMO_SLOTS - 1;
    private boolean hasLoss;

    /** The clientSeq of the last write. */
    private long writeSeq;

    // Since the first change that no save includes.
    private boolean isChanged;
    private long changedNs;
    private long reportedBytes;

    QuoteMemos(ExchangeSession session, MemoCache memos, QuoteIds quotes) {
        this.session = session;
        this.memos = memos;
        this.quotes = quotes;
    }

    /** Takes each report of the session. */
    void onReport(ExchangeReport report) {
        if (quotes.follow(report) && !isChanged) {
            isChanged = true;
            changedNs = System.nanoTime();
            reportedBytes = 0;
        }
        reportedBytes += report.memoryBytes();
    }

    void onReportsLost() {
        hasLoss = true;
    }

    /** Reads the pages unless the ring has all reports of the session. Call it again until it returns true. */
    boolean restore() {
        return !hasLoss || !memos.isAvailable() || readPages();
    }

    /** True once {@link #nextSlot} is empty, or below the lowest. */
    private boolean readPages() {
        for (; hasRoom(); nextSlot--) {
            MemoCache.Memo memo = memos.read(nextSlot);
            if (memo == null || memo.text().isEmpty()) {
                return memo != null;
            }
            if (memo.text().startsWith(HEAD)) {
                slots.add(nextSlot);
                stored.add(memo.text());
                readLines(memo.text());
            }
        }
        return true;
    }

    private boolean hasRoom() {
        return nextSlot >= LOWEST_SLOT && slots.size() < MOST_PAGES;
    }

    private void readLines(String page) {
        Matcher line = LINE.matcher(page).region(HEAD.length(), page.length());
        while (line.find()) {
            quotes.restore(new Quote(
                    number(line, 1), number(line, 2), number(line, 3), number(line, 4), line.group(5), line.group(6)));
        }
    }

    private static long number(Matcher line, int group) {
        return Long.parseLong(line.group(group), RADIX);
    }

    private static String lineOf(Quote quote) {
        String delimiter = String.valueOf(FixBody.SOH);
        return new StringJoiner(delimiter, "", delimiter)
                .add(Long.toString(quote.key(), RADIX))
                .add(Long.toString(quote.eventSeq(), RADIX))
                .add(Long.toString(quote.bidId(), RADIX))
                .add(Long.toString(quote.offerId(), RADIX))
                .add(quote.id())
                .add(quote.entryId())
                .toString();
    }

    /** Continues a save, or begins one when a change is a second old or the ring will soon drop its report. */
    void saveIfDue(long nowNs, long ringBytes) {
        if (!wanted.isEmpty() || isChanged && (nowNs - changedNs >= DELAY_NS || reportedBytes >= ringBytes / 2)) {
            save();
        }
    }

    /** Writes one page at a time, so that few wait before the client's requests. Returns whether all is stored. */
    boolean save() {
        if (!memos.isAvailable() || !isChanged && wanted.isEmpty()) {
            return true;
        }
        if (writeSeq >= session.nextClientSeq() - session.unacknowledged() || !readPages()) {
            return false;
        }
        if (wanted.isEmpty()) {
            isChanged = false;
            fillPages();
        }
        for (int page = 0; page < wanted.size() && (page < slots.size() || hasRoom()); page++) {
            if (page == slots.size() || !wanted.get(page).equals(stored.get(page))) {
                write(page);
                return false;
            }
        }
        wanted.clear();
        return !isChanged;
    }

    /** The lines are sorted by account and instrument, so that a page without a new quote usually stays the same. */
    private void fillPages() {
        Map<Long, String> lines = new TreeMap<>();
        int length = 0;
        for (Quote quote : quotes.newestFirst()) {
            String line = lineOf(quote);
            length += line.length();
            if (length > MOST_LENGTH) {
                break;
            }
            lines.put(quote.key(), line);
        }
        StringBuilder page = new StringBuilder(HEAD);
        for (String line : lines.values()) {
            if (page.length() + line.length() > MessageLimits.MAX_NOTE_LENGTH) {
                wanted.add(page.toString());
                page.setLength(HEAD.length());
            }
            page.append(line);
        }
        wanted.add(page.toString());
        while (wanted.size() < stored.size()) {
            wanted.add(HEAD);
        }
    }

    private void write(int page) {
        String text = wanted.get(page);
        boolean isNew = page == slots.size();
        // A page has its full length at once. If it grew later, a full exchange would reject that and keep outdated
        // ids.
        String padded = text + "\0".repeat(MessageLimits.MAX_NOTE_LENGTH - text.length());
        writeSeq = memos.write(isNew ? nextSlot : slots.get(page), padded, ExchangeSession.ABSENT);
        if (writeSeq > 0 && isNew) {
            slots.add(nextSlot);
            stored.add(text);
            nextSlot--;
        } else if (writeSeq > 0) {
            stored.set(page, text);
        }
    }
}
