package org.tallystick.flow;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;

/** Reads the rows of operator commands. Such a row fills only the time, the action and the columns of its parameters. */
final class CommandReader {
    /** Reads a symbol, an account, an amount or a time as those of orders are read; the first two as their indexes. */
    @FunctionalInterface
    interface Fields {
        long read(FieldKind kind, int column, int decimals) throws FlowFormatException;
    }

    private final CsvRows rows;
    private final List<String> headers;
    private final Instruments instruments;
    private final Fields fields;

    /** {@code headers} are the columns that the rows know, by their numbers. */
    CommandReader(CsvRows rows, List<String> headers, Instruments instruments, Fields fields) {
        this.rows = rows;
        this.headers = headers;
        this.instruments = instruments;
        this.fields = fields;
    }

    /** Reads the present row, whose action is none of {@link FlowAction#NAMED}. */
    OperatorCommand read(int actionColumn) throws FlowFormatException {
        CommandDefinition definition = CommandColumns.find(rows.text(actionColumn));
        if (definition == null) {
            throw rows.unexpected(
                    actionColumn,
                    Stream.concat(FlowAction.NAMED.stream().map(FlowAction::name), CommandColumns.actions().stream())
                            .distinct()
                            .collect(Collectors.joining(", ", "one of ", "")));
        }
        List<String> taken =
                definition.parameters().stream().map(CommandParameter::flow).toList();
        for (int column = actionColumn + 1; column < headers.size(); column++) {
            if (!taken.contains(headers.get(column)) && !rows.isMissing(column)) {
                throw rows.unexpected(
                        column, "empty: " + definition.flow() + " takes only " + String.join(", ", taken));
            }
        }
        OperatorCommand command = new OperatorCommand(definition);
        for (CommandParameter parameter : definition.parameters()) {
            int column = headers.indexOf(parameter.flow());
            rows.checkSpelling(column);
            if (parameter.isOptional() && rows.isEmpty(column)) {
                continue;
            }
            read(command, parameter, column);
            if (!parameter.isOptional() && command.text(parameter) == null) {
                throw rows.unexpected(column, "filled in for " + definition.flow());
            }
        }
        return command;
    }

    private void read(OperatorCommand command, CommandParameter parameter, int column) throws FlowFormatException {
        switch (parameter.kind()) {
            case INSTRUMENT, ACCOUNT -> command.set(parameter, fields.read(parameter.kind(), column, 0) + 1);
            case PARTICIPANT -> {
                if (!rows.isEmpty(column) && !CommandColumns.OWN_PARTICIPANT.equals(rows.text(column))) {
                    throw rows.unexpected(column, CommandColumns.OWN_PARTICIPANT + ", the flow's own participant");
                }
                command.set(parameter, 1);
            }
            case PRICE, QUANTITY -> {
                int decimals = CommandColumns.decimals(command, parameter, instruments);
                if (decimals < 0) {
                    throw rows.unexpected(column, "empty where the row has no symbol");
                }
                command.set(parameter, fields.read(parameter.kind(), column, decimals));
            }
            case TIME -> command.set(parameter, fields.read(FieldKind.TIME, column, 0));
            default -> readPlain(command, parameter, column);
        }
    }

    private void readPlain(OperatorCommand command, CommandParameter parameter, int column) throws FlowFormatException {
        String text = rows.userText(column);
        try {
            command.set(
                    parameter,
                    parameter.kind() == FieldKind.TEXT ? text : text.strip().replace(' ', '_'));
        } catch (IllegalArgumentException e) {
            FlowFormatException fault = rows.unexpected(column, parameter.expected());
            fault.addSuppressed(e);
            throw fault;
        }
    }
}
