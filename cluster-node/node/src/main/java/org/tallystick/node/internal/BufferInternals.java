package org.tallystick.node.internal;

import io.aeron.driver.DutyCycleTracker;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.aeron.driver.PublicationImage;
import io.aeron.driver.buffer.LogFactory;
import java.lang.reflect.Field;
import java.util.List;
import org.agrona.concurrent.Agent;

/** The media driver's log buffers and the streams that hold them. Use the streams only on the conductor's thread. */
public final class BufferInternals {
    private static final String CONTEXT = "io.aeron.driver.MediaDriver$Context";
    private static final String CONDUCTOR = "io.aeron.driver.DriverConductor";
    private static final String PUBLICATION = "io.aeron.driver.NetworkPublication";

    private static final Lookups LOOKUPS = new Lookups();
    private static final Field LOG_FACTORY = LOOKUPS.field(CONTEXT, "logFactory", LogFactory.class);
    private static final Field PROXY = LOOKUPS.field(CONTEXT, "driverConductorProxy", Object.class);
    private static final Field PROXIED =
            LOOKUPS.field("io.aeron.driver.DriverConductorProxy", "driverConductor", Agent.class);
    private static final Field TRACKER = LOOKUPS.field(CONDUCTOR, "dutyCycleTracker", DutyCycleTracker.class);
    private static final Field IMAGES = LOOKUPS.field(CONDUCTOR, "publicationImages", List.class);
    private static final Field PUBLICATIONS = LOOKUPS.field(CONDUCTOR, "networkPublications", List.class);
    private static final Field IS_EXCLUSIVE = LOOKUPS.field(PUBLICATION, "isExclusive", boolean.class);
    private static final Field STATE = LOOKUPS.field(PUBLICATION, "state", Enum.class);
    private static final Object DRAINING = LOOKUPS.constant(PUBLICATION + "$State", "DRAINING");
    private static final Object LINGER = LOOKUPS.constant(PUBLICATION + "$State", "LINGER");

    private final MediaDriver.Context driver;

    public BufferInternals(MediaDriver.Context driver) {
        LOOKUPS.require();
        this.driver = driver;
    }

    /** Call it before the driver starts. */
    public void setLogFactory(LogFactory factory) {
        Lookups.set(LOG_FACTORY, driver, factory);
    }

    public TrackerSlot tracker() {
        return new TrackerSlot(TRACKER, conductor());
    }

    public List<PublicationImage> images() {
        return Lookups.get(IMAGES, conductor());
    }

    public List<NetworkPublication> publications() {
        return Lookups.get(PUBLICATIONS, conductor());
    }

    public boolean isExclusive(NetworkPublication publication) {
        return Lookups.getBoolean(IS_EXCLUSIVE, publication);
    }

    /** Whether it is closed, and waits for its receivers to take the rest. */
    public boolean isDraining(NetworkPublication publication) {
        return DRAINING.equals(Lookups.get(STATE, publication));
    }

    public void stopDraining(NetworkPublication publication) {
        Lookups.set(STATE, publication, LINGER);
    }

    private Agent conductor() {
        return Lookups.get(PROXIED, Lookups.get(PROXY, driver));
    }
}
