package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Flows that keep the work budget exhausted: few prices, one-lot icebergs, and many orders that move or expire together. */
final class CrowdedFlows {
    private static final int INSTRUMENTS = 2;
    private static final int ACCOUNTS = 4;
    private static final long SECOND_NS = 1_000_000_000;

    private final Dice dice;
    private final List<Request> requests = new ArrayList<>();
    private long nowNs;
    private long lastId;

    private CrowdedFlows(long seed) {
        dice = new Dice(seed);
    }

    /** It begins under version 4, and is upgraded to version 5 in its first third. Two in three then go on to version 6 or 7, mostly in an uncross. */
    static Flow make(long seed, int count) {
        CrowdedFlows maker = new CrowdedFlows(seed);
        List<MarketTerms.Listing> listings = new ArrayList<>();
        for (int id = 1; id <= INSTRUMENTS; id++) {
            listings.add(new MarketTerms.Listing(id, InstrumentKind.SPOT, 1, 1, 1, 100));
            maker.requests.add(new Request.ChangePhase(id, TradingPhase.CONTINUOUS));
        }
        maker.fillUpTo(maker.dice.between(0, count / 3));
        maker.requests.add(new Request.Upgrade(5));
        if (maker.dice.percent(67)) {
            maker.fillUpTo(maker.dice.between(0, count / 2));
            maker.requests.add(new Request.ChangePhase(1, TradingPhase.OPENING_AUCTION));
            maker.fillUpTo(maker.requests.size() + 30);
            maker.requests.add(new Request.Uncross(1, null));
            maker.requests.add(new Request.Upgrade(seed / 10 % 2 == 0 ? 6 : 7));
        }
        maker.fillUpTo(count);
        MarketTerms terms = new MarketTerms(
                listings, ACCOUNTS, 0, 4, false, 120, 120, maker.dice.between(2, 12), maker.dice.between(1, 5));
        return new Flow(terms, true, maker.requests);
    }

    private void fillUpTo(int count) {
        while (requests.size() < count) {
            requests.add(request(dice.percent(75) ? 1 : 2, dice.between(1, ACCOUNTS)));
        }
    }

    private Request request(int instrument, int account) {
        int session = VenueAccess.sessionOf(account);
        return switch (dice.weighted(60, 6, 8, 12, 4, 6, 2, 2, 1)) {
            case 0 -> order(instrument, account, dice.percent(50) ? Side.BUY : Side.SELL, dice.between(0, 9));
            case 1 ->
                new Request.Linked(List.of(
                        order(instrument, account, Side.SELL, dice.between(0, 5)),
                        order(instrument, account, dice.percent(50) ? Side.BUY : Side.SELL, dice.between(0, 5))));
            case 2 -> replace(instrument, account);
            case 3 -> new Request.Timer();
            case 4 -> {
                nowNs += dice.between(1, 6) * SECOND_NS / 4;
                yield new Request.Wait(nowNs);
            }
            case 5 -> operate(instrument);
            case 6 -> new Request.MassCancel(session, account, null, dice.percent(50) ? null : instrument, null);
            case 7 -> new Request.Restore(dice.between(0, 99));
            default -> new Request.StayAway(session);
        };
    }

    private Request operate(int instrument) {
        Fields command = switch (dice.weighted(5, 1, 1, 1, 5)) {
            case 0 -> Fields.of("AuctionEndRequest");
            case 1 -> Fields.of("HaltRequest");
            case 2 -> Fields.of("ResumeRequest").with("auctionSeconds", 1);
            case 3 ->
                Fields.of("ProtectionRequest").with("dynamicBand", 200_000).with("auctionSeconds", 1);
            default -> null;
        };
        if (command != null) {
            return new Request.Command(VenueAccess.OPERATOR, command.with("instrumentId", instrument));
        }
        return new Request.ChangePhase(
                instrument,
                dice.oneOf(List.of(
                        TradingPhase.CONTINUOUS,
                        TradingPhase.CONTINUOUS,
                        TradingPhase.OPENING_AUCTION,
                        TradingPhase.CLOSING_AUCTION)));
    }

    private Request replace(int instrument, int account) {
        boolean movesStop = dice.percent(30);
        return new Request.Change(
                ChangeKind.REPLACE,
                VenueAccess.sessionOf(account),
                account,
                instrument,
                Math.max(1, lastId - dice.between(0, 12)),
                null,
                null,
                movesStop ? null : price(),
                null,
                null,
                QuantityMeaning.OPEN,
                movesStop ? price() : null,
                "",
                "");
    }

    /** The kinds up to 5 can be legs of a pair. */
    private Request.New order(int instrument, int account, Side side, int kind) {
        OrdType type = switch (kind) {
            case 3 -> OrdType.PEGGED;
            case 4 -> OrdType.STOP_LIMIT;
            case 5 -> OrdType.STOP;
            case 6 -> OrdType.TRAILING_STOP;
            default -> OrdType.LIMIT;
        };
        TimeInForce time = kind >= 8 || kind == 5 && dice.percent(15)
                ? dice.oneOf(List.of(TimeInForce.IOC, TimeInForce.FOK))
                : dice.percent(60) ? TimeInForce.GTD : TimeInForce.DAY;
        boolean hasLimit = type == OrdType.LIMIT || type == OrdType.STOP_LIMIT;
        boolean isIceberg = kind <= 4 && dice.percent(50);
        StatedTerms terms = StatedTerms.NONE
                .with(StatedTerm.EXPIRE_TIME, time == TimeInForce.GTD ? (nowNs / SECOND_NS + 1) * SECOND_NS : null)
                .with(StatedTerm.DISPLAY_QTY, isIceberg ? 1 : null)
                .with(StatedTerm.MIN_QTY, time == TimeInForce.IOC && dice.percent(40) ? 2 : null)
                .with(StatedTerm.STOP_PRICE, kind == 4 || kind == 5 ? price() : null)
                .with(StatedTerm.SELF_TRADE_PREVENTION, dice.percent(70) ? SelfTradePrevention.NONE.value() : null);
        if (type == OrdType.PEGGED) {
            terms = terms.with(StatedTerm.PEG_TYPE, dice.between(1, 3))
                    .with(StatedTerm.PEG_OFFSET, dice.between(-2, 2));
        } else if (type == OrdType.TRAILING_STOP) {
            terms = terms.with(StatedTerm.TRAIL_UNIT, TrailUnit.TICKS.value())
                    .with(StatedTerm.TRAIL_OFFSET, dice.between(2, 6));
        }
        lastId++;
        return new Request.New(
                VenueAccess.sessionOf(account),
                account,
                instrument,
                lastId,
                side,
                type,
                time,
                hasLimit ? Long.valueOf(price() + (side == Side.BUY ? -1 : 1)) : null,
                dice.between(2, 12),
                0,
                terms);
    }

    private Long price() {
        return (long) dice.between(8, 14);
    }
}
