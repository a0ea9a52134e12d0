package org.tallystick.node.machine;

/** Turns the readings of a kernel counter into increases. The first reading, a missing one and a reset give 0. */
final class Increase {
    private long last = KernelFile.NONE;

    long to(long reading) {
        long increase = last < 0 ? 0 : Math.max(0, reading - last);
        last = reading;
        return increase;
    }
}
