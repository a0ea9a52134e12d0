package org.tallystick.flow.run;

import java.util.List;
import org.tallystick.client.order.MassCancelBuilder;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.CommandColumns;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.RowDetail;

/** Sends the rows that are no single orders, with the exchange's numbers and times. */
final class RowCommands {
    private RowCommands() {}

    static long command(FlowRow row, RowSender to) {
        FlowNumbers numbers = to.numbers;
        OperatorCommand command = row.command == null ? ofFields(row) : row.command.copy();

        for (CommandParameter parameter : command.definition().parameters()) {
            long value = command.number(parameter);
            if (value != OperatorCommand.ABSENT) {
                command.set(
                        parameter,
                        switch (parameter.kind()) {
                            case INSTRUMENT -> numbers.instrumentId((int) value - 1);
                            case ACCOUNT -> to.accountId((int) value - 1);
                            case PARTICIPANT ->
                                row.participant(parameter) == null
                                        ? numbers.participantId()
                                        : to.participantId(row.participant(parameter));
                            case SESSION -> to.sessionId();
                            case TIME -> to.exchangeTime(value);
                            default ->
                                "tradeId".equals(parameter.wire().name())
                                        ? Math.min(value, Long.MAX_VALUE - numbers.tradesBefore())
                                                + numbers.tradesBefore()
                                        : value;
                        });
            }
        }
        return to.session.command(command);
    }

    static long quote(FlowRow last, RowSender to) {
        List<FlowRow> rows = last.message();
        FlowRow first = rows.get(0);
        QuoteBuilder message = to.session
                .quote(to.numbers.instrumentId(first.instrument))
                .account(to.accountId(first.account))
                .id(first.clOrdId);
        if ((first.flags & FlowRow.POST_ONLY) != 0) {
            message.postOnly();
        }
        if ((first.flags & FlowRow.SHORT) != 0) {
            message.shortSale();
        }
        if ((first.flags & FlowRow.MMP) != 0) {
            message.mmp();
        }
        if ((first.flags & FlowRow.KEEP_ON_DISCONNECT) != 0) {
            message.keepOnDisconnect();
        }
        for (FlowRow row : rows) {
            if (row.linked != null) {
                message.and(to.numbers.instrumentId(row.instrument));
            }
            RowDetail.Quote quote = (RowDetail.Quote) row.detail;
            if (fitsWire(quote.bidQty(), quote.bidPrice())) {
                message.bid(quote.bidQty(), quote.bidPrice());
            }
            if (fitsWire(quote.askQty(), quote.askPrice())) {
                message.ask(quote.askQty(), quote.askPrice());
            }
        }
        return message.send();
    }

    private static boolean fitsWire(long quantity, long price) {
        return quantity != FlowRow.TOO_MANY_DECIMALS && price != FlowRow.TOO_MANY_DECIMALS;
    }

    static long cancelAll(FlowRow row, RowSender to) {
        RowDetail.Conditions conditions = (RowDetail.Conditions) row.detail;
        MassCancelBuilder request =
                to.session.cancelWhere().id(Math.max(1, row.number)).side(row.side);
        if (conditions.hasAccount()) {
            request.account(to.accountId(row.account));
        }
        if (conditions.hasInstrument()) {
            request.instrument(to.numbers.instrumentId(row.instrument));
        }
        if (conditions.hasSession()) {
            request.session(to.sessionId());
        }
        if (conditions.ofAllParticipants()) {
            request.allParticipants();
        }
        if (!conditions.clOrdIds().isEmpty()) {
            request.clOrdIds(
                    conditions.clOrdIds().stream().mapToLong(Long::longValue).toArray());
        }
        return request.send();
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
        return switch (tooFine.kind()) {
            case PRICE -> RejectReason.PRICE_OFF_TICK;
            case QUANTITY -> RejectReason.QUANTITY_OFF_LOT;
            default -> RejectReason.BAD_VALUE;
        };
    }
}
