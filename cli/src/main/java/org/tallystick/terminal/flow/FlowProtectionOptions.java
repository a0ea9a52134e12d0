package org.tallystick.terminal.flow;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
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

    /** Bands that are in the file and silently not kept would be worse than none. */
    void warnOfPriceBands(Path file, Instruments defined, Consumer<String> warnings) {
        List<String> banded = defined.all().stream()
                .filter(spec -> spec.priceBandPct() != FlowRow.ABSENT)
                .map(InstrumentSpec::symbol)
                .toList();
        if (banded.isEmpty() && protection().hasPriceBands()) {
            warnings.accept(file + ": no instrument has a price_band_pct, so --price-bands has no effect");
        } else if (!banded.isEmpty() && !protection().hasPriceBands()) {
            warnings.accept(file + ": price_band_pct is enforced only with --price-bands (" + banded.get(0)
                    + (banded.size() == 1 ? "" : " and " + (banded.size() - 1) + " more") + ")");
        }
    }
}
