package org.tallystick.terminal.money;

import java.util.List;
import org.tallystick.admin.Definition;
import org.tallystick.admin.ShardRules;
import org.tallystick.admin.internal.ListingChoice;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.reference.OperatorRequest;
import org.tallystick.terminal.reference.SafeguardCommands;
import org.tallystick.terminal.reference.SettlementCommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally money}. The data dictionary adds the commands that need no class. */
@Command(
        name = "money",
        description = "Defines assets, moves money, sets mark prices, and shows the exchange's ledger.",
        subcommands = {
            MoneyCommand.AddAsset.class,
            MoneyCommand.ListAssets.class,
            BooksCommand.class,
            FreezesCommand.class,
            FeedCommand.class,
            MoneyCommand.Mark.class,
            SafeguardCommands.Terms.class,
            SafeguardCommands.Budget.class,
            SafeguardCommands.Guard.class,
            SafeguardCommands.Confirm.class,
            SettlementCommands.Fee.class,
            SettlementCommands.Funding.class,
            SettlementCommands.Basis.class,
            SendCommand.class
        },
        footer = {
            "  tally money asset USD 2",
            "  tally money deposit USD ALICE 1000 --reference 4711",
            "  tally money transfer USD ALICE hedge 250 --as ALICE",
            "  tally money insure BTC-PERP 5000",
            "  tally money payout USD fees 12.50",
            "  tally money funding BTC-PERP --rate 0.0001"
        })
public final class MoneyCommand extends CommandGroup {
    static JsonFields json(Asset asset) {
        return new JsonFields()
                .put("assetId", asset.id())
                .put("asset", asset.symbol())
                .put("decimals", asset.decimals());
    }

    @Command(
            name = "asset",
            description = {"Defines an asset.", "It cannot be changed later. A key needs the role market."},
            footer = {"  tally money asset USD 2", "  tally money asset BTC 8"})
    static final class AddAsset extends DeskCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "Its symbol, which no instrument may have.")
        private String symbol;

        @Parameters(index = "1", paramLabel = "DECIMALS", description = "Decimals of its smallest unit, 0 to 18.")
        private int decimals;

        @Option(names = "--id", paramLabel = "N", description = "Its number; default: the highest free one.")
        private String id;

        @Override
        protected ShardScope scope() {
            return ShardScope.defining(Definition.Kind.ASSET);
        }

        @Override
        protected boolean givesGenesis() {
            return true;
        }

        @Override
        protected int run() {
            checkName("symbol", symbol);
            check(
                    decimals >= 0 && decimals <= DecimalText.MAX_DECIMALS,
                    "An asset has 0 to " + DecimalText.MAX_DECIMALS + " decimals, not " + decimals);
            OperatorRequest request = new OperatorRequest("AssetDefinition")
                    .set("newId", id)
                    .set("symbol", symbol)
                    .set("decimals", Integer.toString(decimals));
            if (shardRules() == null) {
                request.send(desk(), "The asset " + symbol + " was not added.");
            } else if (!addOnShard().isNew() && !isJson()) {
                return print("the asset " + symbol + " already exists");
            }
            Asset asset = directory().asset(symbol);
            return isJson()
                    ? print(json(asset))
                    : print("added the asset " + symbol + ": smallest unit "
                            + asset.amount(1).toPlainString());
        }

        private ShardRules.Defined addOnShard() {
            Definition wanted = Definition.asset(symbol, decimals, id == null ? 0 : Integer.parseInt(id));
            return directory()
                    .add(shardRules(), wanted, number -> desk().session().defineAsset(number, symbol, decimals));
        }
    }

    @Command(name = "assets", description = "Lists the assets.", footer = "  tally money assets")
    static final class ListAssets extends DeskCommand {
        @Override
        protected ShardScope scope() {
            return ShardScope.SHARED_LIST;
        }

        @Override
        protected int run() {
            List<Asset> all = orNone(() -> directory().assets());
            if (isJson()) {
                return print(new JsonFields()
                        .put("assets", all.stream().map(MoneyCommand::json).toList()));
            }
            TextTable table = new TextTable("number", "asset", "decimals");
            all.forEach(each -> table.row(Integer.toString(each.id()), each.symbol(), each.decimals()));
            return print(table, "no assets; add one with 'tally money asset USD 2'", "asset");
        }
    }

    @Command(
            name = "mark",
            description = {
                "Sets the mark price of a derivative, and starts a settlement cycle.",
                "The cycle settles all positions, and liquidates those without enough money. A key needs"
                        + " the role money."
            },
            footer = {"  tally money mark BTC-PERP 64000.50", "  tally money mark BTC-PERP"})
    static final class Mark extends DeskCommand {
        @Parameters(index = "0", paramLabel = "SYMBOL", description = "A future or a perpetual.")
        private String symbol;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "PRICE",
                description = "Default: the median of best bid, best ask and last trade price, which needs an index.")
        private String price;

        @Option(names = "--price", paramLabel = "PRICE", description = "The same as an option.")
        private String priceOption;

        @Override
        protected ShardScope scope() {
            return ShardScope.ofSymbol(symbol);
        }

        @Override
        protected int run() {
            check(price == null || priceOption == null, "The price is given twice");
            OperatorRequest request = new OperatorRequest("MarkRequest")
                    .set("instrumentId", symbol)
                    .set("price", price == null ? priceOption : price);
            String lead = "The mark of " + symbol + " is unchanged.";
            if (price == null && priceOption == null && lacksIndex(cleared())) {
                throw new CommandFailure(
                        RejectReason.NO_REFERENCE_PRICE,
                        lead + " " + ListingChoice.INDEX.cause()
                                + " Give the mark price, or first an index price with 'tally money index'.");
            }
            request.send(desk(), lead);
            ClearedInstrument now = cleared();
            return isJson()
                    ? print(new JsonFields()
                            .put("symbol", symbol)
                            .put("mark", now.mark())
                            .put("pool", now.pool()))
                    : print(symbol + ": mark " + now.mark().toPlainString() + ", insurance fund "
                            + now.quote().text(now.pool()));
        }

        /** Null if the instrument is not cleared. */
        private ClearedInstrument cleared() {
            return directory().cleared().get(directory().instrument(symbol).id());
        }

        private static boolean lacksIndex(ClearedInstrument instrument) {
            return instrument != null && instrument.isUnprotected();
        }
    }
}
