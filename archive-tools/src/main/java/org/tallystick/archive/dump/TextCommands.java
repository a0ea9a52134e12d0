package org.tallystick.archive.dump;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.schema.ByteText;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RejectReason;

/** Entries of the log as lines that a trader can read: engine time, log position, sender, message, and what it led to. */
final class TextCommands extends CommandRowWriter {
    TextCommands(Wanted wanted) {
        super(wanted);
    }

    @Override
    void write(ByteText out) {
        if (engineTimeNs == RowHead.NONE) {
            out.put('-');
        } else {
            out.time(engineTimeNs);
        }
        out.put(' ').number(entry.position()).put(' ');
        switch (entry.kind()) {
            case MESSAGE -> message(out);
            case CONNECTION_OPENED -> {
                out.put("connection:").number(entry.connectionId()).put(" OPENED principal=");
                DirectBuffer name = entry.principalName();
                out.csv(name, 0, name.capacity());
                out.put(entry.proof() == null ? "" : " key=" + entry.proof().publicKey());
            }
            case CONNECTION_CLOSED ->
                out.put("connection:").number(entry.connectionId()).put(" CLOSED");
            case TIMER -> out.put(entry.kind().name());
            case RESTORE ->
                out.put(entry.kind().name()).put(entry.takeoverText() == null ? "" : " " + entry.takeoverText());
            case NEW_TERM ->
                out.put("TERM #").number(entry.termId()).put(" leader=").number(entry.leaderId());
            default -> out.put("ACTION ").csv(entry.action());
        }
        outcome(out);
        out.put('\n');
    }

    private void message(ByteText out) {
        CommandValidator sender = command.sender();
        if (message == null || sender.clientSeq() == CommandValidator.ABSENT) {
            out.put("connection:").number(entry.connectionId()).put(' ');
        } else {
            Name session = names.session(sender.sessionId());
            out.put(session == Name.UNKNOWN ? "session:" + sender.sessionId() : session.text());
            out.put('#').number(sender.clientSeq()).put(' ');
        }
        command.append(out);
    }

    private void outcome(ByteText out) {
        if (!isOutcomeKnown) {
            out.put(" events=?");
        } else if (outcome != null) {
            out.put(" events=").number(outcome.firstSeq);
            if (outcome.events > 1) {
                out.put("..").number(outcome.firstSeq + outcome.events - 1);
            }
            if (outcome.reason != RejectReason.NONE.value()) {
                out.put(" rejected=").put(WireSchema.events().valueName("RejectReason", outcome.reason));
            }
        }
    }
}
