package org.tallystick.perf.mix;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;

/** A mix by its name, or a flow's file; each market needs a mix of its own. */
public record MixChoice(String name) {
    private static final String RESTING = "orders";
    private static final String CROSSING = "trades";

    /** Checks the name; throws an {@link IllegalArgumentException} that lists the names there are. */
    public static MixChoice of(String name) {
        if (!names().contains(name) && !name.endsWith(".csv") && !name.endsWith(".csv.gz")) {
            throw new IllegalArgumentException(
                    "there is no mix '" + name + "', there are " + String.join(", ", names()) + ", and flows: X.csv");
        }
        return new MixChoice(name);
    }

    private static Stream<FlowProfile> profiles() {
        return Stream.of(FlowProfile.values()).filter(FlowProfile::isPlainBook);
    }

    private static List<String> names() {
        List<String> names = new ArrayList<>(List.of(RESTING, CROSSING));
        profiles().map(FlowProfile::label).forEach(names::add);
        return names;
    }

    /** Makes the mix, in front of its first message. */
    public Mix create() throws IOException {
        if (name.equals(RESTING)) {
            return new RestingOrders();
        } else if (name.equals(CROSSING)) {
            return new TradedBook(0, Side.BUY, Side.SELL);
        }
        Optional<FlowProfile> profile =
                profiles().filter(each -> each.label().equals(name)).findFirst();
        return new FlowMix(profile.isPresent() ? new GeneratedRows(profile.get()) : new RecordedRows(Path.of(name)));
    }

    /** A sentence for the conditions of a run. */
    public String describe() throws IOException {
        try (Mix mix = create()) {
            return "mix '" + Path.of(name).getFileName() + "': " + mix.describe();
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /** Rows that are generated. */
    record GeneratedRows(FlowProfile profile, FlowGenerator generator) implements FlowRows {
        private static final long SEED = 1;

        GeneratedRows(FlowProfile profile) {
            this(profile, new FlowGenerator(profile, Long.MAX_VALUE, SEED));
        }

        @Override
        public String describe() {
            return "generated flow '" + profile.label() + "' of seed " + SEED + " (" + profile.description() + ")";
        }

        @Override
        public Instruments instruments() {
            return generator.instruments();
        }

        @Override
        public List<String> accounts() {
            return List.of("");
        }

        @Override
        public void next(FlowRow row) {
            generator.next(row);
        }

        @Override
        public void close() {}
    }
}
