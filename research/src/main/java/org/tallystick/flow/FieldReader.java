package org.tallystick.flow;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.FieldKind;

/** Reads the fields of a flow's present row, by the numbers of their columns. */
final class FieldReader {
    /** The columns of orders, and behind them those that only other rows have. */
    static final List<String> HEADERS = Stream.of(
                    FlowColumn.headers(List.of(FlowColumn.values())), DetailColumns.HEADERS, CommandColumns.headers())
            .flatMap(List::stream)
            .distinct()
            .toList();

    private static final int FLAGS = FlowColumn.FLAGS.ordinal();

    final CsvRows rows;
    final Instruments instruments;
    final RowSymbols symbols;
    final UnusedFields unused;
    final NameTable accounts = NameTable.ofAccounts();
    private final BitSet trading = new BitSet();

    /** What is wrong with the first number of the present row that no message can carry. */
    private RowRefusal refusal;

    FieldReader(CsvRows rows, Instruments instruments) {
        this.rows = rows;
        this.instruments = instruments;
        symbols = new RowSymbols(instruments);
        unused = new UnusedFields(rows, HEADERS);
    }

    /** Rejects the row if it fills in a column that its action does not take. */
    void takeOnly(String action, List<String> taken) throws FlowFormatException {
        for (int column = FlowColumn.ACTION.ordinal() + 1; column < HEADERS.size(); column++) {
            if (taken.contains(HEADERS.get(column))) {
                rows.checkSpelling(column);
            } else if (!rows.isMissing(column)
                    && (instruments.hasAssets() || !CommandColumns.isOfMoney(HEADERS.get(column)))
                    && (SettlementColumns.ACTIONS.contains(action)
                            || !SettlementColumns.OF_ROWS.contains(HEADERS.get(column)))
                    && (CommandColumns.isMmp(action) || !CommandColumns.isOfMmp(HEADERS.get(column)))
                    && (CommandColumns.isChange(action) || !CommandColumns.isOfChanges(HEADERS.get(column)))) {
                String columns = taken.isEmpty() ? "a time" : String.join(", ", taken);
                throw rows.unexpected(column, "empty: " + action + " takes only " + columns);
            } else if (!rows.isMissing(column)) {
                unused.tell(action, column);
            }
        }
    }

    /** A time that may be left out. */
    long time(int column) throws FlowFormatException {
        long number = rows.wholeNumber(column);
        return rows.isEmpty(column) ? FlowRow.ABSENT : instant(column, number);
    }

    /** The time of a step. One in seconds would lie in 1970, and the step would be taken at once. */
    long stepTime(int column) throws FlowFormatException {
        long time = time(column);
        TimeUnit unit = TimeText.unitOf(time);
        if (unit != TimeUnit.NANOSECONDS && time(FlowColumn.TIME_NS.ordinal()) >= unit.toNanos(time) / 2) {
            throw rows.unexpected(
                    column,
                    "a time in nanoseconds: it looks like " + unit.name().toLowerCase(Locale.ROOT));
        }
        return time;
    }

    /** Whether an optional symbol is stated. That of an instrument is never a word for no value. */
    boolean hasSymbol(int column) {
        return !rows.isMissing(column)
                || symbols.find(rows.buffer(), rows.userTextStart(column), rows.end(column)) >= 0;
    }

    /** Whether an optional account is stated. Orders take {@code NA} as a name, and a guess could kill the wrong owner. */
    boolean hasAccount(int column) throws FlowFormatException {
        if (!rows.isEmpty(column) && rows.isMissing(column)) {
            throw rows.unexpected(
                    column, "clear: it may be an account or stand for none. Leave it empty, or rename the account");
        }
        return !rows.isEmpty(column);
    }

    /** The account of a row in which an empty field stands for all accounts, so that the anonymous one needs a word. */
    int namedAccount(int column) throws FlowFormatException {
        return CommandColumns.ANONYMOUS.equalsIgnoreCase(rows.text(column)) ? FlowRow.ANONYMOUS : account(column);
    }

    /** Whether the row names the flow's participant or its session. It cannot name another. */
    boolean namesOwn(int column) throws FlowFormatException {
        if (!rows.isMissing(column) && !CommandColumns.OWN.equalsIgnoreCase(rows.text(column))) {
            throw rows.unexpected(column, CommandColumns.OWN + ", the flow's own " + HEADERS.get(column));
        }
        return !rows.isMissing(column);
    }

