package org.tallystick.flow.imports.crypto;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.SortedRows;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.ImportedMarket;
import org.tallystick.flow.imports.Outcome;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;
import org.tallystick.flow.imports.internal.SideFile;
import org.tallystick.flow.imports.internal.SideFile.Repair;

/** Gives the trades of a side file in the order of time, each once, and only for the time of their price levels. */
final class TradeFile implements VenueSource {
    /** Recordings of trades and of levels never begin and end at quite the same time. */
    static final long MARGIN_NS = TimeUnit.MINUTES.toNanos(1);

    /** Streams overtake each other by less. A row that is later shows that the file's order means nothing. */
    private static final long JITTER_NS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_SIMULTANEOUS = 100_000;
    private static final int FEWEST_DOUBLED = 3;
    private static final Kind[] KINDS = Kind.values();

    final VenueSource source;

    private final SideFile file;
    private final ImportCounts counts;
    private final SortedRows<Trade> sorted;
    private final List<Tape> tapes = new ArrayList<>();
    private final Map<String, Tape> bySymbol = new HashMap<>();

    /** The trades of one time, of which {@link #taken} have been given. */
    private final List<Trade> batch = new ArrayList<>();

    private final SideFile.Rows replayed = new SideFile.Rows();
    private final SideFile.Rows doubled = new SideFile.Rows();
    private int taken;
    private Trade ahead;
    private long previousNs;
    private int stepsBack;
    private long stepsForward;
    private boolean isShuffled;
    private boolean hasSingles;
    private long row;

    /** The trades of one symbol. */
    private static final class Tape {
        final TimeSpan trades = new TimeSpan();
        int index;
        String symbol;
        TimeSpan levels;
        long firstRow;
        boolean hasKept;
    }

    /** What two rows of the same trade have in common, beside their time. */
    private record Content(int tape, Kind kind, long tradeId, BigDecimal price, BigDecimal qty, Side side) {}

    /** {@code stretch} counts the steps back in time that the file has taken before the row. */
    private record Trade(
            long timeNs, long row, int stretch, Content content, long id, long previousId, boolean hasLocalTime) {}

    /** Prepares to take the trades that the caller reads from the source. Closing this file closes the source. */
    TradeFile(SideFile file, VenueSource source, ImportedMarket market) {
        this.file = file;
        this.source = source;
        counts = market.counts;
        sorted = new SortedRows<>(market.folder(), Comparator.comparingLong(Trade::timeNs), new TradeCodec());
    }

    /** Takes the source's current trade, and returns false if it lies well outside the time of its levels. */
    boolean add(VenueRecord record, TimeSpan levels) throws IOException {
        Tape tape = bySymbol.get(record.symbol);
        if (tape == null) {
            tape = new Tape();
            tape.index = tapes.size();
            tape.symbol = record.symbol;
            tape.levels = levels;
            tape.firstRow = source.row();
            tapes.add(tape);
            bySymbol.put(record.symbol, tape);
        }
        long lateNs = tape.trades.lastNs - record.timeNs;
        tape.trades.add(record.timeNs);
        if (!file.isTrusted
                && (levels.beginsAfter(record.timeNs, MARGIN_NS) || levels.endsBefore(record.timeNs, MARGIN_NS))) {
            leaveOut(record.kind, source.row());
            return false;
        }
        noteOrder(record.timeNs, lateNs);
        Content content = new Content(tape.index, record.kind, record.tradeId, record.price, record.qty, record.side);
        sorted.add(new Trade(
                record.timeNs, source.row(), stepsBack, content, record.id, record.previousId, record.hasLocalTime));
        return true;
    }

    private void noteOrder(long timeNs, long lateNs) {
        if (lateNs > 0 || timeNs < previousNs) {
            file.repair(Repair.UNSORTED, source.row());
            isShuffled |= lateNs > JITTER_NS;
        }
        stepsBack += timeNs < previousNs ? 1 : 0;
        stepsForward += timeNs > previousNs && previousNs > 0 ? 1 : 0;
        previousNs = timeNs;
    }

    private void leaveOut(Kind kind, long outsideRow) {
        file.repair(Repair.OUTSIDE, outsideRow);
        counts.message(kind.letter(), Outcome.OUTSIDE);
    }

    /** Whether the file has a trade of a symbol with price levels, at any time. */
    boolean isOfBooks() {
        return !tapes.isEmpty();
    }

    @Override
    public boolean next(VenueRecord record) throws IOException {
        while (taken == batch.size()) {
            if (!nextBatch()) {
                return false;
            }
        }
        Trade trade = batch.get(taken);
        taken++;
        Tape tape = tapes.get(trade.content.tape);
        tape.hasKept = true;
        row = trade.row;
        record.row = row;
        record.kind = trade.content.kind;
        record.symbol = tape.symbol;
        record.timeNs = trade.timeNs;
        record.side = trade.content.side;
        record.price = trade.content.price;
        record.qty = trade.content.qty;
        record.id = trade.id;
        record.previousId = trade.previousId;
        record.hasLocalTime = trade.hasLocalTime;
        return true;
    }

