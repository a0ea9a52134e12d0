package org.tallystick.terminal.reference;

import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code tally money} that change the safeguards of a live derivative, and show the result. */
@SuppressWarnings("PMD.MissingStaticMethodInNonInstantiatableClass") // It holds nested commands only.
public final class SafeguardCommands {
    private SafeguardCommands() {}

    @Command
    abstract static class OfDerivative extends DeskCommand {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = "A future or a perpetual.")
        private String symbol;

        @Override
        protected ShardScope scope() {
            return ShardScope.ofSymbol(symbol);
        }

        final SafeguardRequests requests() {
            return new SafeguardRequests(desk(), directory().instrument(symbol));
        }

        final int show() {
            ClearedInstrument now = requests().derivative();
            return isJson()
                    ? print(new JsonFields().put("symbol", symbol).put("clearing", ClearingView.json(now)))
                    : print(
                            new ClearingView(now).addTo(new TextTable("symbol", symbol), desk().hasFairClearing()),
                            "",
                            "symbol",
                            symbol);
        }
    }

    /** {@code tally money terms}. */
    @Command(
            name = "terms",
            description = {
                "Replaces the margins, liquidation (house) range or price age of a derivative.",
                "Other settings are unchanged. The value 'off' removes the further tiers, the liquidation"
                        + " range or the price age.",
                "A settlement cycle follows, so higher margins can liquidate at once. A key needs the role money."
            },
            footer = {
                "  tally money terms BTC-PERP --margin 12/6 --tier 1000000:20/10",
                "  tally money terms BTC-PERP --max-price-age 30s --tier off"
            })
    public static final class Terms extends OfDerivative {
        @Mixin
        private MarginOptions margins;

        @Override
        protected int run() {
            check(
                    margins.isGiven(),
                    "Name --margin, --tier, --house-range or --max-price-age. 'tally instrument show' has"
                            + " the current terms");
            requests().terms(margins, "The terms are unchanged.");
            return show();
        }
    }

    /** {@code tally money budget}. */
    @Command(
            name = "budget",
            description = {
                "Sets what the insurance fund may spend on liquidation orders each day.",
                "Fewer traders are then deleveraged, but traders can take the whole budget. A key needs the role money."
            },
            footer = "  tally money budget BTC-PERP 1000")
    public static final class Budget extends OfDerivative {
        @Parameters(
                index = "1",
                paramLabel = "AMOUNT",
                description = "In the quote asset, for each UTC day; 0 for none.")
        private String amount;

        @Override
        protected int run() {
            requests().budget(amount, "The budget is unchanged.");
            return show();
        }
    }

    /** {@code tally money guard}. Its request removes the guard if it has no rate, so here that takes a word. */
    @Command(
            name = "guard",
            description = {
                "Sets how far an index, mark or final price may jump without confirmation.",
                "While a price is held, orders must reduce a position. A key needs the role market or money."
            },
            footer = {"  tally money guard BTC-PERP 10", "  tally money guard BTC-PERP off"})
    public static final class Guard extends OfDerivative {
        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "PERCENT",
                description = "Of the last accepted price; 'off' removes the guard.")
        private String rate;

        @Option(names = "--max-jump", paramLabel = "PERCENT", description = "The same as an option.")
        private String rateOption;

        @Override
        protected int run() {
            check(
                    rate != null || rateOption != null,
                    "Give a percentage, or 'off'. 'tally instrument show' has the current guard");
            check(rate == null || rateOption == null, "The percentage is given twice");
            requests()
                    .guard(
                            SafeguardRequests.maxJump(rate == null ? rateOption : rate),
                            "The price guard is unchanged.");
            return show();
        }
    }

    /** {@code tally money confirm}. */
    @Command(
            name = "confirm",
            description = {
                "Applies the price that the price guard has rejected.",
                "Check it first: it can liquidate positions, and cannot be undone. A key needs the role money."
            },
            footer = "  tally money confirm BTC-PERP 52000")
    public static final class Confirm extends OfDerivative {
        @Parameters(
                index = "1",
                paramLabel = "PRICE",
                description = "The held price, or one within the guard's rate of it.")
        private String price;

        @Override
        protected int run() {
            SafeguardRequests requests = requests();
            String held = new SafeguardsView(requests.derivative()).held();
            new OperatorRequest("PriceConfirmationRequest", requests.instrument())
                    .set("price", price)
                    .send(desk(), "Nothing was confirmed" + (held == null ? "." : " (" + held + ")."));
            return show();
        }
    }
}
