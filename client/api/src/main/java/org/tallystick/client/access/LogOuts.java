package org.tallystick.client.access;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.LoggedOutDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;

/**
 * The gateway log-ins that have ended before expiry, as read from an exchange's events. The table keeps the last 1,024
 * of each participant, and drops expired ones. One thread delivers the events; any thread may call {@link #has}.
 */
@InternalApi
public final class LogOuts implements EventHandler {
    /** How long a log-in lasts. */
    public static final Duration LOG_IN_LIFE = Duration.ofHours(12);

    private static final int MOST_OF_A_PARTICIPANT = 1_024;

    private record LogIn(int participantId, long id) {}

    private record Ended(LogIn logIn, long expiresNs, long seq) {}

    private final Map<Integer, Queue<Ended>> byParticipant = new HashMap<>();
    private final Map<LogIn, Ended> ended = new ConcurrentHashMap<>();
    private final LongConsumer onDropped;
    private long logTimeNs;

    /**
     * Creates an empty table.
     *
     * @param onDropped receives the event sequence number of each log-out that the table drops
     */
    public LogOuts(LongConsumer onDropped) {
        this.onDropped = onDropped;
    }

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        logTimeNs = header.logTime();
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == ParticipantClosedDecoder.TEMPLATE_ID) {
            Queue<Ended> own = byParticipant.remove(new ParticipantClosedDecoder()
                    .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                    .participantId());
            if (own != null) {
                own.forEach(this::drop);
            }
        }
        if (templateId != LoggedOutDecoder.TEMPLATE_ID) {
            return;
        }
        LoggedOutDecoder event = new LoggedOutDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        Queue<Ended> own = byParticipant.computeIfAbsent(event.participantId(), id -> new ArrayDeque<>());
        // Gateways judge a log-in by their own clocks, which a leader's may be ahead of.
        long nowNs = Math.min(logTimeNs, event.expires() - LOG_IN_LIFE.toNanos());
        while (!own.isEmpty() && (own.size() >= MOST_OF_A_PARTICIPANT || own.peek().expiresNs < nowNs)) {
            drop(own.remove());
        }
        Ended next = new Ended(new LogIn(event.participantId(), event.logInId()), event.expires(), seq);
        own.add(next);
        ended.put(next.logIn, next);
    }

    private void drop(Ended old) {
        ended.remove(old.logIn, old);
        onDropped.accept(old.seq);
    }

    /**
     * {@return whether the table has a log-out for a log-in}
     *
     * @param participantId the participant that logged in
     * @param logInId       the number in the log-in's cookie
     */
    public boolean has(int participantId, long logInId) {
        return ended.containsKey(new LogIn(participantId, logInId));
    }
}
