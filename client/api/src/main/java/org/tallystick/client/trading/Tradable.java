package org.tallystick.client.trading;

import java.util.List;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;

/**
 * An instrument as the exchange listed it. Phase and last price are those of that moment; the last price is
 * {@link Dialog#ABSENT} before the first trade. At a router of venues, the symbol has its venue.
 */
public record Tradable(
        int id,
        String symbol,
        String description,
        InstrumentKind kind,
        int priceDecimals,
        int qtyDecimals,
        long tickSize,
        long lotSize,
        long minQty,
        long maxQty,
        TradingPhase phase,
        long lastPrice) {
    /** An entry of the list of instruments, with the suffix behind its symbol. */
    public static Tradable of(ListedInstrumentDecoder listed, String suffix) {
        return new Tradable(
                listed.instrumentId(),
                listed.symbol() + suffix,
                listed.description(),
                listed.kind(),
                listed.priceDecimals(),
                listed.qtyDecimals(),
                listed.tickSize(),
                listed.lotSize(),
                listed.minQty(),
                listed.maxQty(),
                listed.phase(),
                listed.lastPx());
    }

    /** A placeholder for an instrument of which only id and symbol are known. */
    public static Tradable named(int id, String symbol) {
        return new Tradable(id, symbol, "", InstrumentKind.SPOT, 0, 0, 1, 1, 1, 1, TradingPhase.CLOSED, Dialog.ABSENT);
    }

    /** A price such as "10.05" in the smallest unit. It is never rounded: too many decimals are an {@link IllegalArgumentException}. */
    public long price(CharSequence text) {
        return parse("price", text, priceDecimals);
    }

    /** As {@link #price}, for a quantity. */
    public long quantity(CharSequence text) {
        return parse("quantity", text, qtyDecimals);
    }

    /** A price with its decimal point; "-" for an absent one. */
    public String priceText(long price) {
        return price == Dialog.ABSENT ? "-" : DecimalText.toString(price, priceDecimals);
    }

    /** A quantity with its decimal point. */
    public String quantityText(long quantity) {
        return DecimalText.toString(quantity, qtyDecimals);
    }

    /** Whether the other is the same instrument, with no amendment between them. It may be null. */
    boolean hasTermsOf(Tradable other) {
        return other != null && id == other.id && terms().equals(other.terms());
    }

    boolean describes(ReplicaBook book) {
        return terms().equals(List.of(
                book.symbol(), book.description(), book.tickSize(), book.lotSize(), book.minQty(), book.maxQty()));
    }

    private List<Object> terms() {
        return List.of(symbol, description, tickSize, lotSize, minQty, maxQty);
    }

    private long parse(String what, CharSequence text, int decimals) {
        long value = DecimalText.parse(text, decimals);
        if (!DecimalText.isNumber(value)) {
            throw new IllegalArgumentException("'" + text + "' is not a valid " + what + " of " + symbol
                    + ": write a number of up to 18 digits with at most " + decimals + " decimals");
        }
        return value;
    }
}
