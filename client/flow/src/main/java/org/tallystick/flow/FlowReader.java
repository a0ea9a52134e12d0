package org.tallystick.flow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.ValueRange;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.TimeInForce;

/**
 * Reads a flow file row by row.
 *
 * <p>Every field that is filled in must be well-formed, also where the row's action does not use it. A field that the
 * action needs must be there, except for a price: the exchange refuses orders without one.
 */
public final class FlowReader implements AutoCloseable {
    private static final int TIME_NS = FlowColumn.TIME_NS.ordinal();
    private static final int ACTION = FlowColumn.ACTION.ordinal();
    private static final int SYMBOL = FlowColumn.SYMBOL.ordinal();
    private static final int ACCOUNT = FlowColumn.ACCOUNT.ordinal();
    private static final int CL_ORD_ID = FlowColumn.CL_ORD_ID.ordinal();
    private static final int SIDE = FlowColumn.SIDE.ordinal();
    private static final int TYPE = FlowColumn.TYPE.ordinal();
    private static final int TIF = FlowColumn.TIF.ordinal();
    private static final int PRICE = FlowColumn.PRICE.ordinal();
    private static final int STOP_PRICE = FlowColumn.STOP_PRICE.ordinal();
    private static final int QTY = FlowColumn.QTY.ordinal();
    private static final int DISPLAY_QTY = FlowColumn.DISPLAY_QTY.ordinal();
    private static final int FLAGS = FlowColumn.FLAGS.ordinal();
    private static final int CL_ORD_TEXT = FlowColumn.CL_ORD_TEXT.ordinal();
    private static final int CONTINGENCY = FlowColumn.CONTINGENCY.ordinal();
    private static final Long NO_WORD = FlowRow.ABSENT;

    /** A term that the file has, with the words or the range of its values. */
    private record Term(FlowColumn column, Words<Long> words, ValueRange range) {}

    /** The columns of orders, and behind them those that only operator commands have. */
    private static final List<String> HEADERS = Stream.concat(
                    FlowColumn.headers(List.of(FlowColumn.values())).stream(), CommandColumns.headers().stream())
            .distinct()
            .toList();

    private static final int ORDER_COLUMNS = FlowColumn.values().length;

    private final CsvRows rows;
    private final CommandReader commands;
    private final Instruments instruments;
    private final NameTable accounts = NameTable.ofAccounts();
    private final boolean isExtended;
    private final Term[] terms;
    private long timeNs;

    /** The row before, if its pair or bracket goes on. */
    private FlowRow unfinished;

    private FlowReader(CsvRows rows, Instruments instruments) {
        this.rows = rows;
        this.instruments = instruments;
        this.commands = new CommandReader(rows, HEADERS, instruments, this::commandField);
        this.isExtended = Stream.of(columns()).anyMatch(FlowColumn::isExtended);
        this.terms = FlowColumn.TERMS.stream()
                .filter(column -> rows.has(column.ordinal()))
                .map(column ->
                        new Term(column, Words.of(column.term()), column.term().range()))
                .toArray(Term[]::new);
    }

    /** Opens a file and reads its header; the instruments' decimals scale its numbers. */
    public static FlowReader open(Path file, Instruments instruments) throws IOException {
        CsvRows rows = CsvRows.open(file);
        try {
            rows.readHeaderWith(HEADERS, FlowColumn.headers(FlowColumn.REQUIRED));
            for (int column = 0; column < ORDER_COLUMNS; column++) {
                rows.checkSpelling(column);
            }
        } catch (FlowFormatException e) {
            rows.close();
            throw e;
        }
        return new FlowReader(rows, instruments);
    }

    /** Fills a row with the next one of the file; false at the end. */
    public boolean read(FlowRow row) throws FlowFormatException {
        FlowRow before = unfinished;
        unfinished = null;
        if (!rows.next()) {
            if (before != null) {
                throw rows.fault("ends too early: " + rowsNeeded(before));
            }
            return false;
        }
        row.clear();
        row.number = rows.row();
        row.timeNs = time();
        row.action = Words.ACTIONS.find(rows.buffer(), rows.start(ACTION), rows.end(ACTION));
        if (row.action == null) {
            row.action = FlowAction.COMMAND;
            row.command = commands.read(ACTION);
            link(row, before);
            return true;
        }
        row.instrument = instrument(SYMBOL);
        row.account = account(ACCOUNT);
        row.clOrdId = whole(CL_ORD_ID, 1, Long.MAX_VALUE);
        row.side = word(SIDE, Words.SIDES, null);
        if (row.action == FlowAction.PHASE) {
            row.phase = word(TYPE, Words.PHASES);
        } else {
            row.type = word(TYPE, Words.TYPES, OrdType.LIMIT);
        }
        row.tif = word(TIF, Words.TIFS, TimeInForce.DAY);
        InstrumentSpec instrument = instruments.get(row.instrument);
        row.price = number(PRICE, instrument.priceDecimals());
        row.stopPrice = number(STOP_PRICE, instrument.priceDecimals());
        row.qty = number(QTY, instrument.qtyDecimals());
        row.displayQty = number(DISPLAY_QTY, instrument.qtyDecimals());
        row.flags = rows.isEmpty(FLAGS) ? 0 : flags();
        if (isExtended) {
            readExtended(row, instrument);
            link(row, before);
        }
        checkComplete(row);
        return true;
    }

