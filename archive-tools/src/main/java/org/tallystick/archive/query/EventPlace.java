package org.tallystick.archive.query;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.CauseKind;

/** Where an event stands, and the command that caused it, if one did. Part of several JSON answers. */
record EventPlace(
        long seq,
        String event,
        long logPosition,
        String engineTime,
        long engineTimeNs,
        String logTime,
        long logTimeNs,
        CauseKind causeKind,
        Integer causeSessionId,
        Long causeClientSeq,
        @JsonIgnore Names names) {
    static EventPlace of(long seq, String event, FrameHeaderDecoder frame, Names names) {
        boolean isCommand = frame.causeSessionId() != FrameHeaderDecoder.causeSessionIdNullValue();
        return new EventPlace(
                seq,
                event,
                frame.logPosition(),
                EngineTime.text(frame.engineTime()),
                frame.engineTime(),
                EngineTime.text(frame.logTime()),
                frame.logTime(),
                isCommand ? CauseKind.COMMAND : frame.causeKind(),
                isCommand ? frame.causeSessionId() : null,
                isCommand ? frame.causeClientSeq() : null,
                names);
    }

    /** Name of the session whose command caused it, null where none did. */
    @JsonProperty
    String causeSession() {
        return causeSessionId == null ? null : names.sessionName(causeSessionId);
    }

    String cause() {
        return switch (causeKind) {
            case COMMAND -> Text.of("command %,d of session %s", causeClientSeq, causeSession());
            case TIMER -> "the timer";
            case LEADERSHIP -> "a new term of leadership";
            default -> "a connection, or a message outside any session";
        };
    }
}
