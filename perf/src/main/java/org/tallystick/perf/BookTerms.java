package org.tallystick.perf;

/**
 * The market in which books execute their operations: so many equal instruments, and so many accounts. Only the whole
 * engine has limits and bundles.
 */
public record BookTerms(
        int instruments,
        int priceDecimals,
        long tickSize,
        int qtyDecimals,
        long lotSize,
        int accounts,
        boolean isProtected,
        int bundleSize) {}
