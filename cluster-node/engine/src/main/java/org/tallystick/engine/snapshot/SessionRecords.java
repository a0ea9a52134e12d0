package org.tallystick.engine.snapshot;

import java.util.List;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.snapshot.SnapshotFooterEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.TradingVenue;
import org.tallystick.engine.session.Connections;
import org.tallystick.engine.session.KeySnapshot;
import org.tallystick.engine.session.SessionCounts;
import org.tallystick.engine.session.SessionSnapshotReader;
import org.tallystick.engine.session.SessionSnapshotWriter;

/** Participants, accounts, connections, sessions with their reports, and keys. */
final class SessionRecords implements SnapshotPart {
    private final TradingVenue venue;
    private final Connections connections;
    private final KeySnapshot keys;
    private final SessionSnapshotReader reader;

    private SessionCounts counts;

    SessionRecords(TradingVenue venue, Connections connections) {
        this.venue = venue;
        this.connections = connections;
        keys = new KeySnapshot(venue.participants(), connections, venue.sessions());
        reader = new SessionSnapshotReader(venue.participants(), venue.accounts(), connections, venue.sessions());
    }

    @Override
    public void write(SnapshotSink sink) {
        counts = new SessionSnapshotWriter()
                .write(venue.participants(), venue.accounts(), connections, venue.sessions(), sink);
        keys.write(sink);
    }

    @Override
    public Remainder copy(StateCopy copy) {
        SessionSnapshotWriter writer = new SessionSnapshotWriter();
        Remainder participants = copy.keepMessages(sink -> writer.writeParticipants(venue.participants(), sink))::test;
        Remainder accounts = writer.accounts(venue.accounts(), copy::keepRows)::test;
        Remainder sessions = copy.keepMessages(sink -> {
            counts = writer.writeSessions(venue.participants(), venue.accounts(), connections, venue.sessions(), sink);
            keys.write(sink);
        })::test;
        return Remainder.inTurn(List.of(participants, accounts, sessions));
    }

    @Override
    public boolean read(int templateId, DirectBuffer buffer, int offset, int length) {
        return keys.onRecord(templateId, buffer, offset) || reader.onRecord(templateId, buffer, offset, length);
    }

    @Override
    public void finish() {
        counts = reader.complete();
    }

    @Override
    public void count(SnapshotFooterEncoder footer) {
        footer.participants(counts.participants())
                .accounts(counts.accounts())
                .connections(counts.connections())
                .sessions(counts.sessions())
                .reports(counts.reports());
    }

    /** Unknown accounts and sessions would be met only later: by a list as long as the number, or by a report to nobody. */
    static void requireOwner(TradingVenue venue, int accountId, int sessionId) {
        if (!venue.accounts().has(accountId)) {
            throw new SnapshotException("account " + accountId + " does not exist");
        }
        requireSession(venue, sessionId);
    }

    static void requireSession(TradingVenue venue, int sessionId) {
        if (venue.sessions().get(sessionId) == null) {
            throw new SnapshotException("session " + sessionId + " does not exist");
        }
    }
}
