package org.tallystick.flow.run;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.ListedBalanceDecoder;
import org.tallystick.codecs.entry.ListedPositionDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.flow.CsvFile;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;

/** Makes {@code balances.csv} and {@code positions.csv} of the exchange's lists: the flow's accounts, and the exchange's own money. */
final class MoneyFiles {
    static final String BALANCES = "balances.csv";
    static final String POSITIONS = "positions.csv";

    private static final Comparator<Row> ORDER =
            Comparator.comparing(Row::kind).thenComparing(Row::account).thenComparing(Row::symbol);

    private final Instruments instruments;
    private final RowFeed feed;
    private final Map<Integer, Integer> indexById = new HashMap<>();
    private final List<Row> balances = new ArrayList<>();
    private final List<Row> positions = new ArrayList<>();
    private List<ListedBalanceDecoder> listedBalances = List.of();
    private List<ListedPositionDecoder> listedPositions = List.of();

    /** Walks through a list of the exchange. */
    interface Lists {
        <D extends MessageDecoderFlyweight> List<D> all(Listing listing, Supplier<D> entry) throws IOException;
    }

    private record Row(String kind, String account, String symbol, List<String> figures) {}

    /** Asks for the lists without a time, so that nothing becomes due. A flow without assets asks for nothing. */
    MoneyFiles(Instruments instruments, RowFeed feed, Lists lists) throws IOException {
        this.instruments = instruments;
        this.feed = feed;
        if (!instruments.hasAssets()) {
            return;
        }
        for (int i = 0; i < instruments.count(); i++) {
            indexById.put(feed.numbers.instrumentId(i), i);
        }
        Listing listing = feed.beginLists();
        listedBalances = lists.all(listing.begin(ListKind.BALANCES), ListedBalanceDecoder::new);
        listedPositions = lists.all(listing.begin(ListKind.POSITIONS), ListedPositionDecoder::new);
        feed.endLists();
    }

    private void add(ListedBalanceDecoder entry, IntFunction<String> symbols) {
        String account = switch (entry.ledgerAccount()) {
            case CASH -> feed.accountName(entry.accountId());
            case POOL -> indexById.containsKey(entry.instrumentId()) ? symbols.apply(entry.instrumentId()) : null;
            default -> "";
        };
        if (account == null || !indexById.containsKey(entry.assetId())) {
            return;
        }
        String kind = switch (entry.ledgerAccount()) {
            case CASH -> "ACCOUNT";
            case FEES -> "FEES";
            default -> "POOL";
        };
        int decimals = spec(entry.assetId()).qtyDecimals();
        balances.add(new Row(
                kind,
                account,
                spec(entry.assetId()).symbol(),
                List.of(
                        DecimalText.toString(entry.balance(), decimals),
                        DecimalText.toString(entry.hold(), decimals),
                        wide(entry, ListedBalanceDecoder.marginEncodingOffset(), decimals)
                                .toPlainString(),
                        wide(entry, ListedBalanceDecoder.availableEncodingOffset(), decimals)
                                .toPlainString())));
    }

    private void add(ListedPositionDecoder entry, IntFunction<String> symbols) {
        boolean isHouse = entry.accountId() == Contract.HOUSE;
        String account = isHouse ? "" : feed.accountName(entry.accountId());
        if (account == null || !indexById.containsKey(entry.instrumentId())) {
            return;
        }
        InstrumentSpec spec = spec(entry.instrumentId());
        int decimals = instruments.amountDecimals(indexById.get(entry.instrumentId()));
        BigDecimal quantity = wide(entry, ListedPositionDecoder.positionEncodingOffset(), spec.qtyDecimals());
        BigDecimal unsettled = wide(entry, ListedPositionDecoder.unsettledEncodingOffset(), decimals);
        if (quantity.signum() != 0 || unsettled.signum() != 0) {
            positions.add(new Row(
                    isHouse ? "HOUSE" : "ACCOUNT",
                    account,
                    symbols.apply(entry.instrumentId()),
                    List.of(
                            quantity.toPlainString(),
                            DecimalText.toString(entry.markPrice(), spec.priceDecimals()),
                            wide(entry, ListedPositionDecoder.unrealisedEncodingOffset(), decimals)
                                    .toPlainString(),
                            unsettled.toPlainString(),
                            wide(entry, ListedPositionDecoder.initialEncodingOffset(), decimals)
                                    .toPlainString(),
                            wide(entry, ListedPositionDecoder.maintenanceEncodingOffset(), decimals)
                                    .toPlainString(),
                            entry.liquidationPrice() == FlowRow.ABSENT
                                    ? ""
                                    : DecimalText.toString(entry.liquidationPrice(), spec.priceDecimals()))));
        }
    }

    private InstrumentSpec spec(int id) {
        return instruments.get(indexById.get(id));
    }

    private static BigDecimal wide(MessageDecoderFlyweight entry, int fieldOffset, int decimals) {
        return new BigDecimal(
                new ExactNumber()
                        .read(entry.buffer(), entry.offset() + fieldOffset)
                        .toBigInteger(),
                decimals);
    }

    /** The symbols are those after the last row, by id. */
    void write(Path folder, IntFunction<String> symbols) throws IOException {
        listedBalances.forEach(entry -> add(entry, symbols));
        listedPositions.forEach(entry -> add(entry, symbols));
        if (instruments.hasAssets()) {
            write(folder.resolve(BALANCES), "kind,account,asset,balance,hold,margin,available", balances);
            write(
                    folder.resolve(POSITIONS),
                    "kind,account,symbol,qty,mark,unrealised,unsettled,initial,maintenance,liquidation_price",
                    positions);
        }
    }

    private static void write(Path file, String header, List<Row> rows) throws IOException {
        rows.sort(ORDER);
        try (CsvFile csv = new CsvFile(file, header)) {
            for (Row row : rows) {
                csv.text(row.kind).userText(row.account).userText(row.symbol);
                row.figures.forEach(csv::text);
                csv.endRow();
            }
        }
    }
}
