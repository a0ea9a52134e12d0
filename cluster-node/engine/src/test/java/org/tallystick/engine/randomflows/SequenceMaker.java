package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedLink;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Makes runs of requests that chance seldom puts together. They meet whatever the market holds. */
final class SequenceMaker {
    private final Dice dice;
    private final OrderMaker orders;
    private final MarketTerms terms;

    SequenceMaker(Dice dice, OrderMaker orders, MarketTerms terms) {
        this.dice = dice;
        this.orders = orders;
        this.terms = terms;
    }

    /** A kill that has not reached the newest orders of its owner, while another account trades and the phase changes. */
    List<Request> slowKill(MarketTerms.Listing listing, TradingPhase phase) {
        int account = dice.between(1, terms.accounts());
        int session = VenueAccess.sessionOf(account);
        List<Request> requests = new ArrayList<>();
        for (int i = 0; i < 6 + 2 * terms.maxWorkPerStep(); i++) {
            requests.add(orders.request(session, account, listing.id(), listing));
        }
        Request kill =
                operator(Fields.of("KillRequest").with("participantId", session).with("accountId", account));
        requests.add(kill);
        int other = account % terms.accounts() + 1;
        for (int i = 0; i < 8; i++) {
            requests.add(orders.request(VenueAccess.sessionOf(other), other, listing.id(), listing));
        }
        requests.add(dice.percent(30) ? kill : new Request.ChangePhase(listing.id(), phase));
        return requests;
    }

    /** Pairs of buys, of which the auction price counts both orders, and the end of the auction. */
    List<Request> crossedPairs(MarketTerms.Listing listing) {
        List<Request> requests = new ArrayList<>(List.of(limit(listing, Side.SELL, 1, 20)));
        for (int ticks = 2; ticks <= 4; ticks++) {
            requests.add(new Request.Linked(
                    List.of(limit(listing, Side.BUY, ticks, 2), limit(listing, Side.BUY, ticks, 20))));
        }
        requests.add(operator(Fields.of("AuctionEndRequest").with("instrumentId", listing.id())));
        return requests;
    }

    /** The timer events of a second or two, which may draw a random end. */
    List<Request> timePasses() {
        List<Request> requests = new ArrayList<>();
        for (int i = dice.between(4, 10); i > 0; i--) {
            orders.nowNs += ControlMaker.BEAT_NS;
            requests.add(new Request.Wait(orders.nowNs));
            requests.add(new Request.Timer());
        }
        return requests;
    }

    /** Ordinary orders of one account in a row, which take the engine's short check until they reach a limit. */
    List<Request> busyTrader(MarketTerms.Listing listing, LimitMaker limits) {
        List<Request> requests = new ArrayList<>(List.of(operator(limits.sumOfOperator(listing))));
        for (int i = 0; i < 20; i++) {
            requests.add(
                    limit(listing, dice.percent(50) ? Side.BUY : Side.SELL, dice.between(2, 5), dice.between(2, 12)));
        }
        return requests;
    }

    /** A bracket whose entry and take-profit trade in parts, in turn. */
    List<Request> tradedBracket(MarketTerms.Listing listing) {
        boolean buys = dice.percent(50);
        Side side = buys ? Side.BUY : Side.SELL;
        Side closing = buys ? Side.SELL : Side.BUY;
        long ticks = dice.between(3, 6);
        long target = ticks + (buys ? 1 : -1);
        boolean hasStop = dice.percent(60);
        StatedLink link = hasStop ? StatedLink.ONE_REDUCES_OTHER : StatedLink.ONE_TRIGGERS_OTHER;
        List<Request.New> bracket = new ArrayList<>(List.of(
                limit(listing, side, ticks, 20).with(StatedTerms.NONE.with(StatedTerm.CONTINGENCY_TYPE, link.value())),
                limit(listing, closing, target, 20)));
        if (hasStop) {
            StatedTerms trailing = StatedTerms.NONE
                    .with(StatedTerm.TRAIL_UNIT, TrailUnit.TICKS.value())
                    .with(StatedTerm.TRAIL_OFFSET, dice.between(1, 4));
            bracket.add(order(listing, closing, OrdType.TRAILING_STOP, 20).with(trailing));
        }
        List<Request> requests = new ArrayList<>(List.of(new Request.Linked(bracket)));
        for (int i = 0; i < 4; i++) {
            requests.add(limit(listing, closing, ticks, dice.between(2, 8)));
            if (dice.percent(30)) {
                long leg = bracket.get(dice.between(1, bracket.size() - 1)).clOrdId();
                requests.add(new Request.Change(
                        ChangeKind.REDUCE,
                        VenueAccess.OPERATOR,
                        1,
                        listing.id(),
                        leg,
                        null,
                        null,
                        null,
                        listing.lot(),
                        null,
                        QuantityMeaning.OPEN,
                        null,
                        "",
                        ""));
            }
            requests.add(limit(listing, side, target, dice.between(2, 5)));
        }
        return requests;
    }

    private static Request operator(Fields command) {
        return new Request.Command(VenueAccess.OPERATOR, command);
    }

    private Request.New limit(MarketTerms.Listing listing, Side side, long ticks, long lots) {
        return order(listing, side, OrdType.LIMIT, lots).at(ticks * listing.tick());
    }

    /** Of the anonymous account, whose orders trade with each other. */
    private Request.New order(MarketTerms.Listing listing, Side side, OrdType type, long lots) {
        return new Request.New(
                VenueAccess.OPERATOR,
                1,
                listing.id(),
                orders.name(),
                side,
                type,
                TimeInForce.DAY,
                null,
                lots * listing.lot(),
                0,
                StatedTerms.NONE);
    }
}
