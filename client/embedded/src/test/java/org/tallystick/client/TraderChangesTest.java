package org.tallystick.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.Tradable;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.Seeded;

/** A running trader, while an operator changes its instruments and its rights. */
class TraderChangesTest implements TraderListener {
    private final LossyVenue venue = new LossyVenue(new Random(Seeded.seed(1)), 65_536, Rules.NEWEST.version());
    private final List<String> heard = new ArrayList<>();
    private final Trader trader = Trader.connect(venue, TraderConfig.of("operator", "desk"), this);

    @Override
    public void onInstrument(Tradable instrument) {
        heard.add("new " + instrument.symbol() + " " + instrument.id());
    }

    @Override
    public void onAmended(Tradable previous, Tradable now) {
        heard.add(previous.symbol() + " is " + now.symbol() + " " + now.tickSize() + " " + now.lotSize());
    }

    @Override
    public void onDelisted(Tradable instrument) {
        heard.add("delisted " + instrument.symbol() + " " + instrument.id());
    }

    @AfterEach
    void close() {
        trader.close();
    }

    private void change(String message, String field, String value) {
        venue.other.command(OperatorCommand.of(message).set("instrumentId", 1).set(field, value));
        trader.catchUp();
    }

    private void list(int id, int priceDecimals) {
        venue.other.defineInstrument(id, "ABC", "", InstrumentKind.SPOT, priceDecimals, 1, 0, 1, 1, 1_000);
        venue.other.tradingPhase(id, TradingPhase.CONTINUOUS);
    }

    private Dialog bid(String symbol, long quantity, long price) {
        Dialog order =
                trader.dialog(trader.order(symbol).buy(quantity).limit(price).send());
        trader.catchUp();
        return order;
    }

    @Test
    void shouldLearnNewTermsFromACancelAndFromARejection() {
        Dialog order = bid("ABC", 1, 101);
        change("AmendRequest", "tickSize", "5");
        assertEquals(CancelReason.AMENDED, order.cancelReason());
        change("AmendRequest", "lotSize", "10");
        assertEquals(RejectReason.QUANTITY_OFF_LOT, bid("ABC", 15, 100).rejectReason());

        assertEquals(List.of("new ABC 1", "ABC is ABC 5 1", "ABC is ABC 5 10"), heard);
    }

    @Test
    void shouldLearnANewTickFromARoundedStop() {
        Dialog stop = trader.place(trader.order("ABC").sell(1).stop(99)).join();

        change("AmendRequest", "tickSize", "5");

        assertEquals(95, stop.report().terms().stopPx());
        assertEquals(List.of("new ABC 1", "ABC is ABC 5 1"), heard);
    }

    @Test
    void shouldKeepAnOrderWithItsRenamedInstrument() {
        Dialog order = bid("ABC", 1, 100);
        change("RenameRequest", "newSymbol", "ABD");
        list(2, 2);
        trader.refresh().join();

        assertEquals("ABD", order.symbol());
        assertEquals("ABC", bid("ABC", 1, 99).symbol());
        assertEquals(99, venue.feed.market().book(2).bestBid().price());
        assertEquals(List.of("new ABC 1", "ABC is ABD 1 1", "new ABC 2"), heard);
    }

    @Test
    void shouldNotSendPricesInTheDecimalsOfASymbolsPredecessor() {
        Dialog order = bid("ABC", 1, 100);
        change("DelistRequest", "instrumentId", "1");
        list(2, 0);
        assertThrows(IllegalArgumentException.class, () -> trader.order("ABC"));
        trader.catchUp();

        assertEquals(List.of("new ABC 1", "delisted ABC 1", "new ABC 2"), heard);
        assertEquals("ABC", order.symbol());
        assertThrows(TradingException.class, () -> trader.order("ABC"));
        assertTrue(bid("ABC", 1, trader.instrument("ABC").price("1")).isPlaced());
    }

    @Test
    void shouldNotMoveOrdersFromAClosedDefaultAccountToAnother() {
        venue.other.command(OperatorCommand.of("AccountClosureRequest").set("accountId", 1));
        trader.refresh().join();

        assertEquals(Ending.REJECTED, bid("ABC", 1, 100).ending());
    }
}
