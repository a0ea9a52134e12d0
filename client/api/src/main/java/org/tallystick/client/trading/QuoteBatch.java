package org.tallystick.client.trading;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Object2ObjectHashMap;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;

/**
 * Builds quotes by symbol, for any number of instruments on any shards. A bad entry throws nothing: only that entry is
 * rejected, and the instrument's old quote is withdrawn.
 *
 * <pre>{@code
 * trader.quotes().on("ABC").bid(100, 9_98).ask(100, 10_02).on("XYZ").bid("5", "71.00").send();
 * }</pre>
 *
 * <p>Each venue gets one {@linkplain Trader#quote mass quote} for every 25 instruments, and each bid or ask has a
 * {@link Dialog}. A trader reuses one batch, so call {@link #send} before you poll or begin the next batch.
 */
public final class QuoteBatch {
    private static final int BID = 0;
    private static final int ASK = 1;

    private final Trader trader;
    private final List<Entry> entries = new ArrayList<>();
    private final Object2ObjectHashMap<String, Entry> bySymbol = new Object2ObjectHashMap<>();
    private final List<Entry> message = new ArrayList<>();
    private final List<Rejected> rejected = new ArrayList<>();
    private final Runnable sender = this::sendToVenues;
    private int count;
    private Entry current;
    private int accountId;
    private boolean isPostOnly;
    private boolean isShortSale;
    private boolean isKeptOnDisconnect;

    /**
     * An entry of a {@link QuoteBatch}, or one side of an entry, that the client did not send.
     *
     * @param symbol the symbol as passed to {@link QuoteBatch#on}
     * @param cause  why the client did not send. If the venue is unavailable, or too many requests are held, <b>the old
     *               quote may still stand</b>
     */
    public record Rejected(String symbol, TradingException cause) {}

    private static final class Entry {
        private final long[] quantities = new long[2];
        private final long[] prices = new long[2];
        private String symbol;

        /** Null if the whole entry is rejected. */
        private Tradable instrument;
    }

    QuoteBatch(Trader trader) {
        this.trader = trader;
    }

    QuoteBatch begin() {
        bySymbol.clear();
        rejected.clear();
        count = 0;
        current = null;
        accountId = 0;
        isPostOnly = false;
        isShortSale = false;
        isKeptOnDisconnect = false;
        return this;
    }

    /**
     * Begins the quote of an instrument; call this before {@code bid} and {@code ask}. A side that is left out is
     * withdrawn. If a symbol occurs twice in the batch, all entries for that symbol are rejected.
     */
    public QuoteBatch on(String symbol) {
        current = bySymbol.get(symbol);
        if (current != null) {
            current.instrument = null;
            return reject(new TradingException(symbol + " is quoted twice", RejectReason.DUPLICATE_ID));
        }
        if (count == entries.size()) {
            entries.add(new Entry());
        }
        current = entries.get(count++);
        current.symbol = symbol;
        bySymbol.put(symbol, current);
        try {
            current.instrument = find(symbol);
        } catch (TradingException e) {
            current.instrument = null;
            reject(e);
        }
        return bid(Dialog.ABSENT, Dialog.ABSENT).ask(Dialog.ABSENT, Dialog.ABSENT);
    }

    /** Unlike a router, it does not wait for a search, which would delay the other quotes. */
    private Tradable find(String symbol) {
        Tradable found = null;
        for (VenueSession venue : trader.venues) {
            if (venue.catalogue.instruments.get(symbol) != null) {
                if (found != null) {
                    throw new TradingException(symbol + " is on several shards", RejectReason.DUPLICATE_ID);
                }
                found = venue.catalogue.instrument(venue.catalogue.idToTrade(symbol));
            }
        }
        if (found == null) {
            for (VenueSession venue : trader.venues) {
                venue.search.catalogueFor(symbol);
            }
            throw new TradingException("unknown symbol '" + symbol + "'", RejectReason.UNKNOWN_INSTRUMENT);
        }
        return found;
    }

    /** Sets the bid of the current instrument, in smallest units of quantity and price. Quantity 0 means no bid. */
    public QuoteBatch bid(long quantity, long price) {
        return side(BID, quantity, price);
    }

    /**
     * Sets the bid of the current instrument from decimal text, such as "10.05". If a text is not a number or has too
     * many decimals, {@link #send} lists the bid as rejected.
     */
    public QuoteBatch bid(CharSequence quantity, CharSequence price) {
        return side(BID, quantity, price);
    }

    /** Sets the ask of the current instrument, in smallest units of quantity and price. Quantity 0 means no ask. */
    public QuoteBatch ask(long quantity, long price) {
        return side(ASK, quantity, price);
    }

