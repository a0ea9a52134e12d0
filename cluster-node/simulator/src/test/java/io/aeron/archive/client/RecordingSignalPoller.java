package io.aeron.archive.client;

import io.aeron.Subscription;
import io.aeron.archive.codecs.ControlResponseCode;
import io.aeron.archive.codecs.ControlResponseDecoder;
import io.aeron.archive.codecs.RecordingSignal;
import io.aeron.archive.codecs.RecordingSignalEventDecoder;
import java.util.ArrayDeque;
import java.util.Queue;

/** Stand-in: reads what the archive tells without being asked. */
public final class RecordingSignalPoller {
    /** A signal about a recording, or an error where the signal is null. */
    public record Notice(long correlationId, long recordingId, long position, RecordingSignal signal, String error) {}

    /** The stream of the archive's notices. */
    public static final class Notices extends Subscription {
        public final Queue<Notice> queue = new ArrayDeque<>();

        public Notices() {
            super("");
        }
    }

    private final Notices notices;
    private Notice notice;

    public RecordingSignalPoller(long controlSessionId, Subscription notices) {
        this.notices = (Notices) notices;
    }

    public int poll() {
        notice = notices.queue.poll();
        return notice == null ? 0 : 1;
    }

    public boolean isPollComplete() {
        return notice != null;
    }

    public Subscription subscription() {
        return notices;
    }

    public int templateId() {
        return notice.signal == null ? ControlResponseDecoder.TEMPLATE_ID : RecordingSignalEventDecoder.TEMPLATE_ID;
    }

    public ControlResponseCode code() {
        return ControlResponseCode.ERROR;
    }

    public long relevantId() {
        return ArchiveException.GENERIC;
    }

    public String errorMessage() {
        return notice.error;
    }

    public long correlationId() {
        return notice.correlationId;
    }

    public long recordingId() {
        return notice.recordingId;
    }

    public long recordingPosition() {
        return notice.position;
    }

    public RecordingSignal recordingSignal() {
        return notice.signal;
    }
}
