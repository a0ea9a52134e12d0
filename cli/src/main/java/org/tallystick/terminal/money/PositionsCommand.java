package org.tallystick.terminal.money;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.desk.AboutAccounts;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.OwnPast;
import org.tallystick.terminal.desk.ShardScope;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally account positions}. */
@Command(
        name = "positions",
        description = {
            "Shows positions and profit, and of derivatives the margins and the liquidation price.",
            "They come from all trades, by average cost, without fees and funding."
                    + " What is open is valued at the last trade price, and a derivative at its mark."
        },
        footer = {"  tally account positions --as ALICE", "  tally account positions --derivatives"})
public final class PositionsCommand extends AboutAccounts {
    private static final List<String> HEADINGS = List.of(
            "account",
            "symbol",
            "position",
            "average",
            "realized",
            "unrealized",
            "mark",
            "unsettled",
            "initial",
            "maintenance",
            "liquidation");
    private static final int HEADINGS_WITHOUT_MARGIN = 6;
    private static final int AVERAGE_DECIMALS = 9;

    @Option(
            names = "--derivatives",
            description = "Only open futures and perpetuals, without realized profit. Any key may ask for these.")
    private boolean onlyDerivatives;

    private final List<JsonFields> rows = new ArrayList<>();
    private final List<List<String>> lines = new ArrayList<>();

    @Override
    protected ShardScope scope() {
        return ShardScope.LIST;
    }

    @Override
    protected int run() {
        rows.clear();
        lines.clear();
        List<CommandFailure> gaps = new ArrayList<>();
        List<NameDirectory.Account> accounts = accounts();
        List<NameDirectory.Account> listed =
                accounts.isEmpty() || onlyDerivatives ? accounts : addFromFeed(accounts, gaps);
        if (!listed.isEmpty()) {
            LedgerView ledger = ledger(listed);
            for (NameDirectory.Account account : listed) {
                ledger.positions(account.id()).stream()
                        .filter(Position::isOpen)
                        .forEach(it -> add(account, ledger.instrument(it.instrumentId()), it, null));
            }
        }
        if (isJson()) {
            JsonFields json = new JsonFields().put("positions", List.copyOf(rows));
            return gaps.isEmpty() ? print(json) : fail(json, gaps.get(0));
        }
        int columns = lines.stream().mapToInt(List::size).max().orElse(HEADINGS_WITHOUT_MARGIN);
        TextTable table = new TextTable(HEADINGS.subList(0, columns).toArray(String[]::new));
        lines.forEach(line -> table.row(Stream.concat(line.stream(), Stream.generate(() -> "-"))
                .limit(columns)
                .toArray()));
        int exitCode = print(table, "no positions", "account", "symbol");
        return gaps.isEmpty() ? exitCode : fail(new JsonFields(), gaps.get(0));
    }

    /** Returns the accounts that the key may not read in a feed, and for which the lists have data. An unavailable feed adds to the gaps. */
    private List<NameDirectory.Account> addFromFeed(List<NameDirectory.Account> accounts, List<CommandFailure> gaps) {
        int ownId = directory().self().id();
        MarketFeed whole =
                desk().isThroughGateway() && accounts.stream().anyMatch(each -> each.participantId() != ownId)
                        ? desk().past().wholeMarket()
                        : null;
        try (MarketFeed feed = whole == null ? new MarketFeed() : whole) {
            if (whole == null) {
                desk().read(feed, err());
            }
            accounts.forEach(account -> addAccount(account, feed));
            List<NameDirectory.Account> others = accounts.stream()
                    .filter(account -> !OwnPast.has(feed, account))
                    .toList();
            if (!others.isEmpty()) {
                warn("of other participants only open derivatives are shown: the rest needs a key with the role view");
            }
            return others;
        } catch (CommandFailure e) {
            if (!e.is(RejectReason.MISSING_ROLE) && !(e.isUnavailable() && desk().isConnected())
                    || directory().cleared().values().stream().noneMatch(ClearedInstrument::isDerivative)) {
                throw e;
            }
            String lack = "only open derivatives are shown: " + e.getMessage();
            if (e.isUnavailable()) {
                gaps.add(e.saying(lack + "\nAdd --derivatives if these are enough."));
            } else {
                warn(lack);
            }
            return accounts;
        }
    }