    /** The time in a field, which is a date if its whole number is negative. */
    long instant(int column, long number) throws FlowFormatException {
        long time = number < 0 ? rows.date(column) : number;
        if (time < 0) {
            throw rows.unexpected(
                    column, "a whole number of nanoseconds since the Unix epoch or a date like 2024-06-10 13:30:00.5");
        }
        return time;
    }

    int instrument(int column) throws FlowFormatException {
        int index = symbols.find(rows.buffer(), rows.userTextStart(column), rows.end(column));
        if (index < 0) {
            throw rows.unexpected(column, "a symbol of the instruments file");
        }
        return index;
    }

    /** An account that gets money need not trade. */
    void funded(int account) {
        trading.set(account);
    }

    int tradingAccount(int column) throws FlowFormatException {
        int account = account(column);
        trading.set(account);
        return account;
    }

    List<String> accountsWithoutOrders() {
        return IntStream.range(FlowRow.ANONYMOUS + 1, accounts.count())
                .filter(account -> !trading.get(account))
                .mapToObj(accounts::name)
                .toList();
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
            throw rows.unexpected(column, "an account name of " + NameTable.RULE);
        }
        return accounts.add(bytes, start, end);
    }

    long whole(int column, long least, long greatest) throws FlowFormatException {
        long number = rows.wholeNumber(column);
        if (rows.isEmpty(column)) {
            return FlowRow.ABSENT;
        }
        if (number < least || number > greatest) {
            throw rows.unexpected(column, "a whole number from " + least + " to " + greatest);
        }
        return number;
    }

    <T> T word(int column, Words<T> words) throws FlowFormatException {
        T value = words.find(rows.buffer(), rows.start(column), rows.end(column));
        if (value == null) {
            throw rows.unexpected(column, words.expected());
        }
        return value;
    }

    <T> T word(int column, Words<T> words, T missing) throws FlowFormatException {
        if (rows.isEmpty(column)) {
            return missing;
        }
        T value = words.find(rows.buffer(), rows.start(column), rows.end(column));
        return value == null && rows.isMissing(column) ? missing : value == null ? word(column, words) : value;
    }

    long number(int column, int decimals) throws FlowFormatException {
        return rows.isEmpty(column)
                ? FlowRow.ABSENT
                : number(
                        column, decimals, HEADERS.get(column).endsWith("price") ? FieldKind.PRICE : FieldKind.QUANTITY);
    }

    /** In a flow with assets, a number that is too large rejects only its row, as does one with too many decimals. */
    long number(int column, int decimals, FieldKind kind) throws FlowFormatException {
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
            throw rows.unexpected(
                    column, kind == FieldKind.RATE ? "a fraction like -0.0001" : "a decimal number like " + example);
        }
        if (!DecimalText.isNumber(number) && instruments.hasAssets()) {
            String action = rows.text(FlowColumn.ACTION.ordinal()).toUpperCase(Locale.ROOT);
            refuse(RowRefusal.ofNumber(action, kind, HEADERS.get(column), rows.text(column), decimals, number));
            return FlowRow.TOO_MANY_DECIMALS;
        }
        if (number == DecimalText.TOO_LARGE) {
            throw rows.unexpected(
                    column,
                    "a number that 64 bits can hold: with " + decimals + " decimals up to "
                            + DecimalText.toString(DecimalText.MAX_VALUE, decimals));
        }
        return number;
    }

    void refuse(RowRefusal why) {
        refusal = refusal == null ? why : refusal;
    }

    void beginRow() {
        refusal = null;
    }

    /**
     * The rejection of the row that was just read. The kind of its symbol comes first, since that gave the decimals.
     */
    RowRefusal refusal(FlowRow row) {
        if (refusal == null || row.symbol() < 0) {
            return refusal;
        }
        RowRefusal ofKind = RowRefusal.ofKind(row.actionWord(), instruments.get(row.symbol()));
        return ofKind == null ? refusal : ofKind;
    }

    int flags() throws FlowFormatException {
        byte[] bytes = rows.buffer();
        int end = rows.end(FLAGS);
        int flags = 0;
        int start = rows.start(FLAGS);
        for (int at = start; at <= end; at++) {
            if (at == end || bytes[at] == '+') {
                Integer flag = Words.FLAGS.find(bytes, start, at);
                if (flag == null) {
                    throw rows.unexpected(FLAGS, Words.FLAGS.expected() + ", or several joined by +");
                }
                flags |= flag;
                start = at + 1;
            }
        }
        return flags;
    }
}
