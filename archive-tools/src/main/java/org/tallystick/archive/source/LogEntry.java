package org.tallystick.archive.source;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.types.Topic;
import org.tallystick.engine.session.Generations;

/** One entry of the Raft log, or one message of a bundle; reused for the next, so its bytes are valid until then. */
public final class LogEntry {
    /** What an entry is called in rows and filters. */
    public enum Kind {
        /** A client's message, which the bytes are; it has a topic of its own. */
        MESSAGE(null),
        /** The bytes are the authenticated principal. */
        CONNECTION_OPENED(Topic.SESSIONS),
        CONNECTION_CLOSED(Topic.SESSIONS),
        /** The exchange's timer fired. */
        TIMER(Topic.BLOCKS),
        /** A leader was elected. The position is the one at which its term begins, as for the exchange. */
        NEW_TERM(Topic.CONTROLS),
        /** The cluster was asked for a snapshot, or to suspend, resume or stop, which the exchange does not see. */
        ACTION(Topic.CONTROLS),
        /** The log up to here came from a backup. */
        RESTORE(Topic.CONTROLS);

        /** What the entry is about; null for a message. */
        public final Topic topic;

        Kind(Topic topic) {
            this.topic = topic;
        }
    }

    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private Kind kind;
    private long position;
    private long timeNs;
    private long connectionId;
    private long termId;
    private int leaderId;
    private String action;
    private boolean isShard;
    private long takeoverId = Generations.PLAIN_RESTORE;

    /** Becomes another entry, whose message or principal is wrapped into {@link #bytes} next. */
    public void set(Kind what, long logPosition, long entryTimeNs, long connection) {
        kind = what;
        position = logPosition;
        timeNs = entryTimeNs;
        connectionId = connection;
        bytes.wrap(0, 0);
    }

    /** As {@link #set}, with as few stores of references as can be: nearly all entries are messages. */
    void setMessage(long logPosition, long entryTimeNs, long connection, DirectBuffer buffer, int offset, int length) {
        if (kind != Kind.MESSAGE) {
            kind = Kind.MESSAGE;
        }
        position = logPosition;
        timeNs = entryTimeNs;
        connectionId = connection;
        bytes.wrap(buffer, offset, length);
    }

    public void setTerm(long logPosition, long entryTimeNs, long term, int leader) {
        set(Kind.NEW_TERM, logPosition, entryTimeNs, 0);
        termId = term;
        leaderId = leader;
    }

    public void setAction(long logPosition, long entryTimeNs, String name) {
        set(Kind.ACTION, logPosition, entryTimeNs, 0);
        action = name;
    }

    void setRestore(long logPosition, long entryTimeNs, boolean isOfShard, long takeover) {
        set(Kind.RESTORE, logPosition, entryTimeNs, 0);
        isShard = isOfShard;
        takeoverId = takeover;
    }

    /** Of a restore: {@code TAKEOVER} and its id, {@code CLOSED}, or null if it kept the state of the site. */
    public String takeoverText() {
        if (takeoverId == Generations.PLAIN_RESTORE) {
            return null;
        }
        return takeoverId == Generations.NO_TAKEOVER ? "CLOSED" : "TAKEOVER " + takeoverId;
    }

    /** Of a restore; positive only for a takeover. */
    public long takeoverId() {
        return takeoverId;
    }

    /** Of a restore: whether it knew the cluster to be one of several shards. */
    public boolean isShard() {
        return isShard;
    }

    public Kind kind() {
        return kind;
    }

    /** Log position behind the entry, as the exchange knows it. That of a bundled message lies within its entry. */
    public long position() {
        return position;
    }

    /** Time of the log, ns since the epoch. */
    public long timeNs() {
        return timeNs;
    }

    /** Of a message, or of a connection that was opened or closed. */
    public long connectionId() {
        return connectionId;
    }

    public long termId() {
        return termId;
    }

    public int leaderId() {
        return leaderId;
    }

    /** Of an action: its name in Aeron's schema. */
    public String action() {
        return action;
    }

    /** What the leader verified of a connection that was opened; null for a name alone. */
    public KeyPrincipal proof() {
        return KeyPrincipal.decode(bytes, 0, bytes.capacity());
    }

    /** The name in the principal of a connection that was opened. Unlike its bytes, it holds no token. */
    public DirectBuffer principalName() {
        KeyPrincipal proof = proof();
        return proof == null ? bytes : new UnsafeBuffer(bytes, 0, proof.name().length());
    }

    /** A message or a principal; empty for others. */
    public DirectBuffer bytes() {
        return bytes;
    }
}
