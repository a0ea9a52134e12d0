package org.tallystick.archive.dump;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.schema.ByteText;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.RejectReason;

/** Entries of the log as JSON objects or as comma-separated values. */
final class DataCommands extends CommandRowWriter {
    private static final String COLUMNS = "log_position,log_time,log_time_ns,engine_time,engine_time_ns,entry,"
            + "connection_id,principal,principal_key,term_id,leader,action,command,refused,length,bytes,"
            + "outcome_events,outcome_first_seq,outcome_reason";
    private static final String KEYS = "logPosition,logTime,logTimeNs,engineTime,engineTimeNs,entry,"
            + "connectionId,principal,principalKey,termId,leader,action,command,refused,length,bytes,"
            + "outcome.events,outcome.firstSeq,outcome.reason";

    private final WireSchema schema = WireSchema.orderEntry();
    private final DumpFormat format;
    private final DataFields fields;
    private final RowHead head;

    DataCommands(DumpFormat format, Wanted wanted) {
        super(wanted);
        this.format = format;
        this.fields = new DataFields(format, schema, names, wanted.filter());
        this.head = new RowHead(format, KEYS);
    }

    @Override
    void head(ByteText out) {
        fields.appendHead(out, COLUMNS);
    }

    @Override
    void write(ByteText out) {
        head.at(out.put(format == DumpFormat.JSONL ? "{" : ""), 0).number(entry.position());
        head.time(entry.timeNs()).time(engineTimeNs).word(entry.kind().name());
        switch (entry.kind()) {
            case MESSAGE -> message();
            case CONNECTION_OPENED -> {
                DirectBuffer principal = entry.principalName();
                head.number(entry.connectionId());
                fields.text(head.value(), principal, 0, principal.capacity());
                if (entry.proof() == null) {
                    head.skip(8);
                } else {
                    head.word(entry.proof().publicKey()).skip(7);
                }
            }
            case CONNECTION_CLOSED -> head.number(entry.connectionId()).skip(9);
            case NEW_TERM ->
                head.skip(3).number(entry.termId()).number(entry.leaderId()).skip(5);
            case ACTION -> head.skip(5).word(entry.action()).skip(4);
            case RESTORE -> {
                if (entry.takeoverText() == null) {
                    head.skip(10);
                } else {
                    head.skip(5).word(entry.takeoverText()).skip(4);
                }
            }
            default -> head.skip(10);
        }
        outcome(out);
        fields.append(out, message, entry.bytes(), 0);
        out.put(format == DumpFormat.JSONL ? "}\n" : "\n");
    }

    private void message() {
        head.number(entry.connectionId()).skip(5);
        head.word(message == null ? null : message.name());
        head.word(refused == RejectReason.NONE ? null : refused.name());
        if (message == null) {
            ByteText bytes = head.number(entry.bytes().capacity()).value().put(format.quote);
            command.appendBytes(bytes);
            bytes.put(format.quote);
        } else {
            head.skip(2);
        }
    }

    private void outcome(ByteText out) {
        if (!isOutcomeKnown) {
            out.put(format == DumpFormat.JSONL ? ",\"outcome\":null" : ",,,");
            return;
        }
        if (outcome == null) {
            head.number(0).number(RowHead.NONE).word(null);
        } else {
            boolean isRefused = outcome.reason != RejectReason.NONE.value();
            String reason = isRefused ? schema.valueName("RejectReason", outcome.reason) : null;
            head.number(outcome.events).number(outcome.firstSeq).word(reason);
        }
        head.end();
    }
}
