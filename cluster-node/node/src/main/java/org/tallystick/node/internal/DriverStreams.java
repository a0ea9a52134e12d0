package org.tallystick.node.internal;

import io.aeron.driver.IpcPublication;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.PublicationImage;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.util.List;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.concurrent.status.Position;

/** The agents and streams of a media driver, so that its one thread can serve only the streams that have work. */
@SuppressWarnings("PMD.AvoidCatchingThrowable") // A method handle declares it.
public final class DriverStreams {
    private static final String CONTEXT = "io.aeron.driver.MediaDriver$Context";
    private static final String CONDUCTOR = "io.aeron.driver.DriverConductor";
    private static final String PUBLICATION = "io.aeron.driver.NetworkPublication";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field COMMANDS = LOOKUPS.field(CONTEXT, "toDriverCommands", RingBuffer.class);
    private static final Field PROXY = LOOKUPS.field(CONTEXT, "driverConductorProxy", Object.class);
    private static final Field AGENT =
            LOOKUPS.field("io.aeron.driver.DriverConductorProxy", "driverConductor", Agent.class);
    private static final Field IMAGES = LOOKUPS.field(CONDUCTOR, "publicationImages", List.class);
    private static final Field LOCAL = LOOKUPS.field(CONDUCTOR, "ipcPublications", List.class);
    private static final Field RECEIVED =
            LOOKUPS.field("io.aeron.driver.PublicationImage", "hwmPosition", Position.class);
    private static final MethodHandle SEND = LOOKUPS.handle(PUBLICATION, "send", long.class);
    private static final MethodHandle WRITTEN = LOOKUPS.handle(PUBLICATION, "producerPosition");
    private static final MethodHandle SENT = LOOKUPS.handle(PUBLICATION, "consumerPosition");
    private static final MethodHandle HAS_SPIES = LOOKUPS.handle(PUBLICATION, "hasSpies");
    private static final MethodHandle WRITTEN_LOCALLY =
            LOOKUPS.handle("io.aeron.driver.IpcPublication", "producerPosition");

    public final Agent conductor;
    public final Agent receiver;
    public final Agent sender;

    // Aeron's own lists, not copies.
    public final List<PublicationImage> images;
    public final List<IpcPublication> localPublications;

    private final PollerInternals sending;
    private final RingBuffer commands;

    public DriverStreams(MediaDriver.Context driver) {
        LOOKUPS.require();
        sending = PollerInternals.ofSender(driver);
        sender = sending.agent;
        receiver = PollerInternals.ofReceiver(driver).agent;
        conductor = Lookups.get(AGENT, Lookups.get(PROXY, driver));
        images = Lookups.get(IMAGES, conductor);
        localPublications = Lookups.get(LOCAL, conductor);
        commands = Lookups.get(COMMANDS, driver);
    }

    /** Whether a client waits for the conductor. */
    public boolean hasCommands() {
        return commands.producerPosition() != commands.consumerPosition();
    }

    /** Aeron replaces the array when a publication is added or removed. */
    public NetworkPublication[] publications() {
        return sending.streams();
    }

    public static long received(PublicationImage image) {
        return Lookups.<Position>get(RECEIVED, image).get();
    }

    /** Sends at most one datagram, and returns its length. */
    public static int send(NetworkPublication publication, long nowNs) {
        try {
            return (int) SEND.invokeExact(publication, nowNs);
        } catch (Throwable e) {
            throw Lookups.rethrow(e);
        }
    }

    public static long written(NetworkPublication publication) {
        try {
            return (long) WRITTEN.invokeExact(publication);
        } catch (Throwable e) {
            throw Lookups.rethrow(e);
        }
    }

    public static long written(IpcPublication publication) {
        try {
            return (long) WRITTEN_LOCALLY.invokeExact(publication);
        } catch (Throwable e) {
            throw Lookups.rethrow(e);
        }
    }

    public static long sent(NetworkPublication publication) {
        try {
            return (long) SENT.invokeExact(publication);
        } catch (Throwable e) {
            throw Lookups.rethrow(e);
        }
    }

    /** Whether it is a leader's log, the only network publication that a node also reads itself. */
    public static boolean isLog(NetworkPublication publication) {
        try {
            return (boolean) HAS_SPIES.invokeExact(publication);
        } catch (Throwable e) {
            throw Lookups.rethrow(e);
        }
    }
}
