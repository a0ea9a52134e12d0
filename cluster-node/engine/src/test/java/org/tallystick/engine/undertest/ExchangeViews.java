package org.tallystick.engine.undertest;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.collections.LongArrayList;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.SpecialTerms;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.market.Exchange;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.market.WorkState;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.MarketView;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;

/** An engine's orders and instruments as the reference speaks of them. */
final class ExchangeViews {
    private ExchangeViews() {}

    static Long price(long price) {
        return price == Instrument.NO_PRICE ? null : price;
    }

    static Event.OrderState state(Orders orders, int order) {
        return new Event.OrderState(
                orders.orderId(order),
                orders.clOrdId(order),
                price(orders.price(order)),
                orders.leavesQty(order),
                orders.cumQty(order),
                orders.accountId(order),
                orders.sessionId(order),
                orders.instrumentId(order),
                orders.side(order),
                orders.ordType(order),
                orders.timeInForce(order),
                orders.flags(order),
                terms(orders, order));
    }

    private static StatedTerms terms(Orders orders, int order) {
        if (!orders.hasTerms(order)) {
            return StatedTerms.NONE;
        }
        SpecialTerms terms = new SpecialTerms();
        orders.terms().read(order, terms);
        long link = orders.terms().get(order, OrderField.CONTINGENCY_TYPE);
        return terms(terms).with(StatedTerm.CONTINGENCY_TYPE, link == SpecialTerms.ABSENT ? null : link);
    }

    static StatedTerms terms(SpecialTerms from) {
        StatedTerms terms = StatedTerms.NONE.named(text(from.text));
        for (Term term : Term.values()) {
            if (from.has(term)) {
                terms = terms.with(StatedTerm.valueOf(term.name()), from.get(term));
            }
        }
        return terms;
    }

    static String text(OrderText text) {
        return text.isEmpty() ? "" : new String(text.bytes(), StandardCharsets.US_ASCII).replace("\0", "");
    }

    static List<MarketView> view(Exchange exchange, Orders orders) {
        ExchangeState state = new ExchangeState(exchange);
        Set<Integer> expiring = new TreeSet<>();
        state.forEachWork(work -> {
            if (work.kind() == WorkState.Kind.EXPIRY) {
                expiring.add(work.scope().instrumentId);
            }
        });
        LongArrayList oldNames = new LongArrayList();
        List<MarketView> views = new ArrayList<>();
        for (int id = 1; id <= exchange.instruments().highestId(); id++) {
            Instrument instrument = exchange.instruments().get(id);
            if (instrument == null) {
                continue;
            }
            List<Event.OrderState> states = new ArrayList<>();
            List<Set<Object>> names = new ArrayList<>();
            exchange.forEachOrder(instrument, order -> {
                states.add(state(orders, order));
                state.aliases(order, oldNames);
                Set<Object> all = new HashSet<>(oldNames);
                OrderText text = new OrderText();
                orders.terms().texts().forEachOld(order, text, same -> all.add(text(text)));
                orders.terms().texts().read(order, text);
                if (!text.isEmpty()) {
                    all.add(text(text));
                }
                all.add(orders.clOrdId(order));
                names.add(all);
            });
            views.add(new MarketView(
                    id,
                    instrument.phase(),
                    price(instrument.lastPrice()),
                    expiring.contains(id),
                    instrument.hasDueOrders(),
                    instrument.hasCascade(),
                    states,
                    names));
        }
        return views;
    }
}
