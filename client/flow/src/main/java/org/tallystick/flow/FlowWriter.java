package org.tallystick.flow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;

/** Writes a flow file row by row, gzipped if its name ends in {@code .gz}. Equal rows give equal text everywhere. */
public final class FlowWriter implements AutoCloseable {
    private final CsvFile csv;
    private final List<String> headers;
    private final Instruments instruments;
    private final NameTable accounts;
    private final Set<FlowColumn> columns;

    private FlowWriter(
            CsvFile csv, Instruments instruments, NameTable accounts, Set<FlowColumn> columns, List<String> headers) {
        this.csv = csv;
        this.headers = headers;
        this.instruments = instruments;
        this.accounts = accounts;
        this.columns = columns;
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

    /** The same with columns that only operator commands have, which come last. */
    public static FlowWriter create(
            Path file, Instruments instruments, NameTable accounts, List<String> commandColumns, FlowColumn... optional)
            throws IOException {
        Set<FlowColumn> columns = EnumSet.copyOf(FlowColumn.REQUIRED);
        columns.addAll(List.of(optional));
        List<String> headers = new ArrayList<>(FlowColumn.headers(columns));
        headers.addAll(commandColumns);
        return new FlowWriter(new CsvFile(file, String.join(",", headers)), instruments, accounts, columns, headers);
    }

    /** Writes one row without its number; refuses a field without a column, and numbers of too many decimals. */
    public void write(FlowRow row) {
        check(row);
        if (row.command == null) {
            for (FlowColumn column : columns) {
                put(column, row);
            }
            for (int i = columns.size(); i < headers.size(); i++) {
                csv.empty();
            }
        } else {
            CommandColumns.write(row.timeNs, row.command, headers, instruments, accounts, csv);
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
        switch (column) {
            case TIME_NS -> csv.number(row.timeNs);
            case ACTION -> csv.text(row.action.name());
            case SYMBOL -> csv.userText(instrument.symbol());
            case ACCOUNT -> text(accounts.name(row.account));
            case CL_ORD_ID -> number(row.clOrdId, 0);
            case SIDE -> csv.text(row.side == null ? "" : row.side == Side.BUY ? "B" : "S");
            case TYPE -> csv.text(isNew ? row.type.name() : row.phase == null ? "" : row.phase.name());
            case TIF -> csv.text(isNew && row.tif != TimeInForce.DAY ? row.tif.name() : "");
            case PRICE -> number(row.price, instrument.priceDecimals());
            case STOP_PRICE -> number(row.stopPrice, instrument.priceDecimals());
            case QTY -> number(row.qty, instrument.qtyDecimals());
            case DISPLAY_QTY -> number(row.displayQty, instrument.qtyDecimals());
            case FLAGS -> csv.text(flags(row.flags));
            case EXPIRE_NS -> number(row.expireNs, 0);
            case MIN_QTY -> number(row.minQty, instrument.qtyDecimals());
            case TRAIL_OFFSET -> number(row.trailOffset, 0);
            case TRAIL_UNIT -> word(row.trailUnit, TrailUnit.NULL_VAL);
            case PEG_TYPE -> word(row.pegType, PegType.NULL_VAL);
            case PEG_OFFSET -> number(row.pegOffset, 0);
            case SELF_TRADE -> word(row.selfTrade, SelfTradePrevention.NULL_VAL);
            case SELF_TRADE_GROUP -> number(row.selfTradeGroup, 0);
            case CL_ORD_TEXT -> text(row.clOrdText);
            case CONTINGENCY -> word(row.contingency, null);
        }
    }

    private <E extends Enum<E>> void word(E value, E none) {
        csv.text(value == none ? "" : value.name());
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

    private static String flags(int flags) {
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
        check(row.expireNs == FlowRow.ABSENT, FlowColumn.EXPIRE_NS);
        check(row.minQty == FlowRow.ABSENT, FlowColumn.MIN_QTY);
        check(row.trailOffset == FlowRow.ABSENT, FlowColumn.TRAIL_OFFSET);
        check(row.trailUnit == TrailUnit.NULL_VAL, FlowColumn.TRAIL_UNIT);
        check(row.pegType == PegType.NULL_VAL, FlowColumn.PEG_TYPE);
        check(row.pegOffset == FlowRow.ABSENT, FlowColumn.PEG_OFFSET);
        check(row.selfTrade == SelfTradePrevention.NULL_VAL, FlowColumn.SELF_TRADE);
        check(row.selfTradeGroup == FlowRow.ABSENT, FlowColumn.SELF_TRADE_GROUP);
        check(row.clOrdText.isEmpty(), FlowColumn.CL_ORD_TEXT);
        check(row.contingency == null, FlowColumn.CONTINGENCY);
        if (row.hasTooManyDecimals()) {
            throw new IllegalArgumentException("a number of too many decimals cannot be written");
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
