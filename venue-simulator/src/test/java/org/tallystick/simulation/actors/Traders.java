package org.tallystick.simulation.actors;

import static org.tallystick.simulation.venue.Action.Rate.CONSTANTLY;
import static org.tallystick.simulation.venue.Action.Rate.DAILY;
import static org.tallystick.simulation.venue.Action.Rate.WEEKLY;

import java.util.List;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.Listing;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ContingencyType;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.alert.Alert;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Live;
import org.tallystick.simulation.venue.Venue;

/** Sends orders of every type, changes them, and at times asks about those of others. */
public final class Traders extends Generators {
    private static final long ABSENT = ExchangeCommands.ABSENT;
    private static final int SPREAD = 6;

    public Traders(Venue venue, Clients clients) {
        super(venue, clients);
        add("NewOrderSingle", CONSTANTLY, turn -> turn.trade(session -> plain(turn, session)));
        add("NewOrderExtended", CONSTANTLY, turn -> turn.trade(session -> any(turn, session)));
        add("NewOrderPair", DAILY, turn -> turn.trade(session -> pair(turn, session)));
        add("NewOrderBracket", DAILY, turn -> turn.trade(session -> bracket(turn, session)));
        add("leverage", DAILY, this::leverage);
        add("wrong-trade", WEEKLY, this::tradeAtAWrongPrice);
        add("beyond-a-band", WEEKLY, this::tradeBeyondABand);
        add("burst", DAILY, this::burst);
        add("keyed-order", WEEKLY, this::keyedOrder);
        addChanges();
        add(
                "NewAlert",
                WEEKLY,
                turn -> turn.trade(session -> session.alert()
                        .on(turn.id())
                        .when(turn.dice.value(PriceCondition.values()), turn.price(SPREAD))
                        .note("=1,\"")
                        .send()));
        add("AlertCancelRequest", WEEKLY, turn -> {
            turn.among(each -> !turn.state().alerts().of(each.id()).isEmpty());
            Alert alert = turn.dice.pick(turn.state().alerts().of(turn.trader.id()), each -> each.id);
            turn.trade(session -> session.alert().cancel(alert == null ? 1 : alert.id));
        });
        add("AuctionIndicativeRequest", WEEKLY, turn -> turn.trade(session -> session.indicative(turn.id())));
        add(
                "ListRequest",
                DAILY,
                turn -> turn.trade(session -> {
                    Listing listing = session.listing().begin(turn.dice.value(ListKind.values()));
                    (turn.dice.oneIn(3) ? listing.account(turn.dice.between(Cast.FIRST_REGULAR, Cast.EVE)) : listing)
                            .requestPage();
                }));
    }

    private interface Change {
        void send(Turn turn, ExchangeSession session, long orderId);
    }

    private void addChanges() {
        addChange("OrderCancelRequest", (turn, session, id) -> session.cancel(turn.accountId, ABSENT, id, turn.id()));
        addChange("OrderStatusRequest", (turn, session, id) -> session.status(turn.accountId, ABSENT, id, turn.id()));
        addChange(
                "OrderReduceRequest",
                (turn, session, id) -> session.reduce(turn.accountId, ABSENT, id, turn.id(), turn.lots(2)));
        addChange(
                "OrderCancelReplaceRequest",
                (turn, session, id) -> session.replace(
                        turn.accountId,
                        ABSENT,
                        id,
                        clients.newClOrdId(),
                        turn.id(),
                        turn.price(SPREAD),
                        turn.quantity(),
                        turn.dice.value(QuantityMeaning.values()),
                        ABSENT));
        addChange("OrderChangeRequest", (turn, session, id) -> {
            ChangeBuilder change = session.change(turn.id()).orderId(id).newText("r" + clients.newClOrdId());
            (turn.dice.oneIn(3) ? change.stop(turn.price(SPREAD)) : change.open(turn.quantity())).replace();
        });
        add(
                "OrderMassCancelRequest",
                WEEKLY,
                turn -> turn.trade(session -> session.massCancel(
                        turn.accountId,
                        ABSENT,
                        turn.dice.of(turn.id(), ExchangeCommands.NO_ID),
                        turn.maybe(turn.dice.value(Side.values())))));
        add(
                "MassCancelRequest",
                WEEKLY,
                turn -> turn.trade(session -> (turn.dice.oneIn(2)
                                ? session.cancelWhere()
                                : session.cancelWhere().instrument(turn.id()))
                        .send()));
    }

