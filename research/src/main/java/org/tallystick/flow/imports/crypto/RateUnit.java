package org.tallystick.flow.imports.crypto;

/** How a file states its funding rates. */
public enum RateUnit {
    /** 0.0001 is one basis point of the position's value. */
    FRACTION,
    /** 0.01 is one basis point. */
    PERCENT,
    /** The amount that one contract pays. */
    ABSOLUTE
}