    private void addAccount(NameDirectory.Account account, MarketFeed feed) {
        for (AccountPosition traded : feed.positions().of(account.id())) {
            ClearedInstrument instrument =
                    feed.ledger().instrument(traded.book().instrumentId());
            if (instrument == null || !instrument.isDerivative()) {
                add(account, traded);
            } else {
                Position it = Objects.requireNonNullElseGet(
                        feed.ledger().position(account.id(), instrument.id()), () -> flat(account, instrument));
                BigDecimal proceeds = traded.cash().multiply(instrument.terms().multiplier());
                add(
                        account,
                        instrument,
                        it,
                        proceeds.add(it.cost()).setScale(instrument.quote().decimals()));
            }
        }
    }

    private static Position flat(NameDirectory.Account account, ClearedInstrument instrument) {
        BigDecimal none = instrument.quantity(new ExactNumber());
        BigDecimal zero = instrument.quote().amount(0);
        return new Position(
                account.id(),
                instrument.id(),
                instrument.symbol(),
                instrument.quote(),
                none,
                instrument.mark(),
                zero,
                zero,
                zero,
                zero,
                zero,
                zero,
                none,
                none,
                null);
    }

    private void add(NameDirectory.Account account, AccountPosition it) {
        int decimals = it.book().priceDecimals();
        rows.add(json(account)
                .put("symbol", it.book().symbol())
                .put("quantity", it.quantity())
                .put("averagePrice", it.averagePrice())
                .put("realizedProfit", it.realizedProfit())
                .put("unrealizedProfit", it.unrealizedProfit()));
        lines.add(List.of(
                label(account),
                it.book().symbol(),
                it.quantity().toPlainString(),
                rounded(it.averagePrice(), decimals + 2),
                rounded(it.realizedProfit(), Math.max(2, decimals)),
                rounded(it.unrealizedProfit(), Math.max(2, decimals))));
    }

    private void add(NameDirectory.Account account, ClearedInstrument instrument, Position it, BigDecimal realized) {
        int decimals = instrument.contract().units().priceDecimals();
        BigDecimal average = it.quantity().signum() == 0
                ? null
                : it.cost()
                        .divide(
                                it.quantity().multiply(instrument.terms().multiplier()),
                                decimals + AVERAGE_DECIMALS,
                                RoundingMode.DOWN)
                        .stripTrailingZeros();
        rows.add(json(account)
                .put("symbol", it.symbol())
                .put("quantity", it.quantity())
                .put("averagePrice", average == null ? null : average.setScale(Math.max(decimals, average.scale())))
                .put("realizedProfit", realized)
                .put("unrealizedProfit", it.unrealised())
                .put("asset", it.asset().symbol())
                .put("mark", it.mark())
                .put("unsettled", it.unsettled())
                .put("initialMargin", it.initial())
                .put("maintenanceMargin", it.maintenance())
                .put("liquidationPrice", it.liquidationPrice()));
        List<String> line = new ArrayList<>(
                List.of(label(account), it.symbol(), it.quantity().toPlainString(), rounded(average, decimals + 2)));
        Stream.of(
                        realized,
                        it.unrealised(),
                        it.mark(),
                        it.unsettled(),
                        it.initial(),
                        it.maintenance(),
                        it.liquidationPrice())
                .map(Amounts::text)
                .forEach(line::add);
        lines.add(line);
    }

    private static String rounded(BigDecimal value, int decimals) {
        return Amounts.text(value == null ? null : value.setScale(decimals, RoundingMode.HALF_EVEN));
    }
}
