package org.tallystick.archive.source;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.ClusterActionRequestDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.NewLeadershipTermEventDecoder;
import io.aeron.cluster.codecs.SessionCloseEventDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionOpenEventDecoder;
import io.aeron.cluster.codecs.TimerEventDecoder;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.LogEntry.Kind;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.codecs.bundle.internal.BundledRows;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.RecordedMessages;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.RestoreMarker;

/**
 * Reads the entries of the Raft log, in order. Each message of a well-formed bundle, and each row, is handed out as an entry of its own, with
 * the position that the exchange gives it. Reading cannot begin at a position inside a bundle.
 */
public final class LogReader implements AutoCloseable {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final RecordedMessages messages;
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SessionMessageHeaderDecoder sessionMessage = new SessionMessageHeaderDecoder();
    private final TimerEventDecoder timer = new TimerEventDecoder();
    private final SessionOpenEventDecoder open = new SessionOpenEventDecoder();
    private final SessionCloseEventDecoder close = new SessionCloseEventDecoder();
    private final NewLeadershipTermEventDecoder newTerm = new NewLeadershipTermEventDecoder();
    private final ClusterActionRequestDecoder action = new ClusterActionRequestDecoder();
    private final BundleReader bundle = new BundleReader();
    private final BooleanSupplier takesBundles;
    private final UnsafeBuffer rows = new UnsafeBuffer(0, 0);
    private LongPredicate takesRows = position -> true;
    private final Map<Integer, Long> firstPositionsOfRows = new HashMap<>();
    private boolean areRows;
    private boolean isBundled;
    /** Messages of the bundle that were not handed out yet. */
    private int leftOfBundle;

    private long limit;
    private boolean isHeld;
    private String damage;
    private long end;

    /** Reads frames from the begin of an entry on, and closes them with itself. */
    public LogReader(Frames frames) {
        this(frames, Long.MAX_VALUE);
    }

    /** Holds back entries that end behind the limit. */
    public LogReader(Frames frames, long limit) {
        this(frames, limit, () -> true);
    }

    /** Asks at each bundle whether to unpack it; otherwise it is one message. */
    public LogReader(Frames frames, long limit, BooleanSupplier takesBundles) {
        this.takesBundles = takesBundles;
        this.messages = new RecordedMessages(frames);
        this.limit = limit;
        this.end = frames.end();
    }

    /** Also asks, with the position behind their entry, whether to expand rows; otherwise they are one message. */
    public LogReader takingRows(LongPredicate areTaken) {
        takesRows = areTaken;
        return this;
    }

    /** The first version of the rules that takes the rows about which {@link #takingRows} is asking. */
    public int rulesOfRows() {
        return header.wrap(message, AeronCluster.SESSION_HEADER_LENGTH).version() + 1;
    }

    /** Expands rows only where a node's events state rules that take them. */
    public LogReader underRulesOf(NodeSource node) {
        return takingRows(position -> position
                >= firstPositionsOfRows.computeIfAbsent(
                        rulesOfRows(),
                        version -> EventReader.firstPositionOf(
                                new Rules(version).has(Rules.Feature.MARKED_ROWS)
                                        ? Rules.Feature.MARKED_ROWS
                                        : Rules.Feature.ROWS,
                                node)));
    }

    /** Where to begin reading to find a position: every term begins with one, since no message lies in two. */
    public static long beginBefore(Recording log, long position) {
        return Math.max(log.startPosition(), position <= 0 ? 0 : position - 1 & -log.termLength());
    }

    public boolean next(LogEntry entry) {
        if (leftOfBundle > 0) {
            return nextOfBundle(entry);
        }
        if (damage != null || !isHeld && !messages.next()) {
            return false;
        }
        int length = messages.length();
        message.wrap(messages.buffer(), messages.offset(), length);
        isBundled = unpack(length);
        if (isBundled) {
            isHeld = false;
            leftOfBundle = bundle.count();
            return nextOfBundle(entry);
        }
        isHeld = messages.end() > limit;
        if (isHeld) {
            return false;
        }
        end = messages.end();
        if (length < BODY || header.wrap(message, 0).schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return damaged("an entry of " + length + " bytes that is not from the consensus module");
        }
        if (BODY + header.blockLength() > length) {
            return damaged("an entry of template " + header.templateId() + " with " + length + " bytes");
        }
        read(entry, length);
        return damage == null;
    }

    /** The place of the last entry in its bundle or rows, from 0; -1 if it came alone. */
    public int indexInBundle() {
        return isBundled ? bundle.count() - leftOfBundle - 1 : -1;
    }

    /** The message of which the last entry is a row; null if it is none. */
    public DirectBuffer rows() {
        if (!isBundled || !areRows) {
            return null;
        }
        rows.wrap(message, AeronCluster.SESSION_HEADER_LENGTH, message.capacity() - AeronCluster.SESSION_HEADER_LENGTH);
        return rows;
    }

