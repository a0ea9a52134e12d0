package org.tallystick.flow.run;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.events.CommandRejectedDecoder;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.CommandColumns;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowRules;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.RowDetail;
import org.tallystick.flow.RowRefusal;
import org.tallystick.flow.SettlementColumns;
import org.tallystick.flow.TermsColumns;

/**
 * What the rejection of a row needs to say, but its event lacks.
 *
 * @param symbol null if the row has none
 * @param column of its price, amount or rate; null if it has none
 * @param decimals of that number
 * @param refusal null unless the row was rejected before it was sent
 * @param terms of a {@code TERMS} row, else null
 * @param change the fields of a row that changes an instrument, a customer, a protection or a capacity limit, else null
 */
record AskedRow(
        long row,
        String action,
        InstrumentSpec symbol,
        String column,
        long number,
        int decimals,
        RowRefusal refusal,
        MarginTerms terms,
        String change) {
    private static final String DEFINITION = "definition of ";
    private static final String HELD = ". If it is right, send CONFIRM_PRICE";
    private static final String LOCKED =
            "the account's collateral is locked while the price of one of its positions is in doubt";
    private static final Set<FlowAction> TOLD_BY_EVENTS = EnumSet.of(
            FlowAction.NEW,
            FlowAction.CANCEL,
            FlowAction.REPLACE,
            FlowAction.REDUCE,
            FlowAction.QUOTE,
            FlowAction.WAIT);

    private AskedRow(
            long row,
            String action,
            InstrumentSpec symbol,
            String column,
            long number,
            int decimals,
            RowRefusal refusal) {
        this(row, action, symbol, column, number, decimals, refusal, null, null);
    }

    /** Of a row that is sent; null if its events say enough. */
    static AskedRow of(FlowRow row, Instruments instruments, List<String> accounts) {
        if (TOLD_BY_EVENTS.contains(row.action)) {
            return null;
        }
        InstrumentSpec symbol = row.symbol() < 0 ? null : instruments.get(row.symbol());
        if (row.detail instanceof RowDetail.Terms stated) {
            return new AskedRow(
                    row.number,
                    row.actionWord(),
                    symbol,
                    null,
                    0,
                    instruments.amountDecimals(row.instrument),
                    null,
                    stated.terms(),
                    null);
        }
        if (CommandColumns.isChange(row.actionWord())
                || CommandColumns.isMmp(row.actionWord())
                || SettlementColumns.ACTIONS.contains(row.actionWord())) {
            return new AskedRow(
                    row.number, row.actionWord(), symbol, null, 0, 0, null, null, fieldsOf(row, instruments, accounts));
        }
        List<CommandParameter> parameters =
                row.command == null ? List.of() : row.command.definition().parameters();
        for (CommandParameter each : parameters) {
            if ((each.isAmount() || each.kind() == FieldKind.RATE)
                    && row.command.number(each) != OperatorCommand.ABSENT) {
                return new AskedRow(
                        row.number,
                        row.actionWord(),
                        symbol,
                        each.flow(),
                        row.command.number(each),
                        CommandColumns.decimals(row.command, each, instruments),
                        null);
            }
        }
        return new AskedRow(row.number, row.actionWord(), symbol, null, 0, 0, null);
    }

    private static String fieldsOf(FlowRow row, Instruments instruments, List<String> accounts) {
        StringBuilder text = new StringBuilder();
        for (CommandParameter each : row.command.definition().parameters()) {
            if (each.kind() != FieldKind.INSTRUMENT && row.command.text(each) != null) {
                String name = each.kind() == FieldKind.ACCOUNT
                        ? accounts.get(row.indexOf(FieldKind.ACCOUNT))
                        : row.participant(each);
                text.append(' ')
                        .append(each.flow())
                        .append('=')
                        .append(name == null ? CommandColumns.text(row.command, each, instruments, null) : name);
            }
        }
        return text.toString();
    }

    boolean isChange() {
        return change != null;
    }

    /** The ids of accounts mean nothing to the author of a flow, so only a capacity limit shows its value. */
    private String textOfChange(CommandRejectedDecoder event) {
        if (event.reason() == RejectReason.PRICE_OFF_TICK || event.reason() == RejectReason.PRICE_NOT_POSITIVE) {
            return subject() + change + ": The final price must be a positive multiple of the tick.";
        }
        if ("DELIST".equals(action) && event.reason() == RejectReason.PRICE_JUMP) {
            return subject() + change + ": the price"
                    + beyond(DecimalText.toString(event.badFieldBound(), symbol.priceDecimals())) + HELD
                    + ", then DELIST without a price";
        }
        if (SettlementColumns.ACTIONS.contains(action) && event.reason() == RejectReason.UNSUPPORTED) {
            return subject() + ": " + RowRefusal.ofKind(action, symbol).detail();
        }
        if (SettlementColumns.ACTIONS.contains(action) && event.badFieldBound() != FlowRow.ABSENT) {
            return subject() + change + ": "
                    + CommandColumns.find(action).parameter(event.badField()).flow()
                    + " is out of range; the nearest that would pass is " + event.badFieldBound();
        }
        Map<String, String> facts = new HashMap<>(Map.of("field", event.badField()));
        if (CommandColumns.isMmp(action) && !event.badField().isEmpty()) {
            facts.put(
                    "field",
                    CommandColumns.find(action).parameter(event.badField()).flow());
        }
        if ("CAPACITY".equals(action) && event.badFieldBound() != FlowRow.ABSENT) {
            facts.put("event.badFieldBound", Long.toString(event.badFieldBound()));
        }
        return subject() + change + ": "
                + Reasons.of(
                                CommandColumns.find(action).message().name(),
                                event.reason().name())
                        .text(facts::get);
    }

    private static String beyond(String bound) {
        return " is beyond " + bound + ", the furthest that would pass";
    }

    /** Of a definition, whose rejection may not even state its number; {@code kind} is instrument or account. */
    static AskedRow definition(String kind, String name) {
        return new AskedRow(RowLedger.NONE, DEFINITION + kind + " \"" + name + '"', null, null, 0, 0, null);
    }

    boolean isDefinition() {
        return action.startsWith(DEFINITION);
    }

    /** Of the row for whose number a message is not sent. */
    static AskedRow unsent(FlowRow row, Instruments instruments) {
        InstrumentSpec symbol = row.symbol() < 0 ? null : instruments.get(row.symbol());
        if (row.refusal != null) {
            return new AskedRow(row.number, row.actionWord(), symbol, null, 0, 0, row.refusal);
        }
        RowRefusal why = new RowRefusal(RowSender.whyNotSent(row), "a number has more decimals than its instrument");
        FlowColumn column = tooFine(row);
        return new AskedRow(row.number, row.actionWord(), symbol, column == null ? null : column.header(), 0, 0, why);
    }

    /** The first column of an order with too many decimals; null if it is another one. */
    private static FlowColumn tooFine(FlowRow row) {
        long[] numbers = {row.price, row.qty, row.stopPrice, row.displayQty};
        FlowColumn[] columns = {FlowColumn.PRICE, FlowColumn.QTY, FlowColumn.STOP_PRICE, FlowColumn.DISPLAY_QTY};
        for (int i = 0; i < numbers.length; i++) {
            if (numbers[i] == FlowRow.TOO_MANY_DECIMALS) {
                return columns[i];
            }
        }
        return row.termWithTooManyDecimals();
    }

    /** Says why a row was not sent. */
    String text() {
        return subject() + ": " + refusal.detail();
    }

    /** Says why the exchange has rejected the row. */
    String text(CommandRejectedDecoder event) {
        if (isChange()) {
            return textOfChange(event);
        }
        RowRefusal ofKind = symbol == null ? null : RowRefusal.ofKind(action, symbol);
        if (ofKind != null && event.reason() == RejectReason.UNSUPPORTED) {
            return subject() + ": " + ofKind.detail();
        }
        if ("INDEX".equals(action) && event.reason() == RejectReason.UNSUPPORTED) {
            return subject() + ": the index of a FUTURE needs version " + FlowRules.SOLVENT + " of the rules";
        }
        if ("LIMIT".equals(action) && "instrumentId".equals(event.badField())) {
            return subject()
                    + (symbol == null
                            ? ": this limit needs a symbol"
                            : ": this limit is not for the kind " + symbol.kindWord());
        }
        if (terms != null) {
            return textOfTerms(event);
        }
        if (event.reason() == RejectReason.LOSS_UNPAID) {
            return subject() + ": one of the trade's accounts has since left a loss unpaid";
        }
        if (event.reason() == RejectReason.STALE_PRICE && event.badFieldBound() <= 0) {
            return subject() + ": " + LOCKED;
        }
        if (column == null) {
            return subject();
        }
        String field = subject() + ": " + column + " " + DecimalText.toString(number, decimals);
        if ("BUDGET".equals(action) && event.reason() == RejectReason.BAD_VALUE) {
            return field + " is negative";
        }
        if (event.badFieldBound() != FlowRow.ABSENT) {
            String bound = DecimalText.toString(event.badFieldBound(), decimals);
            return field
                    + switch (event.reason()) {
                        case PRICE_OFF_TICK -> " is off the tick " + bound;
                        case PRICE_JUMP -> beyond(bound) + remedyForJump();
                        case STALE_PRICE ->
                            " is above " + bound
                                    + ", the most that would pass while the price of a position is in doubt";
                        default -> " is above " + bound + ", the most that would pass";
                    };
        }
        boolean isOfSign =
                event.reason() == RejectReason.BAD_VALUE || event.reason() == RejectReason.PRICE_NOT_POSITIVE;
        return isOfSign && number <= 0 ? field + " is not positive" : field;
    }

    private String remedyForJump() {
        return switch (action) {
            case "FINAL" -> HELD;
            case "FUNDING" -> ". A rate is a fraction: 0.01 is 1%";
            default -> "";
        };
    }

    private String textOfTerms(CommandRejectedDecoder event) {
        StringJoiner stated = new StringJoiner(", ", subject() + ": ", "");
        TermsColumns.fields(terms, decimals).forEach((header, text) -> stated.add(header + " " + text));
        long bound = event.badFieldBound();
        return stated
                + switch (event.badField()) {
                    case "fromValue" ->
                        ": the tier after that from " + DecimalText.toShortString(bound, decimals)
                                + " must begin above it";
                    case "initialPpm" -> ": an initial rate must be 1 to " + bound;
                    case "maintenancePpm" ->
                        ": a maintenance rate must be above 0 and below its initial rate " + (bound + 1);
                    case "houseRangePpm" -> ": the liquidation (house) range must be 0 to " + bound;
                    default -> "";
                };
    }

    private String subject() {
        return symbol == null ? action : action + " " + symbol.symbol();
    }
}
