package org.tallystick.engine.request;

/** Engine time of the present transaction, for the rules that read it. */
public final class EngineClock {
    public long nowNs;

    /** When the first timed mark price or scheduled funding is due. It is kept here because every transaction compares it. */
    public long firstMarkNs = Long.MAX_VALUE;
}
