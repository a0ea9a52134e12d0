package org.tallystick.flow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.ValueRange;
import org.tallystick.codecs.types.ContingencyType;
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

    /** What stands behind row {@code after}: another row, the end of the file, or a fault. */
    private record Ahead(long after, boolean isRow, FlowFormatException fault) {}

    /** A term that the file has, with the words or the range of its values. */
    private record Term(FlowColumn column, Words<Long> words, ValueRange range) {}

    private static final List<String> HEADERS = FieldReader.HEADERS;
    private static final int ORDER_COLUMNS = FlowColumn.values().length;

    private final CsvRows rows;
    private final FieldReader fields;
    private final CommandReader commands;
    private final DetailReader details;
    private final Instruments instruments;

    private final boolean isExtended;
    private final Term[] terms;

    /** The file's columns that no order has, and those of them that the row of an order has filled in all the same. */
    private final int[] otherColumns;

    private final Set<String> passedOver = new ConcurrentSkipListSet<>();

    private long timeNs;

    /** The row before, if its message goes on. */
    private FlowRow unfinished;

    /** Null, unless the row behind the last one that was given out has been split into fields. */
    private Ahead ahead;

    private FlowReader(CsvRows rows, Instruments instruments) {
        this.rows = rows;
        this.instruments = instruments;
        this.fields = new FieldReader(rows, instruments);
        this.commands = new CommandReader(fields);
        this.details = new DetailReader(fields);
        this.otherColumns =
                IntStream.range(ORDER_COLUMNS, HEADERS.size()).filter(rows::has).toArray();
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

    /**
     * Tells what the flow and its instruments file say without effect: unknown columns at once, and a field that its
     * action does not use when the first such row is read. Call it before the first row.
     */
    public void warnTo(Consumer<String> warnings) {
        instruments.warnings().forEach(warnings);
        rows.headerWarning().ifPresent(warnings);
        fields.unused.warnTo(warnings);
    }

    /** Fills a row with the next one of the file; false at the end. */
    public boolean read(FlowRow row) throws FlowFormatException {
        FlowRow before = unfinished;
        unfinished = null;
        if (!next()) {
            if (before != null) {
                throw rows.fault("ends too early: " + rowsNeeded(before));
            }
            return false;
        }
        row.clear();
        fields.beginRow();
        row.number = rows.row();
        row.timeNs = time();
        row.action = Words.ACTIONS.find(rows.buffer(), rows.start(ACTION), rows.end(ACTION));
        if (row.action == null && RecordedColumns.read(fields, row)) {
            link(row, before);
        } else if (row.action == null) {
            row.action = FlowAction.COMMAND;
            row.command = commands.read(ACTION);
            row.participants = List.copyOf(commands.participants);
            link(row, before);
            fields.symbols.follow(row);
        } else if (row.action.compareTo(FlowAction.COMMAND) > 0) {
            readDetail(row, before);
        } else {
            readOrder(row, before);
        }
        row.refusal = fields.refusal(row);
        if (unfinished != null) {
            unfinished.refusal = row.refusal;
        }
        return true;
    }

    /** Reads the next row that can be read, and tells what is wrong in those before it; false at the end. */
    public boolean readOn(FlowRow row, Consumer<FlowFormatException> faults) {
        while (true) {
            long before = rowsRead();
            try {
                return read(row);
            } catch (FlowFormatException e) {
                faults.accept(e);
                if (rowsRead() == before) {
                    return false;
                }
            }
        }
    }

    private boolean next() throws FlowFormatException {
        if (ahead == null) {
            return rows.next();
        }
        Ahead found = ahead;
        ahead = null;
        if (found.fault != null) {
            throw found.fault;
        }
        return found.isRow;
    }

    /** Only the next row tells whether a mass quote or a calendar goes on. */
    private void readDetail(FlowRow row, FlowRow before) throws FlowFormatException {
        if (before != null && before.contingency != null) {
            throw rows.unexpected(ACTION, "NEW: " + rowsNeeded(before));
        }
        details.read(row, before);
        if (row.action == FlowAction.WAIT) {
            row.instrument = instruments.firstInstrument();
        }
        if (row.action == FlowAction.QUOTE || row.action == FlowAction.CALENDAR) {
            try {
                ahead = new Ahead(row.number, rows.next(), null);
            } catch (FlowFormatException e) {
                ahead = new Ahead(row.number, false, e);
            }
            row.isContinued = ahead.isRow && details.continues(row);
            unfinished = row.isContinued ? row.clone() : null;
        }
    }

    /** Reads a row with one of the actions {@link FlowAction#NAMED}. */
    private void readOrder(FlowRow row, FlowRow before) throws FlowFormatException {
        row.instrument = fields.instrument(SYMBOL);
        row.account = fields.tradingAccount(ACCOUNT);
        row.clOrdId = fields.whole(CL_ORD_ID, 1, Long.MAX_VALUE);
        row.side = fields.word(SIDE, Words.SIDES, null);
        if (row.action == FlowAction.PHASE) {
            row.phase = fields.word(TYPE, Words.PHASES);
        } else {
            row.type = fields.word(TYPE, Words.TYPES, OrdType.LIMIT);
        }
        row.tif = fields.word(TIF, Words.TIFS, TimeInForce.DAY);
        InstrumentSpec instrument = instruments.get(row.instrument);
        row.price = fields.number(PRICE, instrument.priceDecimals());
        row.stopPrice = fields.number(STOP_PRICE, instrument.priceDecimals());
        row.qty = fields.number(QTY, instrument.qtyDecimals());
        row.displayQty = fields.number(DISPLAY_QTY, instrument.qtyDecimals());
        row.flags = rows.isEmpty(FLAGS) ? 0 : fields.flags();
        if (isExtended) {
            readExtended(row, instrument);
            link(row, before);
        }
        checkComplete(row);
        fields.unused.check(row.action);
        for (int column : otherColumns) {
            if (!rows.isMissing(column)) {
                passedOver.add(HEADERS.get(column));
            }
        }
    }

    /** The columns that show all of this file's rows: the usual ones, and the others as far as it has them. */
    public FlowColumn[] columns() {
        return Stream.of(FlowColumn.values())
                .filter(column -> !column.isExtended() || rows.has(column.ordinal()))
                .toArray(FlowColumn[]::new);
    }

    /** The columns of this file that no order has. */
    public List<String> commandColumns() {
        return IntStream.of(otherColumns).mapToObj(HEADERS::get).toList();
    }

    /** The accounts of the rows read so far, by the index that rows carry. */
    public NameTable accounts() {
        return fields.accounts;
    }

    public long rowsRead() {
        return ahead == null ? rows.row() : ahead.after;
    }

    /** Bytes of the file on disk that the rows read so far take up; of a gzipped file in proportion. */
    public long bytesRead() {
        return rows.bytesRead();
    }

    /** Columns that were passed over: those that no flow has, and those that an order so far filled in but cannot have. */
    public List<String> ignoredColumns() {
        return Stream.concat(rows.ignored().stream(), passedOver.stream()).toList();
    }

    /** The accounts that only commands have named so far. Each may be a misspelt one, whose limit or block has no effect. */
    public List<String> accountsWithoutOrders() {
        return fields.accountsWithoutOrders();
    }

    /** How the file is written: encoding, separator, numbers. */
    public String form() {
        String form = rows.form();
        return form.contains("times") ? form : form + ", times in nanoseconds";
    }

    /** Whether a flow can begin at a time: not if that looks like a date in another unit than nanoseconds. */
    public static boolean canBeginAt(long firstTimeNs) {
        return TimeText.unitOf(firstTimeNs) == TimeUnit.NANOSECONDS;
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

    private long time() throws FlowFormatException {
        long time = fields.instant(TIME_NS, rows.wholeNumber(TIME_NS));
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
        row.contingency = fields.word(CONTINGENCY, Words.CONTINGENCIES, null);
        ContingencyType link = row.contingency == null ? null : row.contingency.link;
        long stated = row.get(FlowColumn.CONTINGENCY_TYPE);
        if (link != null && stated != FlowRow.ABSENT && stated != link.value()) {
            throw rows.unexpected(
                    FlowColumn.CONTINGENCY_TYPE.ordinal(), "empty: " + row.contingency + " means " + link);
        }
        row.clOrdText = rows.isEmpty(CL_ORD_TEXT) ? "" : rows.userText(CL_ORD_TEXT);
        if (row.clOrdText.length() > MessageLimits.MAX_CL_ORD_TEXT_LENGTH) {
            throw rows.unexpected(
                    CL_ORD_TEXT, "a text of at most " + MessageLimits.MAX_CL_ORD_TEXT_LENGTH + " characters");
        }
    }

    private long value(Term term, InstrumentSpec instrument) throws FlowFormatException {
        int column = term.column.ordinal();
        return switch (term.column.term().kind()) {
            case PRICE -> fields.number(column, instrument.priceDecimals());
            case QUANTITY -> fields.number(column, instrument.qtyDecimals());
            case ENUM -> fields.word(column, term.words, NO_WORD);
            case TIME -> fields.time(column);
            default ->
                term.range.isBounded() ? fields.whole(column, term.range.min(), term.range.max()) : signed(term.column);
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
        long number = fields.number(term.ordinal(), 0);
        if (number == FlowRow.TOO_MANY_DECIMALS) {
            String unit = term == FlowColumn.TRAIL_OFFSET
                    ? " of ticks or basis points"
                    : term == FlowColumn.PEG_OFFSET ? " of ticks" : "";
            throw rows.unexpected(term.ordinal(), "a whole number" + unit);
        }
        return number;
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
