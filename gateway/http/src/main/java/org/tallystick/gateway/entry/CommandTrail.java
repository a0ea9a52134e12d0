package org.tallystick.gateway.entry;

import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.gateway.market.GatewayCommands;

/** Leads from the log position in a report to the events of that command, for the last commands of all gateways. */
public final class CommandTrail implements EventHandler {
    private static final int LENGTH = 1 << 16;

    private final EventHandler next;
    private final IntHashSet ofGateways = new IntHashSet();
    private final long[] positions = new long[LENGTH];
    private final long[] seqs = new long[LENGTH];
    private long count;
    private volatile long engineTimeNs;

    /** Passes every event on to the next handler. */
    public CommandTrail(EventHandler next) {
        this.next = next;
    }

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        engineTimeNs = header.engineTime();
        next.onBegin(header);
        if (header.causeSessionId() > 0 && ofGateways.contains(header.causeSessionId())) {
            add(header.logPosition(), header.firstSeq());
        }
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == SessionCreatedDecoder.TEMPLATE_ID) {
            SessionCreatedDecoder session =
                    new SessionCreatedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            if (session.name().startsWith(GatewayCommands.SESSION_PREFIX)) {
                ofGateways.add(session.sessionId());
            }
        } else if (templateId == SessionRemovedDecoder.TEMPLATE_ID) {
            ofGateways.remove(new SessionRemovedDecoder()
                    .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                    .sessionId());
        }
        next.onEvent(seq, topic, templateId, buffer, offset, length);
    }

    /** With the clock mode FLOW, a command must carry a time. This one leaves the clock to the flow. */
    long engineTimeNs() {
        return engineTimeNs;
    }

    /** Takes the engine time of the state that the gateway starts from. */
    public void beginAt(long timeNs) {
        engineTimeNs = timeNs;
    }

    private synchronized void add(long position, long seq) {
        positions[(int) (count % LENGTH)] = position;
        seqs[(int) (count++ % LENGTH)] = seq;
    }

    synchronized long firstEventOf(long logPosition) {
        for (long i = count - 1; i >= Math.max(0, count - LENGTH); i--) {
            if (positions[(int) (i % LENGTH)] == logPosition) {
                return seqs[(int) (i % LENGTH)];
            }
        }
        throw PendingCommand.statusUnknown();
    }
}
