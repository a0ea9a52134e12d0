package org.tallystick.terminal.view;

import java.util.List;
import java.util.Locale;
import org.tallystick.base.Phrases;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.PublicDesk;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.Wording;

/** What {@code tally watch} shows without a key: the trades, busts and phases of the public feed. */
final class PublicWatch implements MarketListener {
    private final MarketFeed feed;
    private final Watch.Output output;
    private final boolean isJson;

    PublicWatch(MarketFeed feed, Watch.Output output, boolean isJson) {
        this.feed = feed;
        this.output = output;
        this.isJson = isJson;
    }

    /** The symbol is null for all. */
    void run(PublicDesk desk, String symbol) {
        feed.subscribe(
                this,
                symbol == null
                        ? new String[0]
                        : new String[] {desk.instrument(symbol).symbol()});
        output.warning("without a key, watching the public trades and phases; Ctrl-C ends it");
        while (!output.isFull() && !output.isUnread()) {
            desk.poll();
        }
    }

    @Override
    public void onTrade(ReplicaBook book, long tradeId, long price, long quantity, AggressorSide aggressor) {
        tellTrade("TRADE", book, tradeId, price, quantity);
    }

    @Override
    public void onBust(ReplicaBook book, long tradeId, long price, long quantity) {
        tellTrade("BUST", book, tradeId, price, quantity);
    }

    private void tellTrade(String kind, ReplicaBook book, long tradeId, long price, long quantity) {
        Tradable instrument = PublicDesk.instrument(book);
        String priceText = instrument.priceText(price);
        String quantityText = instrument.quantityText(quantity);
        tell(
                book,
                kind.toLowerCase(Locale.ROOT) + " " + ReportFormatter.number(tradeId) + ", " + quantityText + " at "
                        + priceText,
                json(kind, book)
                        .put("tradeId", ReportFormatter.number(tradeId))
                        .put("price", priceText)
                        .put("quantity", quantityText));
    }

    @Override
    public void onPhase(ReplicaBook book, TradingPhase previous) {
        tell(book, Phrases.word(book.phase()), json("PHASE", book).put("phase", book.phase()));
    }

    private JsonFields json(String kind, ReplicaBook book) {
        return new JsonFields()
                .put("time", EngineTime.text(feed.timeNs()))
                .put("event", kind)
                .put("symbol", book.symbol());
    }

    private void tell(ReplicaBook book, String text, JsonFields json) {
        output.show(
                List.of(isJson ? json.toString() : Wording.clock(feed.timeNs()) + " " + book.symbol() + ": " + text));
    }

    @Override
    public void onStale() {
        output.warning("the feed is lost; waiting for it");
    }

    @Override
    public void onCaughtUp() {
        output.warning("the feed is back; trades in between are not shown");
    }
}
