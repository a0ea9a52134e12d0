package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.VenueAccess;

/** Makes the random mass quotes of one flow. Many repeat the prices of the quote before, so that sides are kept. */
final class QuoteMaker {
    private final Dice dice;
    private final OrderMaker orders;
    private final MarketTerms terms;
    private final Map<Integer, Fields> lastQuotes = new HashMap<>();

    QuoteMaker(Dice dice, OrderMaker orders, MarketTerms terms) {
        this.dice = dice;
        this.orders = orders;
        this.terms = terms;
    }

    private Object sometimes(int percent, Object value) {
        return dice.percent(percent) ? value : null;
    }

    Request massQuote() {
        int account = dice.between(1, terms.accounts() + (dice.percent(3) ? 1 : 0));
        List<Fields> quotes = new ArrayList<>();
        for (MarketTerms.Listing listing : terms.listings()) {
            if (dice.percent(quotes.isEmpty() ? 90 : 60)) {
                quotes.add(dice.percent(50) ? 0 : quotes.size(), quote(account, listing));
            }
        }
        if (dice.percent(3) && !quotes.isEmpty()) {
            quotes.add(quotes.get(0).with("instrumentId", dice.between(1, 9)));
        }
        // As many quotes as a message may have, or one more.
        int most = dice.percent(1) ? dice.between(25, 26) : 0;
        while (!quotes.isEmpty() && quotes.size() < most) {
            quotes.add(quotes.get(0).with("instrumentId", 10 + quotes.size()));
        }
        int sender = dice.percent(3) ? dice.between(1, VenueAccess.SESSIONS) : VenueAccess.sessionOf(account);
        return new Request.Command(
                sender == VenueAccess.TRADER && dice.percent(15) ? VenueAccess.SESSIONS : sender,
                Fields.of("MassQuote")
                        .with("accountId", account)
                        .with("quoteId", dice.percent(3) ? Long.MAX_VALUE - dice.between(0, 5) : orders.name())
                        .with("flags", dice.percent(80) ? 0 : dice.oneOf(List.of(1, 1, 1, 4, 4, 5, 2)))
                        .with("quotes", quotes));
    }

    private Fields quote(int account, MarketTerms.Listing listing) {
        long one = orders.price(listing);
        long other = orders.price(listing);
        Fields last = lastQuotes.get(account * 10 + listing.id());
        Fields quote = last != null && dice.percent(50)
                ? last
                : Fields.of("quotes")
                        .with("instrumentId", listing.id())
                        .with("bidPx", sometimes(97, Math.min(one, other)))
                        .with("askPx", sometimes(97, Math.max(one, other)));
        for (String quantity : List.of("bidQty", "askQty")) {
            if (!quote.has(quantity) || dice.percent(60)) {
                quote = quote.with(quantity, sometimes(90, orders.quantity(listing)));
            }
        }
        lastQuotes.put(account * 10 + listing.id(), quote);
        return quote;
    }
}
