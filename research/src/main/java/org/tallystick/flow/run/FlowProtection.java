package org.tallystick.flow.run;

import java.nio.file.Path;

/**
 * What protects the market of a flow beside the flow's own rows.
 *
 * @param calendar the calendar file that all instruments follow, or null
 * @param hasPriceBands whether {@code price_band_pct} of the instruments file is a static band
 */
public record FlowProtection(Path calendar, boolean hasPriceBands) {
    public static final FlowProtection NONE = new FlowProtection(null, false);
}
