package org.tallystick.perf.cluster;

import java.io.IOException;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.engine.session.Participant;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.flow.run.RowSender;
import org.tallystick.perf.rig.Access;

/**
 * Participants that share the flow {@code equity} in an exchange with the default genesis. Its orders are dealt to them
 * by id. Each has a named account, so self-trade prevention lets it trade only with the others.
 */
final class Crowd {
    static final int PARTICIPANTS = 8;

    private final FlowGenerator flow = new FlowGenerator(FlowProfile.EQUITY, Long.MAX_VALUE, 1);
    private final FlowRow row = new FlowRow();
    private boolean isOpen;

    /** The name of a participant, counted from 0. */
    static String nameOf(int index) {
        return "TRADER" + (index + 1);
    }

    /** Defines the market and its participants, unless that was done. */
    void open(Access access) throws IOException {
        if (isOpen) {
            return;
        }
        try (MarketClient client = ExchangeClient.connect(access, MarketClient.PARTICIPANT)) {
            client.begin(GenesisParameters.of(1, ClockMode.LOG, MarketClient.PARTICIPANT));
            client.attach("operator", new SessionListener() {});
            ExchangeSession operator = client.session();
            for (int i = 0; i < PARTICIPANTS; i++) {
                String name = nameOf(i);
                int accountId = i + 1;
                int participantId = i + 2;
                client.send(() -> operator.defineParticipant(participantId, name, Participant.TRADER));
                client.send(() -> operator.defineAccount(accountId, participantId, name));
            }
            RowSender sender = new RowSender(operator);
            client.send(() -> sender.define(flow.instruments(), 0));
            // The flow's first row begins continuous trading.
            flow.next(row);
            client.send(() -> sender.sendTimed(row));
            client.awaitAnswers();
        }
        isOpen = true;
        advance();
    }

    /** The row to send next. Its account is the index of its participant. */
    FlowRow row() {
        return row;
    }

    void advance() {
        do {
            flow.next(row);
        } while (!RowSender.isSent(row));
        row.account = Math.floorMod(row.clOrdId, PARTICIPANTS);
    }
}
