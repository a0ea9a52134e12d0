package org.tallystick.flow.run;

import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;

/** Sends what a flow says through one session, counts its rows, and notes which row each message is made from. */
final class RowFeed extends RowSender {
    /** Sends a message again and again until the exchange takes it. */
    @FunctionalInterface
    interface Outlet {
        long send(LongSupplier message) throws IOException;
    }

    private final RowLedger ledger;
    private final Outlet outlet;
    private final long[] rowsByAction = new long[FlowAction.values().length];
    private final Map<RejectReason, Long> refused = new EnumMap<>(RejectReason.class);
    private long rows;
    private int accounts;

    RowFeed(ExchangeCommands session, FlowNumbers numbers, RowLedger ledger, Outlet outlet) {
        super(session, numbers);
        this.ledger = ledger;
        this.outlet = outlet;
    }

    void define(Instruments instruments) throws IOException {
        for (int i = 0; i < instruments.count(); i++) {
            if (numbers.isNew(i)) {
                int index = i;
                ledger.sent(session.nextClientSeq(), RowLedger.NONE);
                outlet.send(() -> define(instruments, index));
            }
        }
    }

    void defineAccounts(List<String> names) throws IOException {
        for (String name : names) {
            int id = ++accounts;
            ledger.sent(session.nextClientSeq(), RowLedger.NONE);
            outlet.send(() -> defineAccount(id, name));
        }
    }

    /** Counts a row, and says whether to send it. The rows of a message that cannot be sent count as refused. */
    boolean count(FlowRow row) {
        rows++;
        rowsByAction[row.action.ordinal()]++;
        boolean isSent = isSent(row);
        if (!isSent && row.endsMessage()) {
            for (FlowRow each = row; each != null; each = each.linked) {
                RejectReason reason = whyNotSent(each);
                refused.merge(reason == RejectReason.NONE ? RejectReason.LINKED_ORDER_REJECTED : reason, 1L, Long::sum);
            }
        }
        return isSent;
    }

    void send(FlowRow row) throws IOException {
        ledger.sent(session.nextClientSeq(), row.number);
        if (trySend(row) < 0) {
            outlet.send(() -> trySend(row));
        }
    }

    long rows() {
        return rows;
    }

    Map<FlowAction, Long> rowsByAction() {
        Map<FlowAction, Long> byAction = new EnumMap<>(FlowAction.class);
        for (FlowAction action : FlowAction.values()) {
            if (FlowAction.NAMED.contains(action) || rowsByAction[action.ordinal()] > 0) {
                byAction.put(action, rowsByAction[action.ordinal()]);
            }
        }
        return byAction;
    }

    /** Rows that were refused here, since they have more decimals than their instrument. */
    Map<RejectReason, Long> refused() {
        return refused;
    }
}
