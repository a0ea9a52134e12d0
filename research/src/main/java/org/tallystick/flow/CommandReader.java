package org.tallystick.flow;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;

/** Reads the rows of operator commands. Such a row fills only the time, the action and the columns of its parameters. */
final class CommandReader {
    /** Those that the last row has named, except the flow's own. */
    final List<String> participants = new ArrayList<>();

    private final CsvRows rows;
    private final FieldReader fields;

    CommandReader(FieldReader fields) {
        this.rows = fields.rows;
        this.fields = fields;
    }

    /** Reads the present row, whose action is none of {@link Words#ACTIONS}. */
    OperatorCommand read(int actionColumn) throws FlowFormatException {
        CommandDefinition definition = CommandColumns.find(rows.text(actionColumn));
        if (definition == null) {
            Set<String> actions = new LinkedHashSet<>();
            Words.ACTIONS.forEach((word, action) -> actions.add(word));
            actions.addAll(CommandColumns.actions());
            throw rows.unexpected(actionColumn, "one of " + String.join(", ", actions));
        }
        fields.takeOnly(
                definition.flow(),
                definition.parameters().stream().map(CommandParameter::flow).toList());
        participants.clear();
        OperatorCommand command = new OperatorCommand(definition);
        for (CommandParameter parameter : definition.parameters()) {
            int column = FieldReader.HEADERS.indexOf(parameter.flow());
            if (parameter.isOptional() && !isStated(parameter, column)) {
                continue;
            }
            read(command, parameter, column);
            if (!parameter.isOptional() && command.text(parameter) == null) {
                throw rows.unexpected(column, "filled in for " + definition.flow());
            }
        }
        return command;
    }

    private boolean isStated(CommandParameter parameter, int column) throws FlowFormatException {
        return switch (parameter.kind()) {
            case INSTRUMENT -> fields.hasSymbol(column);
            case ACCOUNT -> fields.hasAccount(column);
            // NONE and the like mean no value, unless they are a value of the parameter.
            default ->
                !rows.isMissing(column)
                        || parameter.words().contains(rows.text(column).toUpperCase(Locale.ROOT));
        };
    }

    private void read(OperatorCommand command, CommandParameter parameter, int column) throws FlowFormatException {
        switch (parameter.kind()) {
            case INSTRUMENT -> command.set(parameter, fields.instrument(column) + 1L);
            case ACCOUNT -> {
                int account = fields.namedAccount(column);
                command.set(parameter, account + 1L);
                if (command.definition().first(FieldKind.AMOUNT) != null) {
                    fields.funded(account);
                }
            }
            case PARTICIPANT, SESSION ->
                command.set(parameter, owner(command.definition().flow(), column));
            case PRICE, QUANTITY, AMOUNT, RATE -> {
                int decimals = CommandColumns.decimals(command, parameter, fields.instruments);
                if (decimals < 0) {
                    throw rows.unexpected(column, "empty where the row has no symbol");
                }
                command.set(parameter, amount(parameter, column, decimals));
            }
            case TIME -> command.set(parameter, fields.stepTime(column));
            default -> readPlain(command, parameter, column);
        }
    }

    private int owner(String action, int column) throws FlowFormatException {
        String name = rows.userText(column);
        if (!CommandColumns.isChange(action) || rows.isMissing(column) || CommandColumns.OWN.equalsIgnoreCase(name)) {
            fields.namesOwn(column);
            return 1;
        }
        if (!name.matches("[!-~]{1," + NameTable.MAX_LENGTH + "}")) {
            throw rows.unexpected(
                    column,
                    "a participant's name of 1 to " + NameTable.MAX_LENGTH
                            + " printable ASCII characters without spaces");
        }
        participants.add(name);
        return participants.size() + 1;
    }

    /** A row without its price is rejected, as for an order. */
    private long amount(CommandParameter parameter, int column, int decimals) throws FlowFormatException {
        long number = fields.number(column, decimals, parameter.kind());
        if (number == FlowRow.ABSENT && parameter.kind() == FieldKind.PRICE && fields.instruments.hasAssets()) {
            fields.refuse(new RowRefusal(RejectReason.PRICE_MISSING, "price is empty"));
            return FlowRow.TOO_MANY_DECIMALS;
        }
        return number;
    }

    private void readPlain(OperatorCommand command, CommandParameter parameter, int column) throws FlowFormatException {
        try {
            switch (parameter.kind()) {
                case TEXT -> command.set(parameter, rows.userText(column));
                case ENUM, SET ->
                    command.set(parameter, rows.text(column).strip().replace(' ', '_'));
                default -> command.set(parameter, number(parameter, column));
            }
        } catch (IllegalArgumentException e) {
            if (FlowRules.neededBy(command) >= FlowRules.SOLVENT
                    && (parameter.kind() == FieldKind.DECIMAL
                            || CommandColumns.isMmp(command.definition().flow()))
                    && rows.percentage(column, FieldKind.DECIMALS) != DecimalText.NOT_A_NUMBER) {
                fields.refuse(new RowRefusal(
                        RejectReason.BAD_VALUE,
                        RowRefusal.field(parameter.flow(), rows.text(column)) + " is not " + parameter.expected()));
                return;
            }
            FlowFormatException fault = rows.unexpected(column, parameter.expected());
            fault.addSuppressed(e);
            throw fault;
        }
    }

    /** Numbers are read as all others of the file, with its decimal mark. */
    private long number(CommandParameter parameter, int column) {
        if (parameter.wire().typeName().endsWith("Ppm")) {
            return rows.decimal(column, 0);
        }
        long number;
        if (parameter.kind() != FieldKind.DECIMAL) {
            number = rows.wholeNumber(column);
        } else if (parameter.wire().typeName().endsWith("Percent")) {
            number = rows.percentage(column, FieldKind.DECIMALS);
        } else {
            number = rows.decimal(column, FieldKind.DECIMALS);
        }
        if (number < 0) {
            throw new IllegalArgumentException("not a number of 0 or more");
        }
        return number;
    }
}