    private void addChange(String name, Change change) {
        add(name, DAILY, turn -> {
            Orders orders = turn.shard.engine().orders();
            Integer order = turn.instrument()
                    .map(each -> turn.dice.pick(Live.orders(turn.shard, each), orders::orderId))
                    .orElse(null);
            long orderId = order == null ? 1 : orders.orderId(order);
            if (order != null && !turn.dice.oneIn(5)) {
                turn.as(orders.accountId(order));
            } else if (order != null && turn.dice.oneIn(2)) {
                turn.accountId = orders.accountId(order);
            }
            turn.trade(session -> change.send(turn, session, orderId));
        });
    }

    private long plain(Turn turn, ExchangeSession session) {
        long clOrdId = clients.newClOrdId();
        session.newOrder(
                turn.accountId,
                clOrdId,
                turn.id(),
                turn.dice.value(Side.values()),
                OrdType.LIMIT,
                turn.dice.of(TimeInForce.DAY, TimeInForce.GTC, TimeInForce.GTC, TimeInForce.IOC),
                turn.price(SPREAD),
                turn.quantity(),
                turn.dice.oneIn(6) ? turn.dice.of(NewOrder.MMP, NewOrder.KEEP_ON_DISCONNECT) : 0);
        return clOrdId;
    }

    private OrderBuilder sided(OrderBuilder order, boolean isBuy, long quantity) {
        return (isBuy ? order.buy(quantity) : order.sell(quantity)).id(clients.newClOrdId());
    }

    private void any(Turn turn, ExchangeSession session) {
        Dice dice = turn.dice;
        OrderBuilder order = sided(session.order(turn.id()), dice.oneIn(2), turn.quantity());
        long price = turn.price(SPREAD);
        OrderBuilder typed = switch (dice.of(OrdType.values())) {
            case MARKET -> order.market();
            case LIMIT -> order.limit(price);
            case STOP -> order.stop(price);
            case STOP_LIMIT -> order.stop(price).limit(turn.price(SPREAD));
            case MARKET_TO_LIMIT -> order.marketToLimit();
            case PEGGED ->
                order.pegged(dice.value(PegType.values()), dice.between(-1, 1)).limit(price);
            case TRAILING_STOP -> order.trailingStop(dice.between(1, 20), dice.value(TrailUnit.values()));
            case DARK_ABOVE -> order.whenAtOrAbove(price).limit(turn.price(SPREAD));
            case DARK_BELOW -> order.whenAtOrBelow(price).limit(turn.price(SPREAD));
            case DARK -> order.when(price).limit(turn.price(SPREAD));
            case NULL_VAL -> order.limit(price).display(turn.lots(1));
        };
        vary(turn, vary(turn, typed)).send();
    }

    private OrderBuilder vary(Turn turn, OrderBuilder order) {
        return switch (turn.dice.below(24)) {
            case 0, 1 -> order.goodTill(turn.later());
            case 2, 3, 4 -> order.timeInForce(turn.dice.value(TimeInForce.values()));
            case 5 -> order.postOnly();
            case 6 -> order.reduceOnly();
            case 7 -> order.onMark();
            case 8 -> order.immediateOrCancel().atLeast(turn.lots(2));
            case 9 -> order.selfTrade(turn.dice.value(SelfTradePrevention.values()));
            case 10 -> order.selfTradeGroup(1);
            case 11 -> order.term(OrderField.ALGO_ID, turn.dice.between(1, 9));
            case 12 -> order.sellShort(turn.quantity());
            case 13, 14, 15 -> order.text("t" + clients.newClOrdId());
            case 16, 17, 18 -> order.mmp();
            case 19, 20 -> order.keepOnDisconnect();
            default -> order;
        };
    }

    private void pair(Turn turn, ExchangeSession session) {
        boolean isBuy = turn.dice.oneIn(2);
        int away = turn.dice.between(1, SPREAD) * (isBuy ? 1 : -1);
        long quantity = turn.quantity();
        OrderBuilder first =
                vary(turn, sided(session.order(turn.id()), isBuy, quantity).limit(turn.priceAt(-away)));
        OrderBuilder both = sided(first.or(), isBuy, quantity).stop(turn.priceAt(away));
        (turn.dice.oneIn(2) ? both : both.link(turn.dice.value(ContingencyType.values()))).send();
    }

    private void bracket(Turn turn, ExchangeSession session) {
        boolean isBuy = turn.dice.oneIn(2);
        int away = turn.dice.between(3, SPREAD) * (isBuy ? 1 : -1);
        OrderBuilder entry = vary(
                        turn,
                        sided(session.order(turn.id()), isBuy, turn.quantity()).limit(turn.price(2)))
                .takeProfit(turn.priceAt(away))
                .reduceOnly(false)
                .id(clients.newClOrdId());
        (turn.dice.oneIn(3) ? entry.trailingStopLoss(3, TrailUnit.TICKS) : entry.stopLoss(turn.priceAt(-away)))
                .reduceOnly(false)
                .id(clients.newClOrdId())
                .send();
    }

