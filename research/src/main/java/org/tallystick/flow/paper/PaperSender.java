package org.tallystick.flow.paper;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.ToIntFunction;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.Participant;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowRules;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.SettlementColumns;
import org.tallystick.flow.run.DefiningSender;
import org.tallystick.flow.run.MarketClient;

/** A player's sender. It defines the paper market's instruments, participants and accounts, and gives them their money. */
final class PaperSender extends DefiningSender<IOException> {
    private static final int OPERATOR_ID = 1;

    private final MarketClient client;
    private final ExchangeSession session;
    private final PaperFlow flow;
    private final LongUnaryOperator exchangeTimes;

    /** By the id of their participant. */
    private final Map<Integer, Integer> paperAccounts = new HashMap<>();

    private int lastAccount;
    private int lastParticipant = OPERATOR_ID;

    PaperSender(MarketClient client, ExchangeSession session, PaperFlow flow, LongUnaryOperator exchangeTimes) {
        super(session);
        this.client = client;
        this.session = session;
        this.flow = flow;
        this.exchangeTimes = exchangeTimes;
    }

    void defineMarket() throws IOException {
        if (flow.clearing != null) {
            book("money of the paper market", flow.clearing.opening(OPERATOR_ID));
        }
        for (int i = 0; i < flow.instruments.count(); i++) {
            int id = i + 1;
            InstrumentSpec spec = flow.clearing == null ? flow.instruments.get(i) : flow.clearing.instrument(i);
            require("instrument " + spec.symbol(), ask(() -> define(spec, id)));
            if (spec.hasPriceAge()) {
                require("price age of " + spec.symbol(), ask(() -> definePriceAge(spec, id)));
            }
            book(
                    "settlement terms of " + spec.symbol(),
                    SettlementColumns.commands(flow.instruments.settlementTerms(i), id));
            if (flow.clearing != null && flow.rulesVersion >= FlowRules.SOLVENT) {
                book("budget of " + spec.symbol(), flow.clearing.budget(i));
            }
        }
    }

    private void book(String what, List<OperatorCommand> commands) throws IOException {
        for (OperatorCommand command : commands) {
            require(what, ask(() -> session.command(command)));
        }
    }

    int paperAccount(String name, IntConsumer onNewParticipant) throws IOException {
        int participantId = participant(name);
        if (!paperAccounts.containsKey(participantId)) {
            paperAccounts.put(participantId, openAccount(participantId, name));
            onNewParticipant.accept(participantId);
            if (flow.clearing != null) {
                book("cash of " + name, flow.clearing.paperAccount(lastAccount));
            }
        }
        return paperAccounts.get(participantId);
    }

    private int openAccount(int participantId, String name) throws IOException {
        lastAccount = defineNext(
                "account " + name,
                lastAccount,
                ListedDirectoryDecoder::nextAccountId,
                id -> session.defineAccount(id, participantId, name));
        return lastAccount;
    }

    /** Defines something under the next free number; an operator may have taken some meanwhile. */
    private int defineNext(
            String what, int lastId, ToIntFunction<ListedDirectoryDecoder> nextId, IntToLongFunction definition)
            throws IOException {
        int candidate = lastId + 1;
        while (true) {
            int id = candidate;
            RejectReason reason = ask(() -> definition.applyAsLong(id));
            if (reason == RejectReason.DUPLICATE_ID || reason == RejectReason.ID_RETIRED) {
                candidate = flow.rulesVersion < FlowRules.SOLVENT
                        ? id + 1
                        : nextId.applyAsInt(
                                client.list(session.listing().begin(ListKind.DIRECTORY), ListedDirectoryDecoder::new)
                                        .get(0));
            }
            if (candidate == id) {
                require(what, reason);
                return id;
            }
        }
    }

    /** Sends a row, and waits for its result. */
    RejectReason ask(FlowRow row) throws IOException {
        return ask(() -> sendTimed(row));
    }

    private RejectReason ask(LongSupplier request) throws IOException {
        return client.request(request).reason();
    }

    static void require(String what, RejectReason reason) throws IOException {
        if (reason != RejectReason.NONE) {
            throw new IOException("the exchange rejected the " + what + ": " + reason);
        }
    }

    int anonymousAccountId() {
        return accountId(FlowRow.ANONYMOUS);
    }

    @Override
    protected int newAccount(int index) throws IOException {
        int id = openAccount(OPERATOR_ID, flow.accounts.name(index));
        if (flow.clearing != null) {
            book("money of a recorded account", flow.clearing.recordedAccount(index, id));
        }
        return id;
    }

    @Override
    protected int newParticipant(String name) throws IOException {
        lastParticipant = defineNext(
                "participant " + name,
                lastParticipant,
                ListedDirectoryDecoder::nextParticipantId,
                id -> session.defineParticipant(id, name, Participant.TRADER));
        return lastParticipant;
    }

    @Override
    protected long exchangeTime(long timeNs) {
        return timeNs == FlowRow.ABSENT ? timeNs : exchangeTimes.applyAsLong(timeNs);
    }
}
