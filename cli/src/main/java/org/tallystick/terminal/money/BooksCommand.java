package org.tallystick.terminal.money;

import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.Balance;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.ListedRestoreDecoder;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.status.StatusReader;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.reference.SafeguardsView;
import picocli.CommandLine.Command;

/** {@code tally money books}. */
@Command(
        name = "books",
        description = {
            "Shows where the money of each asset is, and the positions of the liquidation account.",
            "It is for operators, auditors and consumers. While the market trades, the rows need not be of one moment."
        },
        footer = "  tally money books")
final class BooksCommand extends DeskCommand {
    private static final List<NameDirectory.Role> READERS =
            List.of(NameDirectory.Role.OPERATOR, NameDirectory.Role.AUDITOR, NameDirectory.Role.CONSUMER);

    @Override
    protected ShardScope scope() {
        return ShardScope.LIST;
    }

    @Override
    protected int run() {
        if (READERS.stream().noneMatch(directory().self()::has)) {
            throw new CommandFailure(
                    RejectReason.NOT_AUTHORIZED,
                    "Only operators, auditors and consumers see the ledger. " + desk().participant()
                            + " sees its own money with 'tally account balances'.");
        }
        LedgerView ledger = desk().ledger(LedgerListing::ofAll);
        TextTable assetTable = new TextTable("asset", "accounts", "on hold", "fees", "common fund", "funds", "total");
        Map<Asset, List<Balance>> byAsset = ledger.balances().stream().collect(Collectors.groupingBy(Balance::asset));
        List<JsonFields> assets = ledger.assets().stream()
                .map(asset -> addAsset(assetTable, asset, byAsset.getOrDefault(asset, List.of())))
                .toList();
        TextTable derivativeTable = new TextTable(
                "derivative", "asset", "mark", "fund", "liquidation position", "unsettled", SafeguardsView.STATUS);
        List<JsonFields> derivatives = ledger.instruments().stream()
                .filter(each -> each.isDerivative() && !each.isExpired())
                .map(each -> addDerivative(derivativeTable, each, ledger.position(Contract.HOUSE, each.id())))
                .toList();
        List<JsonFields> unreconciled = desk().list(ListKind.SHARDS, ListedRestoreDecoder::new).stream()
                .filter(each -> each.held() != 0 || each.differences() > 0)
                .map(this::warnOf)
                .toList();
        if (isJson()) {
            JsonFields json = new JsonFields().put("assets", assets).put("derivatives", derivatives);
            return print(unreconciled.isEmpty() ? json : json.put("unreconciled", unreconciled));
        }
        print(assetTable, "no assets", "asset");
        if (!derivatives.isEmpty()) {
            if (!isUnited()) {
                say("");
            }
            print(derivativeTable, "", "derivative", "asset", SafeguardsView.STATUS);
        }
        return ExitCodes.DONE;
    }

    private JsonFields warnOf(ListedRestoreDecoder restore) {
        warn(restore.held() != 0 ? StatusReader.MONEY_HELD : StatusReader.UNBOOKED);
        return new JsonFields().put("held", restore.held() != 0).put("differences", restore.differences());
    }

    private static JsonFields addAsset(TextTable table, Asset asset, List<Balance> balances) {
        Map<LedgerAccount, BigDecimal> sums = new EnumMap<>(LedgerAccount.class);
        BigDecimal zero = asset.amount(0);
        for (Balance each : balances) {
            sums.merge(each.kind(), each.balance(), BigDecimal::add);
        }
        BigDecimal accounts = sums.getOrDefault(LedgerAccount.CASH, zero);
        BigDecimal hold = balances.stream().map(Balance::hold).reduce(zero, BigDecimal::add);
        BigDecimal fees = sums.getOrDefault(LedgerAccount.FEES, zero);
        BigDecimal commonPool = sums.getOrDefault(LedgerAccount.COMMON_POOL, zero);
        BigDecimal pools = sums.getOrDefault(LedgerAccount.POOL, zero);
        BigDecimal total = sums.values().stream().reduce(zero, BigDecimal::add);
        table.row(asset.symbol(), accounts, hold, fees, commonPool, pools, total);
        return new JsonFields()
                .put("asset", asset.symbol())
                .put("accounts", accounts)
                .put("hold", hold)
                .put("fees", fees)
                .put("commonPool", commonPool)
                .put("pools", pools)
                .put("total", total);
    }

    private static JsonFields addDerivative(TextTable table, ClearedInstrument instrument, Position house) {
        BigDecimal quantity = house == null ? instrument.quantity(new ExactNumber()) : house.quantity();
        BigDecimal unsettled = house == null ? instrument.quote().amount(0) : house.unsettled();
        SafeguardsView safeguards = new SafeguardsView(instrument);
        table.row(
                instrument.symbol(),
                instrument.quote().symbol(),
                Amounts.text(instrument.mark()),
                instrument.pool(),
                quantity,
                unsettled,
                safeguards.status());
        return safeguards.addTo(new JsonFields()
                .put("symbol", instrument.symbol())
                .put("asset", instrument.quote().symbol())
                .put("mark", instrument.mark())
                .put("pool", instrument.pool())
                .put("housePosition", quantity)
                .put("houseUnsettled", unsettled));
    }
}
