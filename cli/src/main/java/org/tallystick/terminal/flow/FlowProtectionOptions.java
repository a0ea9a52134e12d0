package org.tallystick.terminal.flow;

import java.nio.file.Path;
import org.tallystick.flow.run.FlowProtection;
import picocli.CommandLine.Option;

/** What protects the market of a command that runs a flow; a {@link picocli.CommandLine.Mixin}. */
final class FlowProtectionOptions {
    @Option(
            names = "--calendar",
            paramLabel = "FILE",
            description = "A calendar file whose phases all instruments follow.")
    private Path calendar;

    @Option(names = "--price-bands", description = "Enforce price_band_pct of the instruments file as a static band.")
    private boolean hasPriceBands;

    FlowProtection protection() {
        return new FlowProtection(calendar, hasPriceBands);
    }
}