    /** Changes the limit; an entry that was held back comes next if it is within the new one. */
    public void limit(long position) {
        limit = position;
    }

    /** Position behind the last entry. */
    public long end() {
        return end;
    }

    /** Whether {@link #end} is the end of an entry in the recording, where another reader could begin. */
    public boolean isAtEntryEnd() {
        return leftOfBundle == 0 || leftOfBundle == bundle.count();
    }

    /** What ended the reading; null if nothing more was written or the limit was reached. */
    public String damage() {
        return damage == null ? messages.damage() : damage;
    }

    @Override
    public void close() {
        messages.close();
    }

    private boolean unpack(int length) {
        int begin = AeronCluster.SESSION_HEADER_LENGTH;
        areRows = BundledRows.isRows(message, begin, length - begin);
        boolean isBundle =
                (areRows ? takesRows.test(messages.end()) : BundleReader.isBundle(message, begin, length - begin))
                        && header.wrap(message, 0).schemaId() == MessageHeaderDecoder.SCHEMA_ID
                        && header.templateId() == SessionMessageHeaderDecoder.TEMPLATE_ID
                        && BODY + header.blockLength() <= length;
        return isBundle && takesBundles.getAsBoolean() && bundle.read(message, begin, length - begin);
    }

    private boolean nextOfBundle(LogEntry entry) {
        int index = bundle.count() - leftOfBundle;
        long position = bundle.logPosition(index, messages.end());
        if (position > limit) {
            return false;
        }
        leftOfBundle--;
        end = position;
        sessionMessage.wrap(message, BODY, header.blockLength(), header.version());
        entry.setMessage(
                position,
                sessionMessage.timestamp(),
                sessionMessage.clusterSessionId(),
                bundle.buffer(),
                bundle.offset(index),
                bundle.length(index));
        return true;
    }

    private boolean damaged(String what) {
        damage = "at " + messages.begin() + " the log has " + what;
        return false;
    }

    private void read(LogEntry entry, int length) {
        long position = messages.end();
        int blockLength = header.blockLength();
        int version = header.version();
        switch (header.templateId()) {
            case SessionMessageHeaderDecoder.TEMPLATE_ID -> {
                sessionMessage.wrap(message, BODY, blockLength, version);
                int begin = AeronCluster.SESSION_HEADER_LENGTH;
                entry.setMessage(
                        position,
                        sessionMessage.timestamp(),
                        sessionMessage.clusterSessionId(),
                        message,
                        begin,
                        length - begin);
            }
            case TimerEventDecoder.TEMPLATE_ID -> {
                timer.wrap(message, BODY, blockLength, version);
                if (RestoreMarker.isMarker(timer.correlationId())) {
                    entry.setRestore(
                            position,
                            timer.timestamp(),
                            RestoreMarker.isOfShard(timer.correlationId()),
                            RestoreMarker.takeoverId(timer.correlationId()));
                } else {
                    entry.set(Kind.TIMER, position, timer.timestamp(), 0);
                }
            }
            case SessionOpenEventDecoder.TEMPLATE_ID -> {
                open.wrap(message, BODY, blockLength, version);
                entry.set(Kind.CONNECTION_OPENED, position, open.timestamp(), open.clusterSessionId());
                wrapPrincipal(entry.bytes(), length);
            }
            case SessionCloseEventDecoder.TEMPLATE_ID -> {
                close.wrap(message, BODY, blockLength, version);
                entry.set(Kind.CONNECTION_CLOSED, position, close.timestamp(), close.clusterSessionId());
            }
            case NewLeadershipTermEventDecoder.TEMPLATE_ID -> {
                newTerm.wrap(message, BODY, blockLength, version);
                entry.setTerm(
                        newTerm.logPosition(),
                        newTerm.timestamp(),
                        newTerm.leadershipTermId(),
                        newTerm.leaderMemberId());
            }
            case ClusterActionRequestDecoder.TEMPLATE_ID -> {
                action.wrap(message, BODY, blockLength, version);
                entry.setAction(position, action.timestamp(), String.valueOf(action.action()));
            }
            default -> damaged("an entry of the unknown template " + header.templateId());
        }
    }

    /** Both texts of the entry must lie within it. */
    private void wrapPrincipal(DirectBuffer principal, int length) {
        int lengthField = SessionOpenEventDecoder.encodedPrincipalHeaderLength();
        int channelLength = open.responseChannelLength();
        long principalAt = (long) open.limit() + lengthField + channelLength;
        if (channelLength < 0 || principalAt + lengthField > length) {
            damaged("an entry that opens a connection with a channel of " + channelLength + " bytes");
            return;
        }
        open.skipResponseChannel();
        int principalLength = open.encodedPrincipalLength();
        if (principalLength < 0 || principalAt + lengthField + principalLength > length) {
            damaged("an entry that opens a connection with a principal of " + principalLength + " bytes");
            return;
        }
        open.wrapEncodedPrincipal(principal);
    }
}
