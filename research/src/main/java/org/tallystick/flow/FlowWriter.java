package org.tallystick.flow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/** Writes a flow file row by row, gzipped if its name ends in {@code .gz}. Equal rows give equal text everywhere. */
public final class FlowWriter implements AutoCloseable {
    private final CsvFile csv;
    private final List<String> headers;
    private final Instruments instruments;
    private final NameTable accounts;
    private final Set<FlowColumn> columns;
    private final FlowColumn[] columnsInOrder;
    private final FlowColumn[] missingTerms;

    private FlowWriter(
            CsvFile csv, Instruments instruments, NameTable accounts, Set<FlowColumn> columns, List<String> headers) {
        this.csv = csv;
        this.headers = headers;
        this.instruments = instruments;
        this.accounts = accounts;
        this.columns = columns;
        this.columnsInOrder = columns.toArray(FlowColumn[]::new);
        this.missingTerms = FlowColumn.TERMS.stream()
                .filter(term -> !columns.contains(term))
                .toArray(FlowColumn[]::new);
    }

    /** Begins a file of rows without accounts, with the required columns and some optional ones. */
    public static FlowWriter create(Path file, Instruments instruments, FlowColumn... optional) throws IOException {
        return create(file, instruments, NameTable.ofAccounts(), optional);
    }

    /** Begins a file with the required columns and some optional ones; instruments and accounts may grow. */
    public static FlowWriter create(Path file, Instruments instruments, NameTable accounts, FlowColumn... optional)
            throws IOException {
        return create(file, instruments, accounts, List.of(), optional);
    }

    /** The same with columns that no order has, which come last. */
    public static FlowWriter create(
            Path file, Instruments instruments, NameTable accounts, List<String> commandColumns, FlowColumn... optional)
            throws IOException {
        Set<FlowColumn> columns = Stream.concat(FlowColumn.REQUIRED.stream(), Stream.of(optional))
                .sorted(Comparator.comparingInt(FlowColumn::ordinal))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        List<String> headers = new ArrayList<>(FlowColumn.headers(columns));
        headers.addAll(commandColumns);
        return new FlowWriter(new CsvFile(file, String.join(",", headers)), instruments, accounts, columns, headers);
    }

    /** Writes one row without its number; refuses a field without a column, and numbers of too many decimals. */
    public void write(FlowRow row) {
        check(row);
        if (row.detail != null || row.action == FlowAction.WAIT) {
            DetailColumns.write(row, headers, instruments, accounts, csv);
        } else if (row.command == null) {
            for (FlowColumn column : columnsInOrder) {
                put(column, row);
            }
            for (int i = columns.size(); i < headers.size(); i++) {
                csv.empty();
            }
        } else {
            CommandColumns.write(row, headers, instruments, accounts, csv);
        }
        csv.endRow();
    }

    @Override
    public void close() throws IOException {
        csv.close();
    }

    private void put(FlowColumn column, FlowRow row) {
        boolean isNew = row.action == FlowAction.NEW;
        InstrumentSpec instrument = instruments.get(row.instrument);
        switch (column.header()) {
            case "time_ns" -> csv.number(row.timeNs);
            case "action" -> csv.text(row.action.name());
            case "symbol" -> csv.userText(instrument.symbol());
            case "account" -> text(accounts.name(row.account));
            case "cl_ord_id" -> number(row.clOrdId, 0);
            case "side" -> csv.text(side(row.side));
            case "type" -> csv.text(isNew ? row.type.name() : row.phase == null ? "" : row.phase.name());
            case "tif" -> csv.text(isNew && row.tif != TimeInForce.DAY ? row.tif.name() : "");
            case "price" -> number(row.price, instrument.priceDecimals());
            case "stop_price" -> number(row.stopPrice, instrument.priceDecimals());
            case "qty" -> number(row.qty, instrument.qtyDecimals());
            case "display_qty" -> number(row.displayQty, instrument.qtyDecimals());
            case "flags" -> csv.text(flags(row.flags));
            case "cl_ord_text" -> text(row.clOrdText);
            case "contingency" -> csv.text(row.contingency == null ? "" : row.contingency.name());
            default -> term(column.term(), row.get(column), instrument);
        }
    }

    private void term(FieldDefinition field, long value, InstrumentSpec instrument) {
        switch (field.kind()) {
            case PRICE -> number(value, instrument.priceDecimals());
            case QUANTITY -> number(value, instrument.qtyDecimals());
            case ENUM -> csv.text(value == FlowRow.ABSENT ? "" : field.wire().nameOf(value));
            default -> number(value, 0);
        }
    }

    /** What is not printable ASCII becomes DEL, so that the exchange refuses the copy as it would the original. */
    private void text(String text) {
        boolean isPlain = text.chars().allMatch(c -> c >= ' ' && c <= '~');
        csv.userText(isPlain ? text : text.replaceAll("[^ -~]", "\177"));
    }

    private void number(long number, int decimals) {
        if (number == FlowRow.ABSENT) {
            csv.empty();
        } else {
            csv.decimal(number, decimals);
        }
    }

    static String side(Side side) {
        return side == null ? "" : side == Side.BUY ? "B" : "S";
    }

    static String flags(int flags) {
        StringJoiner words = new StringJoiner("+");
        Words.FLAGS.forEach((word, flag) -> {
            if ((flags & flag) != 0) {
                words.add(word);
            }
        });
        return words.toString();
    }

    private void check(FlowRow row) {
        check(row.account == FlowRow.ANONYMOUS, FlowColumn.ACCOUNT);
        check(row.tif == TimeInForce.DAY, FlowColumn.TIF);
        check(row.stopPrice == FlowRow.ABSENT, FlowColumn.STOP_PRICE);
        check(row.displayQty == FlowRow.ABSENT, FlowColumn.DISPLAY_QTY);
        check(row.flags == 0, FlowColumn.FLAGS);
        if (row.isExtended()) {
            for (FlowColumn term : missingTerms) {
                check(row.get(term) == FlowRow.ABSENT, term);
            }
        }
        check(row.clOrdText.isEmpty(), FlowColumn.CL_ORD_TEXT);
        check(row.contingency == null, FlowColumn.CONTINGENCY);
        if (row.hasTooManyDecimals()) {
            throw new IllegalArgumentException("a number of too many decimals cannot be written");
        }
        if (row.refusal != null) {
            throw new IllegalArgumentException("the row cannot be written: " + row.refusal.detail());
        }
        if (row.action != FlowAction.NEW && row.type != OrdType.LIMIT) {
            throw new IllegalArgumentException("an order type belongs to a new order only");
        }
    }

    private void check(boolean isUnused, FlowColumn column) {
        if (!isUnused && !columns.contains(column)) {
            throw new IllegalArgumentException("the file has no column " + column.header());
        }
    }
}