    private boolean nextBatch() throws IOException {
        batch.clear();
        taken = 0;
        ahead = ahead == null ? sorted.next() : ahead;
        if (ahead == null) {
            return false;
        }
        long timeNs = ahead.timeNs;
        for (; ahead != null && ahead.timeNs == timeNs && batch.size() < MAX_SIMULTANEOUS; ahead = sorted.next()) {
            if (isOutside(ahead)) {
                leaveOut(ahead.content.kind, ahead.row);
            } else {
                batch.add(ahead);
            }
        }
        if (batch.size() > 1) {
            removeRepeated();
            restoreSequence();
        } else {
            hasSingles |= !batch.isEmpty();
        }
        return true;
    }

    /** The margin is for a recording of the same time. A file of a longer time is cut exactly. */
    private boolean isOutside(Trade trade) {
        Tape tape = tapes.get(trade.content.tape);
        TimeSpan levels = tape.levels;
        return !file.isTrusted
                && (levels.beginsAfter(trade.timeNs, 0) && levels.beginsAfter(tape.trades.firstNs, MARGIN_NS)
                        || levels.endsBefore(trade.timeNs, 0) && levels.endsBefore(tape.trades.lastNs, MARGIN_NS));
    }

    /** Equal trades without an id are common, so they stay. Only their pattern can show that they are copies. */
    private void removeRepeated() {
        Map<Content, Trade> unpaired = new HashMap<>();
        batch.removeIf(trade -> {
            Trade earlier = unpaired.putIfAbsent(trade.content, trade);
            if (earlier == null) {
                return false;
            }
            if (trade.content.tradeId != VenueRecord.NO_NUMBER) {
                file.repair(Repair.REPEATED, trade.row);
                counts.message(trade.content.kind.letter(), Outcome.REPEATED);
                return true;
            }
            unpaired.remove(trade.content);
            doubled.add(trade.row);
            if (isShuffled && earlier.stretch != trade.stretch) {
                replayed.add(trade.row);
            }
            return false;
        });
        hasSingles |= !unpaired.isEmpty();
    }

    /** The trades of one sweep have one time, so only their ids or the file's direction tell their sequence. */
    private void restoreSequence() {
        boolean isNewestFirst = stepsBack > stepsForward;
        if ((isShuffled || isNewestFirst) && batch.stream().allMatch(trade -> trade.content.tradeId >= 0)) {
            batch.sort(Comparator.comparingLong(trade -> trade.content.tradeId));
        } else if (isNewestFirst) {
            Collections.reverse(batch);
        }
    }

    @Override
    public long row() {
        return row;
    }

    @Override
    public FlowFormatException fault(String problem) {
        return file.fault(row, problem);
    }

    @Override
    public void addPassedOver(ImportCounts all) {
        source.addPassedOver(all);
        file.doubt(
                !hasSingles && doubled.count() >= FEWEST_DOUBLED ? doubled : replayed,
                "the trade equals an earlier row, and no id shows whether they are one");
        for (Tape tape : tapes) {
            if (!tape.hasKept) {
                file.doubt(
                        tape.firstRow,
                        "the trades of " + tape.symbol + " are " + tape.trades + " and its price levels " + tape.levels
                                + ", so the flow has none of them");
            }
        }
    }

    @Override
    public long bytesRead() {
        return source.bytesRead();
    }

    @Override
    public long fileLength() {
        return source.fileLength();
    }

    @Override
    public void close() throws IOException {
        try (source) {
            sorted.close();
        }
    }

    private static final class TradeCodec implements SortedRows.Codec<Trade> {
        @Override
        public void write(Trade trade, DataOutput out) throws IOException {
            Content content = trade.content;
            out.writeLong(trade.timeNs);
            out.writeLong(trade.row);
            out.writeInt(trade.stretch);
            out.writeInt(content.tape);
            out.writeByte(content.kind.ordinal());
            out.writeLong(content.tradeId);
            SortedRows.writeNumber(content.price, out);
            SortedRows.writeNumber(content.qty, out);
            out.writeByte(content.side == null ? 0 : content.side == Side.BUY ? 1 : -1);
            out.writeLong(trade.id);
            out.writeLong(trade.previousId);
            out.writeBoolean(trade.hasLocalTime);
        }

        @Override
        public Trade read(DataInput in) throws IOException {
            return new Trade(
                    in.readLong(),
                    in.readLong(),
                    in.readInt(),
                    new Content(
                            in.readInt(),
                            KINDS[in.readByte()],
                            in.readLong(),
                            SortedRows.readNumber(in),
                            SortedRows.readNumber(in),
                            side(in.readByte())),
                    in.readLong(),
                    in.readLong(),
                    in.readBoolean());
        }

        private static Side side(int sign) {
            return sign == 0 ? null : sign > 0 ? Side.BUY : Side.SELL;
        }
    }
}
