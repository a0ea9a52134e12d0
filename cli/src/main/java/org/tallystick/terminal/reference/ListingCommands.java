package org.tallystick.terminal.reference;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.tallystick.admin.InstrumentMove;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.terminal.desk.AboutInstrument;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands that change an instrument and need more than the dictionary gives. */
@SuppressWarnings("PMD.MissingStaticMethodInNonInstantiatableClass") // It holds nested commands only.
final class ListingCommands {
    private ListingCommands() {}

    @Command(
            name = "amend",
            description = {
                "Changes an instrument's tick, lot, order sizes, fees or name while it trades.",
                "Stops are rounded to a new tick, from version 5 of the rules. Other orders that do not fit the new tick or lot are cancelled, and so are buys that cannot fund a higher fee. All others keep their priority. A key needs the role market, and for a derivative's tick also money."
            },
            footer = {
                "  tally instrument amend ABC --tick 0.05",
                "  tally instrument amend ETH-USD --maker-fee 0 --taker-fee 0.1"
            })
    static final class Amend extends AboutInstrument {

        @Option(names = "--tick", paramLabel = "PRICE", description = "The step of prices.")
        private String tick;

        @Option(names = "--lot", paramLabel = "QUANTITY", description = "The step of quantities.")
        private String lot;

        @Option(
                names = "--min-qty",
                paramLabel = "QUANTITY",
                description = "The smallest order; default: adjusted to the lot.")
        private String min;

        @Option(
                names = "--max-qty",
                paramLabel = "QUANTITY",
                description = "The largest order; default: adjusted to the lot.")
        private String max;

        @Option(names = "--maker-fee", paramLabel = "PERCENT", description = "Negative for a rebate.")
        private String makerFee;

        @Option(names = "--taker-fee", paramLabel = "PERCENT", description = "At least the maker's fee or rebate.")
        private String takerFee;

        @Option(
                names = {"--name", "--description"},
                paramLabel = "TEXT",
                description = "Up to 40 characters. 'instrument rename' changes the symbol.")
        private String name;

        @Override
        protected int run() {
            check(
                    Stream.of(tick, lot, min, max, makerFee, takerFee, name).anyMatch(Objects::nonNull),
                    "Say what to change, for example with --tick or --taker-fee");
            check(name == null || !name.isEmpty(), "--name must not be empty");
            Tradable old = instrument();
            Map<String, String> before = terms(old);
            new OperatorRequest("AmendRequest", old)
                    .units("tickSize", units("--tick", tick, old.priceDecimals()))
                    .units("lotSize", units("--lot", lot, old.qtyDecimals()))
                    .units("minQty", units("--min-qty", min, old.qtyDecimals()))
                    .units("maxQty", units("--max-qty", max, old.qtyDecimals()))
                    .units("makerFeePpm", rate("--maker-fee", makerFee))
                    .units("takerFeePpm", rate("--taker-fee", takerFee))
                    .set("description", name)
                    .send(desk(), symbol + " was not changed.");
            JsonFields json = new JsonFields().put("instrumentId", old.id()).put("symbol", symbol);
            StringJoiner changes = new StringJoiner(", ", "amended " + symbol + ": ", "")
                    .setEmptyValue(symbol + " already had these terms");
            terms(instrument()).forEach((key, value) -> {
                json.put(key, value);
                if (!value.equals(before.get(key))) {
                    changes.add(WireSchema.snake(key).replace('_', ' ') + " " + value
                            + (before.get(key).isEmpty() ? "" : " (was " + before.get(key) + ")"));
                }
            });
            return isJson() ? print(json) : print(changes.toString());
        }

        private Map<String, String> terms(Tradable it) {
            Map<String, String> terms = new LinkedHashMap<>();
            terms.put("tick", it.priceText(it.tickSize()));
            terms.put("lot", it.quantityText(it.lotSize()));
            terms.put("minQuantity", it.quantityText(it.minQty()));
            terms.put("maxQuantity", it.quantityText(it.maxQty()));
            terms.put("description", it.description());
            ClearedInstrument cleared = directory().cleared().get(it.id());
            if (cleared != null) {
                terms.put(
                        "makerFeePercent",
                        MarginOptions.percentNumber(cleared.terms().makerFeePpm()));
                terms.put(
                        "takerFeePercent",
                        MarginOptions.percentNumber(cleared.terms().takerFeePpm()));
            }
            return terms;
        }

        private long units(String option, String text, int decimals) {
            if (text == null) {
                return OperatorCommand.ABSENT;
            }
            long units = DecimalText.parse(text, decimals);
            check(
                    units != DecimalText.TOO_MANY_DECIMALS,
                    option + " " + text + ": " + symbol + " has " + decimals
                            + " decimals there, which cannot change. For more, delist it and add it again");
            check(units > 0, option + " " + text + ": expected a number above 0");
            return units;
        }

        private static long rate(String option, String percent) {
            return percent == null
                    ? OperatorCommand.ABSENT
                    : MarginOptions.ppm(option, percent, -Contract.MILLION, Contract.MILLION);
        }
    }

    @Command(
            name = "move",
            description = {
                "Moves an instrument to another shard: delists it, and lists it there with the same terms.",
                "Its orders are cancelled, and money stays on its shard. Repeat the command to complete an interrupted move."
            },
            footer = "  tally instrument move ABC --to 1")
    static final class Move extends AboutInstrument {

        @Option(names = "--to", paramLabel = "SHARD", required = true, description = "Its new shard.")
        private int target;

        @Option(
                names = "--price",
                paramLabel = "PRICE",
                description = "The final price, which a derivative with open positions needs.")
        private String price;

        @Override
        protected ShardScope scope() {
            return ShardScope.OWN.alsoWithShardOption();
        }

        @Override
        protected int run() {
            check(shards() != null, "A move needs an exchange with several shards");
            InstrumentMove.Moved moved = shards().move(symbol, target)
                    .run(it ->
                            price == null ? OperatorCommand.ABSENT : Amounts.price(it, Amounts.number("price", price)));
            moved.notes().forEach(this::warn);
            return isJson()
                    ? print(new JsonFields()
                            .put("symbol", symbol)
                            .put("shard", target)
                            .put("instrumentId", moved.id())
                            .put("notes", moved.notes()))
                    : print("moved " + symbol + " to shard " + target);
        }
    }
}
