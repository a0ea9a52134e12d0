package org.tallystick.client.order;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.MassQuoteEncoder;

/**
 * Builds a mass quote: the bid and the ask of one account in up to 25 instruments. Each quote replaces the account's
 * earlier quote in that instrument, and a side that is left out is cancelled. Needs version 3 of the exchange's rules.
 * The response is one {@code MassQuoteReport}, or a {@code BusinessMessageReject}.
 *
 * <pre>{@code
 * session.quote(ABC).bid(100, 9_98).ask(100, 10_02).and(XYZ).bid(5, 71_00).send();
 * session.quote(ABC).send();    // takes the quote back
 * }</pre>
 *
 * <p>A session reuses one builder, which allocates nothing. Send one mass quote before you begin the next.
 */
public final class QuoteBuilder {
    private static final long ABSENT = Long.MIN_VALUE;
    private static final int SIDES = 2 * MessageLimits.MAX_QUOTES;

    /** Sets the ids of quotes apart from those that {@link OrderBuilder#givenId} gives. */
    private static final long QUOTE_BIT = 1L << 41;

    private static final int SIDE_BITS = 6;

    private final MessageSender sender;
    private final MassQuoteEncoder message = new MassQuoteEncoder();
    private final CommandHeaderDecoder header = new CommandHeaderDecoder();
    private final int[] instrumentIds = new int[MessageLimits.MAX_QUOTES];

    // The bid of each instrument, and behind it its ask.
    private final long[] prices = new long[SIDES];
    private final long[] quantities = new long[SIDES];

    private int accountId;
    private int count;
    private long statedId;
    private long sentId;
    private boolean isPostOnly;
    private boolean isShortSale;
    private boolean isMmp;
    private boolean isKeptOnDisconnect;

    /** Creates a builder, for the library. Programs call {@code quote} on a session or a trader. */
    public QuoteBuilder(MessageSender sender) {
        this.sender = sender;
    }

    /** Clears the builder, and begins the quote of the first instrument. */
    public QuoteBuilder begin(int accountId, int instrumentId) {
        count = 0;
        statedId = ABSENT;
        isPostOnly = false;
        isShortSale = false;
        isMmp = false;
        isKeptOnDisconnect = false;
        return account(accountId).and(instrumentId);
    }

    /** Sets the account of all quotes of the message, in place of the session's default. */
    public QuoteBuilder account(int accountId) {
        this.accountId = accountId;
        return this;
    }

    /**
     * Sets the client order id of the first bid. The first ask has the next id, the second bid the one after that, and
     * so on, even if a side is left out. By default the builder assigns ids that are unique across sessions.
     */
    public QuoteBuilder id(long quoteId) {
        statedId = quoteId;
        return this;
    }

    /** Begins the quote of another instrument; throws an {@link IllegalStateException} for the 26th instrument. */
    public QuoteBuilder and(int instrumentId) {
        if (count == instrumentIds.length) {
            throw new IllegalStateException("a mass quote has " + count + " instruments at most");
        }
        instrumentIds[count++] = instrumentId;
        return bid(ABSENT, ABSENT).ask(ABSENT, ABSENT);
    }

    /** Sets the bid of the current instrument, in smallest units of quantity and price. Quantity 0 means no bid. */
    public QuoteBuilder bid(long quantity, long price) {
        return side(2 * count - 2, quantity, price);
    }

    /** Sets the ask of the current instrument, in smallest units of quantity and price. Quantity 0 means no ask. */
    public QuoteBuilder ask(long quantity, long price) {
        return side(2 * count - 1, quantity, price);
    }

    private QuoteBuilder side(int index, long quantity, long price) {
        quantities[index] = quantity;
        prices[index] = price;
        return this;
    }

    /** Makes all sides of the message post-only: the exchange rejects a side that would trade on arrival. */
    public QuoteBuilder postOnly() {
        isPostOnly = true;
        return this;
    }

    /** Marks all asks of the message as short sales. */
    public QuoteBuilder shortSale() {
        isShortSale = true;
        return this;
    }

    /**
     * Sets the market maker protection flag on all sides, which needs version 5 of the exchange's rules. Protections
     * also cover quotes without the flag.
     */
    public QuoteBuilder mmp() {
        isMmp = true;
        return this;
    }

    /** Exempts all sides of the message from cancel-on-disconnect. Needs version 5 of the exchange's rules. */
    public QuoteBuilder keepOnDisconnect() {
        isKeptOnDisconnect = true;
        return this;
    }

    /**
     * Sends the mass quote, without blocking.
     *
     * @return the message's sequence number, or with a {@code Trader} the id of the first side's {@code Dialog} (a
     *     request id if there is no side). After a negative result of {@link org.tallystick.client.ExchangeSession},
     *     nothing was sent, and the call can be repeated
     */
    public long send() {
        long result = sender.begin(message);
        if (result < 0) {
            return result;
        }
        header.wrap(message.buffer(), message.offset());
        sentId = statedId == ABSENT ? givenId(header.sessionId(), header.clientSeq()) : statedId;
        message.accountId(accountId)
                .quoteId(sentId)
                .flags()
                .clear()
                .postOnly(isPostOnly)
                .shortSale(isShortSale)
                .mmp(isMmp)
                .keepOnDisconnect(isKeptOnDisconnect);
        MassQuoteEncoder.QuotesEncoder quotes = message.quotesCount(count);
        for (int i = 0; i < count; i++) {
            quotes.next()
                    .instrumentId(instrumentIds[i])
                    .bidPx(prices[2 * i])
                    .bidQty(quantities[2 * i])
                    .askPx(prices[2 * i + 1])
                    .askQty(quantities[2 * i + 1]);
        }
        return sender.send(message);
    }

    /** {@return the quote id of the message that was sent last, which is the client order id of the first bid} */
    public long quoteId() {
        return sentId;
    }

    /** {@return the client order id that a builder assigns by default to the first bid of a session's message} */
    public static long givenId(int sessionId, long clientSeq) {
        return OrderBuilder.givenId(sessionId, 0) | QUOTE_BIT | clientSeq << SIDE_BITS & QUOTE_BIT - 1;
    }

    /** {@return whether a bid or ask with this quantity is present, and so has an entry in the mass quote's report} */
    public static boolean isSide(long quantity) {
        return quantity != ABSENT && quantity != 0;
    }
}
