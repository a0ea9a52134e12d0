package org.tallystick.flow.run;

import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.FrameReader;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.engine.session.Participant;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.NameTable;
import org.tallystick.flow.SettlementColumns;

/** An engine that takes a flow row by row in the caller's thread, and the market as its events tell it. */
public final class FlowMarket {
    private final MarketReplica replica = new MarketReplica(true);
    private final Instruments instruments;
    private final NameTable accounts;
    private final int rulesVersion;
    private final Sender sender;
    final EngineSession session;

    /** Defines the instruments, with ids from 1; accounts follow as the table grows. The listener gets each event. */
    public FlowMarket(Instruments instruments, NameTable accounts, EventHandler listener) {
        this(instruments, accounts, MessageLimits.MAX_RULES_VERSION, listener);
    }

    /** The same under a version of the rules. */
    public FlowMarket(Instruments instruments, NameTable accounts, int rulesVersion, EventHandler listener) {
        this.instruments = instruments;
        this.accounts = accounts;
        this.rulesVersion = rulesVersion;
        FrameReader frames = new FrameReader(new EventHandler() {
            @Override
            public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
                replica.onEvent(templateId, buffer, offset);
                listener.onEvent(seq, topic, templateId, buffer, offset, length);
            }

            @Override
            public void onCommit(FrameHeaderDecoder frame) {
                replica.onCommit();
            }
        });
        session = new EngineSession(frames::onFrame);
        sender = new Sender(session);
        session.open(FlowGenesis.parameters(0).rulesVersion(rulesVersion));
        session.transactTimeNs(0);
        for (int i = 0; i < instruments.count(); i++) {
            sender.define(instruments, i);
            if (instruments.get(i).hasPriceAge()) {
                sender.definePriceAge(instruments.get(i), i + 1);
            }
            SettlementColumns.commands(instruments.settlementTerms(i), i + 1).forEach(session::command);
        }
    }

    public MarketReplica replica() {
        return replica;
    }

    /** Runs the message that ends with this row, if there is one. */
    public void run(FlowRow row) {
        sender.defineAccounts(accounts.count());
        sender.defineFor(row);
        if (DefiningSender.isClosure(row)) {
            if (session.applies(() -> sender.trySend(row))) {
                sender.onClosed(row);
            }
        } else if (row.takesOverSymbol()) {
            row.onTakeover(session.applies(() -> sender.trySend(row)));
        } else if (RowSender.isSent(row, rulesVersion)) {
            sender.trySend(row);
        } else if (instruments.hasAssets() && row.endsMessage()) {
            sender.trySend(RowSender.waitInstead(row, instruments));
        }
    }

    private final class Sender extends DefiningSender<RuntimeException> {
        private int lastAccount;
        private int lastParticipant = FlowNumbers.FIRST.participantId();

        Sender(EngineSession session) {
            super(session);
        }

        @Override
        protected int newAccount(int index) {
            lastAccount++;
            defineAccount(lastAccount, accounts.name(index));
            return lastAccount;
        }

        @Override
        protected int newParticipant(String name) {
            lastParticipant++;
            session.defineParticipant(lastParticipant, name, Participant.TRADER);
            return lastParticipant;
        }
    }
}
