package org.tallystick.node.internal;

import io.aeron.driver.DutyCycleTracker;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.UdpTransportPoller;
import java.lang.reflect.Field;
import org.agrona.concurrent.Agent;

/** The socket poller of a media driver's receiver or sender, for extra reads on that agent's thread. */
public final class PollerInternals {
    private static final String CONTEXT = "io.aeron.driver.MediaDriver$Context";
    private static final String RECEIVER = "io.aeron.driver.Receiver";
    private static final String SENDER = "io.aeron.driver.Sender";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field RECEIVER_PROXY = LOOKUPS.field(CONTEXT, "receiverProxy", Object.class);
    private static final Field RECEIVER_AGENT = LOOKUPS.field("io.aeron.driver.ReceiverProxy", "receiver", Agent.class);
    private static final Field RECEIVER_TRACKER = LOOKUPS.field(RECEIVER, "dutyCycleTracker", DutyCycleTracker.class);
    private static final Field DATA = LOOKUPS.field(RECEIVER, "dataTransportPoller", UdpTransportPoller.class);
    private static final Field IMAGES = LOOKUPS.field(RECEIVER, "publicationImages", Object[].class);
    private static final Field SENDER_PROXY = LOOKUPS.field(CONTEXT, "senderProxy", Object.class);
    private static final Field SENDER_AGENT = LOOKUPS.field("io.aeron.driver.SenderProxy", "sender", Agent.class);
    private static final Field SENDER_TRACKER = LOOKUPS.field(SENDER, "dutyCycleTracker", DutyCycleTracker.class);
    private static final Field CONTROL = LOOKUPS.field(SENDER, "controlTransportPoller", UdpTransportPoller.class);
    private static final Field PUBLICATIONS = LOOKUPS.field(SENDER, "networkPublications", Object[].class);

    public final TrackerSlot tracker;
    public final UdpTransportPoller poller;

    final Agent agent;
    private final Field streams;

    private PollerInternals(Agent agent, Field tracker, Field poller, Field streams) {
        this.agent = agent;
        this.tracker = new TrackerSlot(tracker, agent);
        this.poller = Lookups.get(poller, agent);
        this.streams = streams;
    }

    public static PollerInternals ofReceiver(MediaDriver.Context driver) {
        LOOKUPS.require();
        Agent receiver = Lookups.get(RECEIVER_AGENT, Lookups.get(RECEIVER_PROXY, driver));
        return new PollerInternals(receiver, RECEIVER_TRACKER, DATA, IMAGES);
    }

    public static PollerInternals ofSender(MediaDriver.Context driver) {
        LOOKUPS.require();
        Agent sender = Lookups.get(SENDER_AGENT, Lookups.get(SENDER_PROXY, driver));
        return new PollerInternals(sender, SENDER_TRACKER, CONTROL, PUBLICATIONS);
    }

    <T> T[] streams() {
        return Lookups.get(streams, agent);
    }

    public int streamCount() {
        return streams().length;
    }
}
