package org.tallystick.gateway.feed;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;

/** The participant of each session, for the threads of readers. */
final class SessionOwners implements EventHandler {
    private final Map<Integer, Integer> bySessionId = new ConcurrentHashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == SessionCreatedDecoder.TEMPLATE_ID) {
            SessionCreatedDecoder created = new SessionCreatedDecoder().wrapAndApplyHeader(buffer, offset, header);
            bySessionId.put(created.sessionId(), created.participantId());
        } else if (templateId == SessionRemovedDecoder.TEMPLATE_ID) {
            bySessionId.remove(new SessionRemovedDecoder()
                    .wrapAndApplyHeader(buffer, offset, header)
                    .sessionId());
        }
    }

    /** 0 for an unknown session. */
    int of(int sessionId) {
        return bySessionId.getOrDefault(sessionId, 0);
    }
}
