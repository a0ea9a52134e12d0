package org.tallystick.flow.imports.crypto;

import java.io.Closeable;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.RowDetail.Recorded;
import org.tallystick.flow.RowDetail.Recorded.Kind;
import org.tallystick.flow.SortedRows;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.internal.SideFile;

/** What a venue has recorded of a perpetual at one time. Its symbol, prices and rate may each be null. */
final class Ticker {
    static final String RATE_EXPECTED = Recorded.RATE_EXPECTED + "; --rate-unit takes other units";

    static final Comparator<Ticker> BY_TIME =
            Comparator.<Ticker>comparingLong(ticker -> ticker.timeNs).thenComparing(ticker -> ticker.edge == Edge.OPEN);

    private static final Pattern HOURS = Pattern.compile("(?i)(\\d\\d?)(\\.0)? ?(h|hours?)?");

    String symbol;
    long timeNs;
    BigDecimal mark;
    BigDecimal index;
    BigDecimal rate;

    /** That the file, its venue or the user states for the rate; else null. A percentage is already a fraction here. */
    RateUnit unit;

    /** Null unless the prices are of a candle. */
    Edge edge;

    SideFile file;
    long row;

    /** When the next funding is due; 0 or less if that is not stated. */
    long dueNs;

    /** Whether the rate was paid at this time, on the mark price if there is one. Otherwise it is a forecast. */
    boolean isPaid;

    /** Whether the name of its time says that the rate was paid then, however close the next one is. */
    boolean isCertain;

    /** Whether the rate is the share of one hour already, so that {@code --rate-hours} must not divide it. */
    boolean isHourly;

    /** The time for which a history says that the rate is quoted; 0 if it does not. */
    long intervalNs;

    /** Whether it comes from a stream of all symbols. */
    boolean isOfWholeMarket;

    /** How much older than its predecessor it may be, since a venue's streams overtake each other. */
    long slackNs;

    /** The two prices of a candle whose times are known. A close precedes an open of the same time. */
    enum Edge {
        CLOSE,
        OPEN
    }

    interface Source extends Closeable {
        /** Null at the end. */
        Ticker next() throws IOException;

        /** The number of the last ticker's row, from 1. */
        long row();

        /** A fault of the last ticker. */
        FlowFormatException fault(String problem);

        default void addPassedOver(ImportCounts counts) {}
    }

    /** Sets the rate from a number in a unit, which may be null. Returns false if the result is no rate. */
    boolean setRate(BigDecimal stated, RateUnit statedUnit) {
        unit = statedUnit;
        rate = stated != null && unit == RateUnit.PERCENT ? stated.movePointLeft(2) : stated;
        return unit == RateUnit.ABSOLUTE
                ? rate != null && Recorded.isPrice(rate.abs().add(BigDecimal.ONE))
                : Recorded.isRate(rate);
    }

    /**
     * Makes it a row of a history, or of a log that has polled the rate of a later funding.
     *
     * @param fundingNs the time of the row's funding, if it has that besides its own; else 0 or less
     * @param interval such as {@code 8h}; any other text states none
     */
    void setFunding(long fundingNs, String interval) {
        Matcher hours = HOURS.matcher(interval);
        intervalNs = hours.matches() ? TimeUnit.HOURS.toNanos(Long.parseLong(hours.group(1))) : 0;
        isPaid = fundingNs <= 0 || fundingNs == timeNs;
        dueNs = isPaid ? 0 : fundingNs;
    }

    /** Takes what Deribit has paid in the last hour, in place of its rate for 8 hours. Returns false if that is no rate. */
    boolean setHourlyRate(BigDecimal paid) {
        intervalNs = TimeUnit.HOURS.toNanos(1);
        isHourly = true;
        return setRate(paid, RateUnit.FRACTION);
    }

    BigDecimal get(Kind kind) {
        return switch (kind) {
            case MARK -> isPaid ? null : mark;
            case INDEX -> index;
            case FUNDING -> rate;
        };
    }

    /** Keeps what the merge needs of a ticker, except its file. */
    static final class Codec implements SortedRows.Codec<Ticker> {
        @Override
        public void write(Ticker ticker, DataOutput out) throws IOException {
            out.writeUTF(ticker.symbol);
            out.writeLong(ticker.timeNs);
            SortedRows.writeNumber(ticker.mark, out);
            SortedRows.writeNumber(ticker.index, out);
            SortedRows.writeNumber(ticker.rate, out);
            out.writeByte(ticker.unit == null ? -1 : ticker.unit.ordinal());
            out.writeByte(ticker.edge == null ? -1 : ticker.edge.ordinal());
            out.writeLong(ticker.row);
            out.writeLong(ticker.dueNs);
            out.writeBoolean(ticker.isPaid);
        }

        @Override
        public Ticker read(DataInput in) throws IOException {
            Ticker ticker = new Ticker();
            ticker.symbol = in.readUTF();
            ticker.timeNs = in.readLong();
            ticker.mark = SortedRows.readNumber(in);
            ticker.index = SortedRows.readNumber(in);
            ticker.rate = SortedRows.readNumber(in);
            ticker.unit = constant(RateUnit.values(), in.readByte());
            ticker.edge = constant(Edge.values(), in.readByte());
            ticker.row = in.readLong();
            ticker.dueNs = in.readLong();
            ticker.isPaid = in.readBoolean();
            return ticker;
        }

        private static <T> T constant(T[] constants, int ordinal) {
            return ordinal < 0 ? null : constants[ordinal];
        }
    }
}
