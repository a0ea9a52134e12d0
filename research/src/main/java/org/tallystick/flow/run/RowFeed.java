package org.tallystick.flow.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.Participant;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowRules;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.SettlementColumns;

/** Sends what a flow says through one session, counts its rows, and notes which row each message is made from. */
final class RowFeed extends DefiningSender<IOException> {
    /** Sends a message again and again until the exchange takes it. */
    @FunctionalInterface
    interface Outlet {
        long send(LongSupplier message) throws IOException;
    }

    /** Sends a closure or a rename, and waits to learn whether it was applied. */
    @FunctionalInterface
    interface Confirmer {
        boolean applies(LongSupplier change) throws IOException;
    }

    private final RowLedger ledger;
    private final ImpliedRows implied;
    private final int rulesVersion;
    private final Outlet outlet;
    private final Confirmer confirmer;
    private final long[] rowsByAction = new long[FlowAction.values().length];
    private final Map<RejectReason, Long> refused = new EnumMap<>(RejectReason.class);
    private final List<String> accounts = new ArrayList<>();

    /** In the order of their ids. A name that was reused appears again. */
    private final List<String> definedAccounts = new ArrayList<>();

    private int definedParticipants;
    private Instruments instruments;
    private Consumer<String> warnings;
    private long rows;

    RowFeed(
            ExchangeCommands session,
            FlowNumbers numbers,
            RowLedger ledger,
            ImpliedRows implied,
            int rulesVersion,
            Outlet outlet,
            Confirmer confirmer) {
        super(session, numbers);
        this.ledger = ledger;
        this.implied = implied;
        this.rulesVersion = rulesVersion;
        implied.under(rulesVersion);
        if (rulesVersion < FlowRules.PROTECTED) {
            implied.keepReserve();
        }
        this.outlet = outlet;
        this.confirmer = confirmer;
    }

    void define(Instruments instruments, Consumer<String> warnings) throws IOException {
        this.instruments = instruments;
        this.warnings = warnings;
        FlowRules.check(instruments, rulesVersion);
        FlowRules.warnOfFixedMarks(instruments, rulesVersion, warnings);
        for (int i = 0; i < instruments.count(); i++) {
            if (numbers.isNew(i)) {
                InstrumentSpec spec = instruments.get(i);
                int id = numbers.instrumentId(i);
                sendDefinition("instrument", spec.symbol(), () -> define(spec, id));
                if (spec.hasPriceAge()) {
                    sendDefinition("the price age of", spec.symbol(), () -> definePriceAge(spec, id));
                }
                for (OperatorCommand terms : SettlementColumns.commands(instruments.settlementTerms(i), id)) {
                    sendDefinition("the settlement terms of", spec.symbol(), () -> session.command(terms));
                }
            }
        }
    }

    void defineAccounts(List<String> names) throws IOException {
        accounts.addAll(names);
        defineAccounts(accounts.size());
    }

    @Override
    protected int newAccount(int index) throws IOException {
        String name = accounts.get(index);
        definedAccounts.add(name);
        sendDefinition("account", name, () -> defineAccount(definedAccounts.size(), name));
        return numbers.accountsBefore() + definedAccounts.size();
    }

    @Override
    protected int newParticipant(String name) throws IOException {
        definedParticipants++;
        int id = numbers.participantId() + definedParticipants;
        sendDefinition("participant", name, () -> session.defineParticipant(id, name, Participant.TRADER));
        return id;
    }

    private void sendDefinition(String kind, String name, LongSupplier message) throws IOException {
        ledger.sent(session.nextClientSeq(), RowLedger.NONE);
        ledger.note(session.nextClientSeq(), AskedRow.definition(kind, name));
        outlet.send(message);
    }

    /** The name of an account of the flow by its number in the exchange; null for that of another flow. */
    String accountName(int id) {
        int index = id - numbers.accountsBefore() - 1;
        return index >= 0 && index < definedAccounts.size() ? definedAccounts.get(index) : null;
    }

    /** Lets the following messages have no row and no time, until {@link #endLists}. */
    Listing beginLists() {
        ledger.sent(session.nextClientSeq(), RowLedger.NONE);
        session.transactTimeNs(ExchangeCommands.ABSENT);
        return session.listing();
    }

    void endLists() {
        session.transactTimeNs(0);
    }

    /** Counts a row, and says whether to send it. The rows of a message that cannot be sent count as refused. */
    boolean count(FlowRow row) throws IOException {
        rows++;
        rowsByAction[row.action.ordinal()]++;
        boolean isSent = isSent(row, rulesVersion);
        if (!isSent && row.endsMessage()) {
            for (FlowRow each = row; each != null; each = each.linked) {
                RejectReason reason = whyNotSent(each);
                refused.merge(reason == RejectReason.NONE ? RejectReason.LINKED_ORDER_REJECTED : reason, 1L, Long::sum);
            }
            noteUnsent(row);
        }
        return isSent;
    }

    private void noteUnsent(FlowRow last) throws IOException {
        FlowRow faulty = last.message().stream()
                .filter(each -> whyNotSent(each) != RejectReason.NONE)
                .findFirst()
                .orElseThrow();
        ledger.note(session.nextClientSeq(), AskedRow.unsent(faulty, instruments));
        if (instruments.hasAssets()) {
            // Each row may bring a timed mark, also one that no message can carry.
            send(waitInstead(last, instruments));
        }
    }

    /** Sends what has to come ahead of a row. */
    void prepare(FlowRow row) throws IOException {
        List<FlowRow> ahead = implied.before(row);
        for (int i = 0; i < ahead.size(); i++) {
            send(ahead.get(i));
        }
        if (row.command != null && isSent(row)) {
            FlowRules.check(row, rulesVersion);
            FlowRules.warnOfFixedMark(row, instruments, rulesVersion, warnings);
        }
        defineFor(row);
    }

    void send(FlowRow row) throws IOException {
        FlowRules.check(row, rulesVersion);
        ledger.sent(session.nextClientSeq(), row.number);
        ledger.note(session.nextClientSeq(), AskedRow.of(row, instruments, accounts));
        if (row.detail != null && row.action != FlowAction.WAIT) {
            noteTogether(row.message());
        }
        if (isClosure(row)) {
            if (confirmer.applies(() -> trySend(row))) {
                onClosed(row);
            }
        } else if (row.takesOverSymbol()) {
            row.onTakeover(confirmer.applies(() -> trySend(row)));
        } else if (trySend(row) < 0) {
            outlet.send(() -> trySend(row));
        }
    }

    /** A quote counts as rejected if it is sent without a side that the wire cannot carry. */
    private void noteTogether(List<FlowRow> message) {
        int rejectedRows = 0;
        for (int i = 0; i < message.size(); i++) {
            RejectReason reason = whyNotSent(message.get(i));
            if (reason != RejectReason.NONE) {
                rejectedRows |= 1 << i;
                refused.merge(reason, 1L, Long::sum);
                ledger.note(session.nextClientSeq(), AskedRow.unsent(message.get(i), instruments));
            }
        }
        ledger.sentTogether(
                new RowLedger.Together(session.nextClientSeq(), message.size(), message.get(0).clOrdId, rejectedRows));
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