    /** The columns that show all of this file's rows: the usual ones, and the others as far as it has them. */
    public FlowColumn[] columns() {
        return Stream.of(FlowColumn.values())
                .filter(column -> !column.isExtended() || rows.has(column.ordinal()))
                .toArray(FlowColumn[]::new);
    }

    /** The columns of this file that only operator commands have. */
    public List<String> commandColumns() {
        return IntStream.range(ORDER_COLUMNS, HEADERS.size())
                .filter(rows::has)
                .mapToObj(HEADERS::get)
                .toList();
    }

    /** The accounts of the rows read so far, by the index that rows carry. */
    public NameTable accounts() {
        return accounts;
    }

    public long rowsRead() {
        return rows.row();
    }

    /** Bytes of the file on disk that the rows read so far take up; of a gzipped file in proportion. */
    public long bytesRead() {
        return rows.bytesRead();
    }

    /** Columns that no flow has, and that were passed over. */
    public List<String> ignoredColumns() {
        return rows.ignored();
    }

    /** How the file is written: encoding, separator, numbers. */
    public String form() {
        String form = rows.form();
        return form.contains("times") ? form : form + ", times in nanoseconds";
    }

    /** Time of the last row that was read. */
    public long timeNs() {
        return timeNs;
    }

    public long fileLength() {
        return rows.fileLength();
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }

    /** The time in a field, which is a date if its whole number is negative. */
    private long instant(int column, long number) throws FlowFormatException {
        long time = number < 0 ? rows.date(column) : number;
        if (time < 0) {
            throw rows.unexpected(
                    column, "a whole number of nanoseconds since the Unix epoch or a date like 2024-06-10 13:30:00.5");
        }
        return time;
    }

    private long time() throws FlowFormatException {
        long time = instant(TIME_NS, rows.wholeNumber(TIME_NS));
        TimeUnit unit = rows.row() == 1 ? TimeText.unitOf(time) : TimeUnit.NANOSECONDS;
        if (unit != TimeUnit.NANOSECONDS) {
            throw rows.unexpected(
                    TIME_NS,
                    String.format(
                            "a time of our century in nanoseconds: it looks like %s, so multiply the column by %,d",
                            unit.name().toLowerCase(Locale.ROOT), unit.toNanos(1)));
        }
        if (time < timeNs) {
            throw rows.unexpected(TIME_NS, "a time at or after the row before, " + timeNs);
        }
        timeNs = time;
        return time;
    }

    private void readExtended(FlowRow row, InstrumentSpec instrument) throws FlowFormatException {
        for (Term term : terms) {
            row.set(term.column, value(term, instrument));
        }
        row.contingency = word(CONTINGENCY, Words.CONTINGENCIES, null);
        row.clOrdText = rows.isEmpty(CL_ORD_TEXT) ? "" : rows.userText(CL_ORD_TEXT);
        if (row.clOrdText.length() > MessageLimits.MAX_CL_ORD_TEXT_LENGTH) {
            throw rows.unexpected(
                    CL_ORD_TEXT, "a text of at most " + MessageLimits.MAX_CL_ORD_TEXT_LENGTH + " characters");
        }
    }

    private long value(Term term, InstrumentSpec instrument) throws FlowFormatException {
        int column = term.column.ordinal();
        return switch (term.column.term().kind()) {
            case PRICE -> number(column, instrument.priceDecimals());
            case QUANTITY -> number(column, instrument.qtyDecimals());
            case ENUM -> word(column, term.words, NO_WORD);
            case TIME -> {
                long number = rows.wholeNumber(column);
                yield rows.isEmpty(column) ? FlowRow.ABSENT : instant(column, number);
            }
            default -> term.range.isBounded() ? whole(column, term.range.min(), term.range.max()) : signed(term.column);
        };
    }

    private void link(FlowRow row, FlowRow before) throws FlowFormatException {
        if (before != null) {
            if (row.contingency != before.contingency) {
                throw rows.unexpected(CONTINGENCY, before.contingency + ": " + rowsNeeded(before));
            }
            if (row.account != before.account || row.timeNs != before.timeNs) {
                throw rows.unexpected(
                        row.account != before.account ? ACCOUNT : TIME_NS,
                        "the same as in the row before: linked orders are one message");
            }
        }
        if (row.contingency != null && row.action != FlowAction.NEW) {
            throw rows.unexpected(ACTION, "NEW: only new orders have a contingency");
        }
        row.linked = before;
        unfinished = row.endsMessage() ? null : row.clone();
    }

