package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.tallystick.archive.store.Candle;
import org.tallystick.archive.store.ResetTimes;
import org.tallystick.archive.store.Timescale;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/** The public data of one asset. */
final class AssetMarket {

    /** A line of the watch list; the candles are those of the last two days with trades, or null. The last price stands in for a day that is not known whole. */
    record Ticker(
            Asset asset,
            String phase,
            long bid,
            long ask,
            long mark,
            boolean isUnprotected,
            boolean isStale,
            long last,
            Candle day,
            Candle dayBefore) {
        /** It follows from the rest of the market. */
        static final Format<Ticker> FORMAT = new Format<>(
                (out, ticker) -> out.number(ticker.asset.id()),
                in -> in.market(in.integer()).ticker());

        ObjectNode json() {
            ObjectNode json = asset.named()
                    .put("phase", phase)
                    .put("bid", asset.price(bid))
                    .put("ask", asset.price(ask))
                    .put("mark", asset.price(mark))
                    .put("unprotected", asset.isDerivative() ? isUnprotected : null)
                    .put("stale", asset.isDerivative() ? isStale : null)
                    .put("last", asset.price(last));
            return day == null
                    ? json
                    : json.put("open", asset.price(day.open()))
                            .put("high", asset.price(day.high()))
                            .put("low", asset.price(day.low()))
                            .put("volume", asset.quantity(day.volume()))
                            .put("previousClose", dayBefore == null ? null : asset.price(dayBefore.close()));
        }
    }

    final Asset asset;
    final PublicBook book;
    final TradeChannel<EventRow> trades;
    final ProtectionChannel protection;
    final MarkChannel marks;
    final ItemChannel<EventRow> phases;
    final Map<Timescale, CandleChannel> candles = new EnumMap<>(Timescale.class);
    final Channel auction = new Auction();
    final EventRow definition;
    /** Null without clearing. */
    EventRow clearingTerms;
    /** The last one, or null. */
    EventRow amendment;
    /** The event of its last rename, or 0. */
    long renamedSeq;

    /** The ticker at the end of the last transaction that touched the market; null before the first. */
    Ticker published;

    private String phase = "CLOSED";
    private EventRow indicative;
    private EventRow uncross;
    private long auctionSeq;

    /** Absent unless trades are lacking, so that there may be no candle of the last one. */
    private long lastPrice = TableRows.ABSENT;

    AssetMarket(
            EventRow definition,
            Asset asset,
            PublicBook book,
            Recent.Room room,
            RecentTrades recent,
            ResetTimes resets) {
        this.definition = definition;
        this.asset = asset;
        this.book = book;
        trades = new TradeChannel<>("trades", room, trade -> trade, asset::trade, recent);
        protection = new ProtectionChannel(asset);
        marks = new MarkChannel(asset);
        phases = new ItemChannel<>(
                "phases",
                new Recent<>(room, 1, EventRow::seq),
                row -> Sparse.at(row)
                        .put("phase", phaseOf(row))
                        .put("reason", row.find(Text.PHASE_REASON))
                        .put("triggerPrice", asset.price(row.find(Numeric.TRIGGER_PRICE))));
        for (Timescale scale : Timescale.values()) {
            candles.put(scale, new CandleChannel(asset, scale, resets));
        }
    }

    private static String phaseOf(EventRow changeOrDefinition) {
        return Objects.requireNonNullElse(changeOrDefinition.find(Text.PHASE), "CLOSED");
    }

    void onTrade(EventRow trade) {
        trades.items.add(trade);
        if (lastPrice != TableRows.ABSENT) {
            lastPrice = trade.get(Numeric.PRICE);
        }
        candles.values().forEach(channel -> channel.onTrade(trade));
    }

    void onFinal(EventRow trade) {
        candles.values().forEach(channel -> channel.onFinal(trade));
    }

    void onBust(EventRow bust, EventRow trade, List<EventRow> standing) {
        trades.onBust(bust, trade);
        candles.values().forEach(channel -> channel.onBust(bust, trade, standing));
    }

    void onPhase(EventRow row) {
        phases.items.add(row);
        phase = phaseOf(row);
        indicative = isCall() ? indicative : null;
        auctionSeq = row.seq();
    }

    /** Says that it lacks the trades up to a time, of which the last had this price. */
    void beginAfter(long timeNs, long price) {
        lastPrice = price;
        candles.values().forEach(channel -> channel.beginAfter(timeNs));
    }

    void save(Capture out) {
        out.one(phase, Format.TEXT)
                .one(indicative, Format.ROW)
                .one(uncross, Format.ROW)
                .numbers(auctionSeq, lastPrice);
        book.save(out);
        trades.save(out, Format.ROW);
        protection.save(out);
        marks.save(out);
        phases.items.save(out, Format.ROW);
        candles.values().forEach(channel -> channel.save(out));
    }

    void load(StateInput in, ReplicaBook replica) {
        phase = in.text();
        indicative = in.one(Format.ROW);
        uncross = in.one(Format.ROW);
        auctionSeq = in.number();
        lastPrice = in.number();
        book.load(in);
        trades.load(in, Format.ROW);
        protection.load(in, replica);
        marks.load(in);
        phases.items.load(in, Format.ROW);
        candles.values().forEach(channel -> channel.load(in));
    }

    void delist(EventRow row, IntFunction<Currency> currencies) {
        asset.delist(
                Stream.of(definition, clearingTerms, amendment, row)
                        .filter(Objects::nonNull)
                        .toList(),
                currencies);
        book.retire();
        trades.retire();
        phases.items.retire();
    }

    boolean isCall() {
        return CallPhases.include(TradingPhase.valueOf(phase));
    }

    void onAuction(EventRow row) {
        if (row.get(Text.KIND).equals("INDICATIVE")) {
            indicative = row;
        } else {
            uncross = row;
        }
        auctionSeq = row.seq();
    }

    /** Whether the best prices differ from the published ones. An order without trades changes nothing else of a ticker. */
    boolean hasNewBestPrice() {
        return published == null
                || published.bid != book.bestPrice(Side.BUY)
                || published.ask != book.bestPrice(Side.SELL);
    }

    Ticker ticker() {
        ValueChannel<Candle> days = candles.get(Timescale.DAILY);
        Candle day = days.before(Long.MAX_VALUE);
        MarkChannel.State prices = marks.state();
        return new Ticker(
                asset,
                phase,
                book.bestPrice(Side.BUY),
                book.bestPrice(Side.SELL),
                prices.price(),
                prices.isUnprotected(),
                prices.isStale(),
                day == null ? lastPrice : day.close(),
                day,
                day == null ? null : days.before(day.startNs()));
    }

    private final class Auction implements Channel {
        @Override
        public long seq() {
            return auctionSeq;
        }

        @Override
        public long update(ObjectNode message, long afterSeq) {
            if (indicative != null) {
                message.set(
                        "indicative",
                        result(Sparse.object(), indicative)
                                .put("surplus", asset.quantity(indicative.get(Numeric.SURPLUS))));
            } else if (isCall()) {
                message.putObject("indicative").put("volume", asset.quantity(0)).put("surplus", asset.quantity(0));
            }
            if (uncross != null) {
                message.set(
                        "uncross", result(Sparse.at(uncross), uncross).put("trades", uncross.get(Numeric.TRADE_COUNT)));
            }
            return auctionSeq;
        }

        private ObjectNode result(ObjectNode json, EventRow row) {
            return json.put("price", asset.price(row.get(Numeric.PRICE)))
                    .put("volume", asset.quantity(row.get(Numeric.VOLUME)));
        }
    }
}
