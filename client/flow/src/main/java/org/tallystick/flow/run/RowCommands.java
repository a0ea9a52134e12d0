package org.tallystick.flow.run;

import java.util.function.IntUnaryOperator;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.CommandColumns;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;

/** Turns a row into an operator command that has the exchange's numbers and times. */
final class RowCommands {
    private RowCommands() {}

    /** {@code accountIds} gives the number of an account by its index in the flow. */
    static OperatorCommand of(FlowRow row, FlowNumbers numbers, IntUnaryOperator accountIds) {
        OperatorCommand command = row.command == null ? ofFields(row) : row.command.copy();
        long shiftNs = numbers.timeShiftNs();
        for (CommandParameter parameter : command.definition().parameters()) {
            long value = command.number(parameter);
            if (value != OperatorCommand.ABSENT) {
                command.set(
                        parameter,
                        switch (parameter.kind()) {
                            case INSTRUMENT -> numbers.instrumentId((int) value - 1);
                            case ACCOUNT -> accountIds.applyAsInt((int) value - 1);
                            case PARTICIPANT -> numbers.participantId();
                            case TIME -> Math.min(value, Long.MAX_VALUE - shiftNs) + shiftNs;
                            default -> value;
                        });
            }
        }
        return command;
    }

    /** Importers and generators state phases and uncrosses in the row's own fields. */
    private static OperatorCommand ofFields(FlowRow row) {
        OperatorCommand command =
                new OperatorCommand(CommandColumns.find(row.action.name())).set("instrumentId", row.instrument + 1L);
        return row.action == FlowAction.PHASE
                ? command.set("phase", row.phase.value())
                : command.set("price", row.price);
    }

    static RejectReason whyNotSent(OperatorCommand command) {
        CommandParameter tooFine = CommandColumns.tooFine(command);
        if (tooFine == null) {
            return RejectReason.NONE;
        }
        return tooFine.kind() == FieldKind.PRICE ? RejectReason.PRICE_OFF_TICK : RejectReason.QUANTITY_OFF_LOT;
    }
}
