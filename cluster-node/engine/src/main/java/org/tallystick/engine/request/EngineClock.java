package org.tallystick.engine.request;

/** Engine time of the present transaction, for the rules that read it. */
public final class EngineClock {
    public long nowNs;
}
