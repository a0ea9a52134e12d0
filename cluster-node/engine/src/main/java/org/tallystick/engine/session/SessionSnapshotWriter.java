package org.tallystick.engine.session;

import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.snapshot.AccountRecordEncoder;
import org.tallystick.codecs.snapshot.ConnectionRecordEncoder;
import org.tallystick.codecs.snapshot.MessageHeaderEncoder;
import org.tallystick.codecs.snapshot.ParticipantRecordEncoder;
import org.tallystick.codecs.snapshot.ReportChunkEncoder;
import org.tallystick.codecs.snapshot.SessionCounterRecordEncoder;
import org.tallystick.codecs.snapshot.SessionRecordEncoder;
import org.tallystick.engine.SnapshotSink;
import org.tallystick.engine.book.Rows;
import org.tallystick.engine.book.SideTable;

/** Writes participants, accounts, connections and sessions with their reports into a snapshot, by their ids. */
public final class SessionSnapshotWriter {
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int REPORTS_OFFSET =
            HEADER + ReportChunkEncoder.BLOCK_LENGTH + ReportChunkEncoder.reportsHeaderLength();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[SnapshotSink.MAX_MESSAGE_LENGTH]);
    private final UnsafeBuffer report = new UnsafeBuffer(0, 0);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ParticipantRecordEncoder participantRecord = new ParticipantRecordEncoder();
    private final AccountRecordEncoder accountRecord = new AccountRecordEncoder();
    private final ConnectionRecordEncoder connectionRecord = new ConnectionRecordEncoder();
    private final SessionRecordEncoder sessionRecord = new SessionRecordEncoder();
    private final ReportChunkEncoder chunk = new ReportChunkEncoder();

    public SessionCounts write(
            Participants participants,
            Accounts accounts,
            Connections connections,
            Sessions sessions,
            SnapshotSink sink) {
        writeParticipants(participants, sink);
        Predicate<SnapshotSink> next = accounts(accounts, table -> table);
        boolean hasMore = true;
        while (hasMore) {
            hasMore = next.test(sink);
        }
        return writeSessions(participants, accounts, connections, sessions, sink);
    }

    /** The first part. */
    public void writeParticipants(Participants participants, SnapshotSink sink) {
        for (int id = participants.next(0); id != 0; id = participants.next(id)) {
            write(participants.get(id), sink);
        }
    }

    /** The second part, from a copy of the accounts. Each call of the result does a little, and is false at the end. */
    public Predicate<SnapshotSink> accounts(Accounts accounts, Function<SideTable, Rows> copier) {
        Accounts.Cursor cursor = accounts.cursor(copier);
        return sink -> cursor.sort() || writeNext(cursor, sink);
    }

    /** The third part: connections, and sessions with their reports. Answers the counts of all parts. */
    public SessionCounts writeSessions(
            Participants participants,
            Accounts accounts,
            Connections connections,
            Sessions sessions,
            SnapshotSink sink) {
        for (int i = 0; i < connections.count(); i++) {
            write(connections.at(i), sink);
        }
        long reports = 0;
        if (!sessions.table().isUnbroken()) {
            new SessionCounterRecordEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .lastSessionId(sessions.table().lastId());
            sink.onMessage(buffer, 0, HEADER + SessionCounterRecordEncoder.BLOCK_LENGTH);
        }
        for (Session session : sessions.all()) {
            write(session, sink);
            writeReports(session, sink);
            reports += session.nextReportSeq() - session.oldestReportSeq();
        }
        return new SessionCounts(
                participants.count(), accounts.count(), connections.count(), sessions.count(), reports);
    }

    private void write(Participant participant, SnapshotSink sink) {
        participantRecord
                .wrapAndApplyHeader(buffer, 0, header)
                .participantId(participant.id())
                .name(participant.name());
        buffer.putShort(
                participantRecord.roles().offset(), (short) participant.roles(), ParticipantRecordEncoder.BYTE_ORDER);
        ParticipantRecordEncoder.RepresentsEncoder represents =
                participantRecord.representsCount(participant.represented().length);
        for (int id : participant.represented()) {
            represents.next().participantId(id);
        }
        sink.onMessage(buffer, 0, HEADER + participantRecord.encodedLength());
    }

    private boolean writeNext(Accounts.Cursor cursor, SnapshotSink sink) {
        boolean isThere = cursor.next();
        if (isThere) {
            accountRecord
                    .wrapAndApplyHeader(buffer, 0, header)
                    .accountId(cursor.id())
                    .participantId(cursor.participantId())
                    .name(cursor.name());
            sink.onMessage(buffer, 0, HEADER + accountRecord.encodedLength());
        }
        return isThere;
    }

    private void write(Connection connection, SnapshotSink sink) {
        connectionRecord
                .wrapAndApplyHeader(buffer, 0, header)
                .connectionId(connection.id())
                .principal(connection.principal());
        sink.onMessage(buffer, 0, HEADER + connectionRecord.encodedLength());
    }

    private void write(Session session, SnapshotSink sink) {
        sessionRecord
                .wrapAndApplyHeader(buffer, 0, header)
                .nextClientSeq(session.nextClientSeq)
                .gapReportedTo(session.gapReportedTo)
                .nextReportSeq(session.nextReportSeq())
                .oldestReportSeq(session.oldestReportSeq())
                .ringCapacityBytes(session.reports.capacity())
                .attachId(session.attachId)
                .token(session.token)
                .connectionId(session.connectionId)
                .supersededConnectionId(session.supersededConnectionId)
                .negotiatedAttachId(session.negotiatedAttachId)
                .negotiatedToken(session.negotiatedToken)
                .negotiatedConnectionId(session.negotiatedConnectionId)
                .cancelWindowNs(session.cancelWindowNs)
                .cancelDeadlineNs(session.cancelDeadlineNs)
                .sessionId(session.id())
                .participantId(session.participantId())
                .cancelOnDisconnect(session.cancelOnDisconnect)
                .name(session.name());
        sink.onMessage(buffer, 0, HEADER + sessionRecord.encodedLength());
    }

    private void writeReports(Session session, SnapshotSink sink) {
        long first = session.oldestReportSeq();
        int limit = REPORTS_OFFSET;
        for (long seq = first; session.reports.poll(seq, report); seq++) {
            if (limit + Integer.BYTES + report.capacity() > buffer.capacity()) {
                flushReports(session.id(), first, seq, limit, sink);
                first = seq;
                limit = REPORTS_OFFSET;
            }
            buffer.putInt(limit, report.capacity(), ReportChunkEncoder.BYTE_ORDER);
            buffer.putBytes(limit + Integer.BYTES, report, 0, report.capacity());
            limit += Integer.BYTES + report.capacity();
        }
        if (limit > REPORTS_OFFSET) {
            flushReports(session.id(), first, session.nextReportSeq(), limit, sink);
        }
    }

    private void flushReports(int sessionId, long first, long next, int limit, SnapshotSink sink) {
        chunk.wrapAndApplyHeader(buffer, 0, header)
                .firstReportSeq(first)
                .sessionId(sessionId)
                .count((int) (next - first));
        int lengthOffset = REPORTS_OFFSET - ReportChunkEncoder.reportsHeaderLength();
        buffer.putInt(lengthOffset, limit - REPORTS_OFFSET, ReportChunkEncoder.BYTE_ORDER);
        sink.onMessage(buffer, 0, limit);
    }
}
