package org.tallystick.terminal.money;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.client.EventHandler;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.TextTable;
import org.tallystick.terminal.desk.AboutAccounts;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.JsonFields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally account positions}. */
@Command(
        name = "positions",
        description = {
            "Shows positions and profit, and of derivatives the margins and the liquidation price.",
            "They come from all trades of the event stream, by average cost, without fees and funding."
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
            description =
                    "Only open futures and perpetuals, without realized profit. It reads no events, so any key may ask.")
    private boolean onlyDerivatives;

    private final List<JsonFields> rows = new ArrayList<>();
    private final List<List<String>> lines = new ArrayList<>();

    /** By account and derivative: the value of all that was sold, less the value of all that was bought. */
    private final Map<Integer, Map<Integer, BigDecimal>> proceeds = new HashMap<>();

    @Override
    protected int run() {
        List<DeskDirectory.FirmAccount> accounts = accounts();
        if (!accounts.isEmpty() && (onlyDerivatives || !addFromEvents(accounts))) {
            LedgerView ledger = ledger(accounts);
            for (DeskDirectory.FirmAccount account : accounts) {
                ledger.positions(account.id()).stream()
                        .filter(Position::isOpen)
                        .forEach(it -> add(account, ledger.instrument(it.instrumentId()), it, null));
            }
        }
        if (isJson()) {
            return print(new JsonFields().put("positions", rows));
        }
        int columns = lines.stream().mapToInt(List::size).max().orElse(HEADINGS_WITHOUT_MARGIN);
        TextTable table = new TextTable(HEADINGS.subList(0, columns).toArray(String[]::new));
        lines.forEach(line -> table.row(Stream.concat(line.stream(), Stream.generate(() -> "-"))
                .limit(columns)
                .toArray()));
        return print(table, "no positions", "account", "symbol");
    }

    /** Returns false where the key may not read the events, and the lists have something to tell. */
    private boolean addFromEvents(List<DeskDirectory.FirmAccount> accounts) {
        try (MarketFeed feed = new MarketFeed()) {
            accounts.forEach(account -> proceeds.put(account.id(), new HashMap<>()));
            desk().read(feed.tap(proceedsKeeper(feed.ledger())), err());
            accounts.forEach(account -> addAccount(account, feed));
            return true;
        } catch (CommandFailure e) {
            if (!e.is(RejectReason.MISSING_ROLE)
                    || directory().cleared().values().stream().noneMatch(ClearedInstrument::isDerivative)) {
                throw e;
            }
            warn("only open derivatives are shown: other positions and realized profit need a key with the role view");
            return false;
        }
    }

    /** Close-outs and expiries change positions without a trade, so this follows the changes. */
    private EventHandler proceedsKeeper(LedgerView ledger) {
        PositionChangedDecoder event = new PositionChangedDecoder();
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        return (seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == PositionChangedDecoder.TEMPLATE_ID
                    && proceeds.containsKey(
                            event.wrapAndApplyHeader(buffer, offset, header).accountId())) {
                ClearedInstrument instrument = ledger.instrument(event.instrumentId());
                BigDecimal value = instrument
                        .quantity(new ExactNumber()
                                .read(buffer, event.offset() + PositionChangedDecoder.changeEncodingOffset()))
                        .multiply(instrument.price(event.price()))
                        .multiply(instrument.terms().multiplier());
                proceeds.get(event.accountId()).merge(instrument.id(), value.negate(), BigDecimal::add);
            }
        };
    }

    private void addAccount(DeskDirectory.FirmAccount account, MarketFeed feed) {
        Map<String, Runnable> bySymbol = new TreeMap<>();
        for (AccountPosition it : feed.positions().of(account.id())) {
            ClearedInstrument instrument = feed.ledger().instrument(it.book().instrumentId());
            if (instrument == null || !instrument.isDerivative()) {
                bySymbol.put(it.book().symbol(), () -> add(account, it));
            }
        }
        proceeds.get(account.id()).forEach((instrumentId, value) -> {
            ClearedInstrument instrument = feed.ledger().instrument(instrumentId);
            Position it = Objects.requireNonNullElseGet(
                    feed.ledger().position(account.id(), instrumentId), () -> flat(account, instrument));
            BigDecimal realized =
                    value.add(it.cost()).setScale(instrument.quote().decimals());
            bySymbol.put(instrument.symbol(), () -> add(account, instrument, it, realized));
        });
        bySymbol.values().forEach(Runnable::run);
    }

    private static Position flat(DeskDirectory.FirmAccount account, ClearedInstrument instrument) {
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

    private void add(DeskDirectory.FirmAccount account, AccountPosition it) {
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

    private void add(
            DeskDirectory.FirmAccount account, ClearedInstrument instrument, Position it, BigDecimal realized) {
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
