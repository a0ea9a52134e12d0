package org.tallystick.terminal.reference;

import org.tallystick.base.Phrases;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.desk.CommandFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code tally money} that change the settlement terms of a live derivative, and show the result. */
@SuppressWarnings("PMD.MissingStaticMethodInNonInstantiatableClass") // It holds nested commands only.
public final class SettlementCommands {
    private SettlementCommands() {}

    private static SettlementRequests ofKind(SafeguardRequests requests, ClearingKind kind, String what) {
        ClearedInstrument it = requests.derivative();
        if (it.terms().kind() != kind) {
            throw new CommandFailure(
                    RejectReason.UNSUPPORTED,
                    it.symbol() + " is a " + Phrases.word(it.terms().kind()) + ", and only a " + Phrases.word(kind)
                            + " has " + what + ".");
        }
        return new SettlementRequests(requests.instrument());
    }

    /** Lets {@code -3%} be a value, where the parser would take it for an unknown option. */
    static final class SignedPercent implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec spec) {
            spec.parser().unmatchedOptionsArePositionalParams(true);
            return spec;
        }
    }

    /** {@code tally money liquidation-fee}. */
    @Command(
            name = "liquidation-fee",
            description = {
                "Sets the fee that a liquidated account pays beyond the closing cost.",
                "The rest of its liquidation charge is refunded. A key needs the role money."
            },
            footer = "  tally money liquidation-fee BTC-PERP 0.5")
    public static final class Fee extends SafeguardCommands.OfDerivative {
        @Parameters(
                index = "1",
                paramLabel = "PERCENT",
                description =
                        "Of the liquidated value, at most the liquidation range. 'default' is 0.5, whatever the range.")
        private String fee;

        @Override
        protected int run() {
            SafeguardRequests requests = requests();
            new SettlementRequests(requests.instrument())
                    .fee(fee, requests.derivative().contract().rangePpm())
                    .send(desk(), "The liquidation fee is unchanged.");
            return show();
        }
    }

    /** {@code tally money funding-terms}. */
    @Command(
            name = "funding-terms",
            description = {
                "Sets a perpetual's funding period, and how often the exchange pays.",
                "What you leave out is unchanged. A key needs the role money."
            },
            footer = {
                "  tally money funding-terms BTC-PERP --period 8h --every 1h",
                "  tally money funding-terms BTC-PERP --every off"
            })
    public static final class Funding extends SafeguardCommands.OfDerivative {
        @Option(
                names = {"--period", "--funding-period"},
                paramLabel = "INTERVAL",
                description = "The time in which the whole premium is paid, like 8h.")
        private String period;

        @Option(
                names = {"--every", "--funding-every"},
                paramLabel = "INTERVAL",
                description = "Pay at each multiple of this time since 1970 in UTC; 'off' ends the schedule.")
        private String interval;

        @Override
        protected int run() {
            check(
                    period != null || interval != null,
                    "Name --period or --every. 'tally instrument show' has the current terms");
            ofKind(requests(), ClearingKind.PERPETUAL, "funding")
                    .funding(period, interval)
                    .send(desk(), "The funding terms are unchanged.");
            new SettlementView(requests().derivative()).warnOfFixedMark(desk().rulesVersion(), this::warn);
            return show();
        }
    }

    /** {@code tally money basis}. */
    @Command(
            name = "basis",
            modelTransformer = SignedPercent.class,
            description = {
                "Sets how far a future stands above or below its index.",
                "The mark price follows with the next index price, which can liquidate. Lower it as expiry nears. A key needs the role money."
            },
            footer = {"  tally money basis GOLD 3", "  tally money basis OIL -12.5 --max 15"})
    public static final class Basis extends SafeguardCommands.OfDerivative {
        @Parameters(
                index = "1",
                paramLabel = "PERCENT",
                description = "Of the index; negative for a discount, 0 for none.")
        private String percent;

        @Option(
                names = "--max",
                paramLabel = "PERCENT",
                description = "The largest basis to accept, up to 50; default: 10.")
        private String max;

        @Override
        protected int run() {
            ofKind(requests(), ClearingKind.FUTURE, "a basis")
                    .basis(percent, max)
                    .send(desk(), "The basis is unchanged.");
            warn("the basis applies from the next index price");
            return show();
        }
    }
}