    private static String rowsNeeded(FlowRow last) {
        return "the " + last.contingency + " that begins in row " + (last.number - last.position() + 1) + " needs "
                + last.contingency.rows + " consecutive rows";
    }

    private long signed(FlowColumn term) throws FlowFormatException {
        long number = number(term.ordinal(), 0);
        if (number == FlowRow.TOO_MANY_DECIMALS) {
            String unit = term == FlowColumn.TRAIL_OFFSET
                    ? " of ticks or basis points"
                    : term == FlowColumn.PEG_OFFSET ? " of ticks" : "";
            throw rows.unexpected(term.ordinal(), "a whole number" + unit);
        }
        return number;
    }

    private long commandField(FieldKind kind, int column, int decimals) throws FlowFormatException {
        return switch (kind) {
            case INSTRUMENT -> instrument(column);
            case ACCOUNT -> account(column);
            case TIME -> instant(column, rows.wholeNumber(column));
            default -> number(column, decimals);
        };
    }

    private int instrument(int column) throws FlowFormatException {
        int index = instruments.find(rows.buffer(), rows.userTextStart(column), rows.end(column));
        if (index < 0) {
            throw rows.unexpected(column, "a symbol of the instruments file");
        }
        return index;
    }

    private int account(int column) throws FlowFormatException {
        if (rows.isEmpty(column)) {
            return FlowRow.ANONYMOUS;
        }
        byte[] bytes = rows.buffer();
        int start = rows.userTextStart(column);
        int end = rows.end(column);
        int known = accounts.find(bytes, start, end);
        if (known >= 0) {
            return known;
        }
        if (!NameTable.isName(bytes, start, end)) {
            throw rows.unexpected(
                    column, "an account name of 1 to " + NameTable.MAX_LENGTH + " printable ASCII characters");
        }
        return accounts.add(bytes, start, end);
    }

    private long whole(int column, long least, long greatest) throws FlowFormatException {
        long number = rows.wholeNumber(column);
        if (rows.isEmpty(column)) {
            return FlowRow.ABSENT;
        }
        if (number < least || number > greatest) {
            throw rows.unexpected(column, "a whole number from " + least + " to " + greatest);
        }
        return number;
    }

    private <T> T word(int column, Words<T> words) throws FlowFormatException {
        T value = words.find(rows.buffer(), rows.start(column), rows.end(column));
        if (value == null) {
            throw rows.unexpected(column, words.expected());
        }
        return value;
    }

    private <T> T word(int column, Words<T> words, T missing) throws FlowFormatException {
        if (rows.isEmpty(column)) {
            return missing;
        }
        T value = words.find(rows.buffer(), rows.start(column), rows.end(column));
        return value == null && rows.isMissing(column) ? missing : value == null ? word(column, words) : value;
    }

    private long number(int column, int decimals) throws FlowFormatException {
        if (rows.isEmpty(column)) {
            return FlowRow.ABSENT;
        }
        long number = rows.decimal(column, decimals);
        if (rows.isEmpty(column)) {
            return FlowRow.ABSENT;
        }
        if (number == DecimalText.NOT_A_NUMBER) {
            String example =
                    decimals == 0 ? "1808" : "1808." + "08".repeat(decimals).substring(0, decimals);
            throw rows.unexpected(column, "a decimal number like " + example);
        }
        if (number == DecimalText.TOO_LARGE) {
            throw rows.unexpected(
                    column,
                    "a number that 64 bits can hold: with " + decimals + " decimals up to "
                            + DecimalText.toString(DecimalText.MAX_VALUE, decimals));
        }
        return number;
    }

    private int flags() throws FlowFormatException {
        byte[] bytes = rows.buffer();
        int end = rows.end(FLAGS);
        int flags = 0;
        int start = rows.start(FLAGS);
        for (int at = start; at <= end; at++) {
            if (at == end || bytes[at] == '+') {
                Integer flag = Words.FLAGS.find(bytes, start, at);
                if (flag == null) {
                    throw rows.unexpected(FLAGS, Words.FLAGS.expected() + ", or several with + between");
                }
                flags |= flag;
                start = at + 1;
            }
        }
        return flags;
    }

    private void checkComplete(FlowRow row) throws FlowFormatException {
        boolean isNew = row.action == FlowAction.NEW;
        boolean isReduce = row.action == FlowAction.REDUCE;
        boolean isOfOrder = isReduce || row.action == FlowAction.CANCEL || row.action == FlowAction.REPLACE;
        if (row.clOrdId == FlowRow.ABSENT && (isNew || isOfOrder && row.clOrdText.isEmpty())) {
            throw rows.unexpected(CL_ORD_ID, isNew ? "the new order's id" : "the id of the order meant");
        }
        if (isNew && row.side == null) {
            throw rows.unexpected(SIDE, "B or S");
        }
        if ((isNew || isReduce) && row.qty == FlowRow.ABSENT) {
            throw rows.unexpected(QTY, isNew ? "the new order's quantity" : "the quantity to take off");
        }
    }
}
