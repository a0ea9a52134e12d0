package org.tallystick.archive.dump;

import org.tallystick.archive.source.LogEntry;
import org.tallystick.codecs.schema.ByteText;
import org.tallystick.codecs.schema.CommandView;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RejectReason;

/** Takes entries of the log in order and writes those that a filter wants, as rows of a format. */
abstract class CommandRowWriter {
    /** Which entries are wanted, between two positions of the log; outcomes are null if there are no events. */
    record Wanted(DumpFilter filter, Names names, Outcomes outcomes, long from, long through) {}

    final Names names;

    final CommandView command;

    LogEntry entry;

    /** The message of the client; null where there is none, or its bytes are none. */
    WireMessage message;

    /** Why the bytes are refused, {@code NONE} where they are not. */
    RejectReason refused;

    /** Nanoseconds since the epoch; {@link RowHead#NONE} where it is not known. */
    long engineTimeNs;

    boolean isOutcomeKnown;

    /** The events that the entry caused; null where it caused none, or that is not known. */
    Outcomes outcome;

    boolean isDone;

    /** No time before this log position ends the dump: see {@code EventReader.lastClockReset}. */
    long clockReset;

    private final Wanted wanted;
    final Matcher matcher;
    private RowOutput output;

    CommandRowWriter(Wanted wanted) {
        this.wanted = wanted;
        this.names = wanted.names;
        this.command = new CommandView(names);
        this.matcher = new Matcher(wanted.filter, WireSchema.orderEntry(), names);
    }

    static CommandRowWriter of(DumpFormat format, Wanted wanted) {
        return format == DumpFormat.TEXT ? new TextCommands(wanted) : new DataCommands(format, wanted);
    }

    void head(ByteText out) {}

    abstract void write(ByteText out);

    void begin(RowOutput to) {
        output = to;
        head(to.text());
    }

    void take(LogEntry next) {
        entry = next;
        boolean hasBytes = next.kind() == LogEntry.Kind.MESSAGE;
        message = hasBytes && command.wrap(next.bytes()).isMessage() ? command.message() : null;
        refused = hasBytes ? command.refused() : RejectReason.NONE;
        engineTimeNs = RowHead.NONE;
        Outcomes outcomes = wanted.outcomes;
        if (outcomes != null) {
            outcome = outcomes.find(next.position(), next.kind() == LogEntry.Kind.NEW_TERM) ? outcomes : null;
            isOutcomeKnown = outcomes.isKnown(next.position());
            engineTimeNs = engineTimeNs(outcomes.lastEngineTimeNs);
        }
        DumpFilter filter = wanted.filter;
        isDone |= next.position() > wanted.through || engineTimeNs > filter.toTimeNs && next.position() >= clockReset;
        if (!isDone && next.position() >= wanted.from && engineTimeNs >= filter.fromTimeNs && isWanted()) {
            write(output.text());
            isDone = !output.rowEnd() || output.rows() >= filter.limit;
        }
    }

    /** An entry that led to nothing has the time of the last that did, or moved the clock on where that is the log's. */
    private long engineTimeNs(long last) {
        boolean isMoved = outcome == null && names.isLogClock() && last != RowHead.NONE;
        return isMoved ? Math.max(last, entry.timeNs()) : last;
    }

    private boolean isWanted() {
        boolean wasRefused = outcome != null && outcome.reason != RejectReason.NONE.value();
        int reason = wasRefused ? outcome.reason : refused.value();
        boolean hasOrder = outcome != null && outcome.namesOrder;
        return message == null
                ? matcher.wantsOther(entry.kind().topic, entry.kind().name(), reason)
                : matcher.wants(message, entry.bytes(), 0, command.sender().sessionId(), reason, hasOrder);
    }
}