    /**
     * Sets the ask of the current instrument from decimal text, such as "10.05". If a text is not a number or has too
     * many decimals, {@link #send} lists the ask as rejected.
     */
    public QuoteBatch ask(CharSequence quantity, CharSequence price) {
        return side(ASK, quantity, price);
    }

    private QuoteBatch side(int side, CharSequence quantity, CharSequence price) {
        side(side, Dialog.ABSENT, Dialog.ABSENT);
        Tradable instrument = current.instrument;
        try {
            return instrument == null ? this : side(side, instrument.quantity(quantity), instrument.price(price));
        } catch (IllegalArgumentException e) {
            return reject(new TradingException(e.getMessage(), RejectReason.BAD_VALUE));
        }
    }

    private QuoteBatch side(int side, long quantity, long price) {
        if (current == null) {
            throw new IllegalStateException("name the instrument first: on(symbol)");
        }
        current.quantities[side] = quantity;
        current.prices[side] = price;
        return this;
    }

    private QuoteBatch reject(TradingException cause) {
        rejected.add(new Rejected(current.symbol, cause));
        return this;
    }

    /**
     * Sets the account of all quotes in the batch, in place of the default; see {@link Trader#accountId}.
     *
     * @throws IllegalArgumentException if the id is below 1
     */
    public QuoteBatch account(int id) {
        if (id < 1) {
            throw new IllegalArgumentException("no account has the id " + id);
        }
        accountId = id;
        return this;
    }

    /** Makes all sides of the batch post-only: the exchange rejects a side that would trade on arrival. */
    public QuoteBatch postOnly() {
        isPostOnly = true;
        return this;
    }

    /** Marks all asks as short sales. */
    public QuoteBatch shortSale() {
        isShortSale = true;
        return this;
    }

    /** Exempts all sides of the batch from cancel-on-disconnect. Needs version 5 of the exchange's rules. */
    public QuoteBatch keepOnDisconnect() {
        isKeptOnDisconnect = true;
        return this;
    }

    /**
     * Sends and empties the batch, without blocking. Returns the entries and sides that were not sent. A side that the
     * exchange rejects is not in that list: the side's {@link Dialog} ends as {@link Ending#REJECTED}.
     */
    public List<Rejected> send() {
        if (count > MessageLimits.MAX_QUOTES) {
            trader.together(sender);
        } else {
            sendToVenues();
        }
        List<Rejected> result = rejected.isEmpty() ? List.of() : List.copyOf(rejected);
        begin();
        return result;
    }

    private void sendToVenues() {
        for (VenueSession venue : trader.venues) {
            QuoteBuilder quote = null;
            message.clear();
            for (int i = 0; i < count; i++) {
                Entry entry = entries.get(i);
                Tradable instrument = venue.catalogue.instruments.get(entry.symbol);
                if (instrument != null) {
                    quote = message.isEmpty() ? venue.writer.quote(instrument.id()) : quote.and(instrument.id());
                    add(quote, entry);
                }
            }
            if (!message.isEmpty()) {
                flush(quote);
            }
            if (!rejected.isEmpty()) {
                withdrawRenamed(venue);
            }
        }
    }

    /** A quote outlives a rename, and its old symbol can no longer move it. */
    private void withdrawRenamed(VenueSession venue) {
        for (Entry entry : entries.subList(0, count)) {
            Tradable renamed = entry.instrument == null ? venue.catalogue.renamedFrom(entry.symbol) : null;
            if (renamed != null && !bySymbol.containsKey(renamed.symbol())) {
                message.add(entry);
                flush(venue.writer.quote(renamed.id()));
            }
        }
    }

    private void add(QuoteBuilder quote, Entry entry) {
        if (entry.instrument != null) {
            quote.bid(entry.quantities[BID], entry.prices[BID]).ask(entry.quantities[ASK], entry.prices[ASK]);
        }
        message.add(entry);
        if (message.size() == MessageLimits.MAX_QUOTES) {
            flush(quote);
        }
    }

    private void flush(QuoteBuilder quote) {
        if (accountId > 0) {
            quote.account(accountId);
        }
        if (isPostOnly) {
            quote.postOnly();
        }
        if (isShortSale) {
            quote.shortSale();
        }
        if (isKeptOnDisconnect) {
            quote.keepOnDisconnect();
        }
        long result = quote.send();
        if (result < 0) {
            TradingException cause = TradingException.ofResult(result);
            message.forEach(entry -> rejected.add(new Rejected(entry.symbol, cause)));
        }
        message.clear();
    }
}