    /** Two traders take opposite positions, as large as the poorer one can afford. */
    private void leverage(Turn turn) {
        int id = turn.derivative();
        int[] accounts = {turn.accountId, turn.dice.between(Cast.FIRST_REGULAR, Cast.LAST_REGULAR)};
        long funds = Math.min(
                Live.available(turn.shard, Cast.USD, accounts[0]), Live.available(turn.shard, Cast.USD, accounts[1]));
        long quantity = Math.max(1, funds / turn.priceAt(0) * 9 / turn.lots(1)) * turn.lots(1);
        for (int account : accounts) {
            turn.as(account);
            turn.trade(session -> sided(session.order(id), account == accounts[0], quantity)
                    .limit(turn.priceAt(0))
                    .send());
        }
    }

    /** An order rests beyond a narrow band, and a market order meets it and perhaps the collar. */
    private void tradeBeyondABand(Turn turn) {
        boolean isBuy = turn.dice.oneIn(2);
        long percent = MessageLimits.DECIMAL_ONE;
        clients.ask(
                turn.shard,
                "ProtectionRequest",
                turn.id(),
                turn.maybe(percent),
                percent / 4,
                null,
                null,
                turn.maybe(30));
        turn.as(Cast.FIRST_REGULAR);
        turn.trade(session -> sided(session.order(turn.id()), isBuy, turn.lots(1))
                .limit(turn.priceAt(isBuy ? SPREAD : -SPREAD))
                .send());
        turn.as(Cast.LAST_REGULAR);
        turn.trade(session -> sided(session.order(turn.id()), !isBuy, turn.lots(turn.dice.between(1, 3)))
                .market()
                .send());
        if (!turn.dice.oneIn(4)) {
            clients.ask(turn.shard, "ProtectionRequest", turn.id());
        }
    }

    /** A trailing stop follows a trade, whose price the operator then takes back. */
    private void tradeAtAWrongPrice(Turn turn) {
        boolean isBuy = turn.dice.oneIn(2);
        long wrong = turn.priceAt(isBuy ? -SPREAD : SPREAD);
        turn.trade(session -> sided(session.order(turn.id()), isBuy, turn.lots(1))
                .stop(turn.priceAt(isBuy ? 2 * SPREAD : -2 * SPREAD))
                .trailingStop(turn.dice.between(1, SPREAD), TrailUnit.TICKS)
                .send());
        for (int account : List.of(Cast.FIRST_REGULAR, Cast.LAST_REGULAR)) {
            turn.as(account);
            turn.trade(session -> sided(session.order(turn.id()), account == Cast.FIRST_REGULAR, turn.lots(1))
                    .limit(wrong)
                    .send());
        }
        if (turn.dice.oneIn(2)) {
            clients.ask(turn.shard, "ReferencePriceRequest", turn.id(), turn.priceAt(0));
        } else {
            clients.ask(
                    turn.shard,
                    "TradeBustRequest",
                    turn.id(),
                    Math.max(1, turn.shard.exchange().nextTradeId() - 1));
        }
    }

    /** Plain commands travel as rows, and a mix as a bundle. */
    private void burst(Turn turn) {
        Client client = turn.client();
        client.session.defaultAccount(turn.accountId);
        client.connection.beginBundle();
        for (int left = turn.dice.between(2, 6); left > 0; left--) {
            long clOrdId = plain(turn, client.session);
            if (turn.dice.oneIn(3)) {
                client.session.cancel(turn.accountId, clOrdId, ABSENT, turn.id());
            } else if (turn.dice.oneIn(6)) {
                any(turn, client.session);
            }
        }
        client.connection.endBundle();
        client.poll();
    }

    /** Sends one request on two sessions, as a user does who retries at another gateway. */
    private void keyedOrder(Turn turn) {
        long id = clients.newClOrdId();
        long price = turn.price(SPREAD);
        for (String name : List.of(Clients.MAIN, Clients.QUOTING)) {
            clients.of(turn.shard, turn.trader.name(), name)
                    .ask(session -> session.once(
                            0,
                            id,
                            price,
                            () -> session.order(turn.id())
                                    .account(turn.accountId)
                                    .id(id)
                                    .buy(turn.lots(1))
                                    .limit(price)
                                    .immediateOrCancel()
                                    .send()));
        }
    }
}
