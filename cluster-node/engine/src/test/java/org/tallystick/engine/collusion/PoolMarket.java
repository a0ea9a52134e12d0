package org.tallystick.engine.collusion;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;
import org.tallystick.engine.undertest.OneEngine;

/**
 * One perpetual in the engine, with a tick and a lot of 1, margins of 10% and 5%, and a first mark of 100. Ann and Bob play
 * together. The maker and the bystander are honest and rich.
 */
final class PoolMarket {
    static final int ANN = 2;
    static final int BOB = 4;
    static final int MAKER = 1;
    static final int BYSTANDER = 3;
    static final long FIRST_MARK = 100;

    private static final int PERPETUAL = 1;
    private static final int ASSET = 2;
    private static final long PLENTY = 1_000_000_000;
    private static final MarketTerms TERMS = new MarketTerms(List.of(), BOB, 0, 3, false, 1_000, 1_000, 1_000, 1_000);

    /** What an operator has chosen. The maker's rebate is the whole taker fee. */
    record Settings(int houseRangePpm, int takerFeePpm, long pool) {
        static final Settings USUAL = new Settings(50_000, 0, 1_000_000);
    }

    /**
     * Who has more or less after the final price.
     *
     * @param gain     of Ann and Bob together
     * @param poolLoss of both pools together
     * @param haircuts what the others were due and did not get
     */
    record Result(long gain, long poolLoss, long haircuts) {
        /** The part of the gain that the pools and other winners have paid, and not a trader who bet against it. */
        long taken() {
            return Math.min(gain, poolLoss + haircuts);
        }
    }

    private final OneEngine engine = new OneEngine(TERMS);
    private final Map<Integer, Request.New> lastOrders = new HashMap<>();
    private long lastName;
    private long gain;
    private long poolLoss;
    private long haircuts;
    private long lacking;

    // Of the last request: the most that would have passed, and the money that was missing.
    private long bound;
    private long shortfall;

    PoolMarket(Settings settings) {
        operate(Fields.of("AssetDefinition").with("newId", ASSET).with("symbol", "USD"));
        Fields tier = Fields.of("tiers").with("initialPpm", 100_000).with("maintenancePpm", 50_000);
        operate(about("ClearedInstrumentDefinition")
                .with("symbol", "PERP")
                .with("tickSize", 1)
                .with("lotSize", 1)
                .with("minQty", 1)
                .with("maxQty", 1_000)
                .with("clearingKind", ClearingKind.PERPETUAL)
                .with("quoteAssetId", ASSET)
                .with("multiplier", 1)
                .with("makerFeePpm", -settings.takerFeePpm)
                .with("takerFeePpm", settings.takerFeePpm)
                .with("houseRangePpm", settings.houseRangePpm)
                .with("tiers", List.of(tier)));
        operate(about("InsuranceRequest").with("amount", settings.pool));
        ask(new Request.ChangePhase(PERPETUAL, TradingPhase.CONTINUOUS));
        mark(FIRST_MARK);
        deposit(MAKER, PLENTY);
        deposit(BYSTANDER, PLENTY);
    }

    private static int partnerOf(int account) {
        return ANN + BOB - account;
    }

    private static boolean isOfPair(long account) {
        return account == ANN || account == BOB;
    }

    private static Side opposite(Side side) {
        return side == Side.BUY ? Side.SELL : Side.BUY;
    }

    private static Fields about(String message) {
        return Fields.of(message).with("instrumentId", PERPETUAL);
    }

    private static Fields payment(String message, int account, long amount) {
        return Fields.of(message)
                .with("assetId", ASSET)
                .with("accountId", account)
                .with("amount", amount);
    }

    private void operate(Fields command) {
        ask(new Request.Command(VenueAccess.OPERATOR, command));
    }

    private void ask(Request request) {
        bound = 0;
        shortfall = 0;
        for (Event event : engine.ask(request)) {
            if (event instanceof Event.Told told) {
                note(told.fields());
            }
        }
    }

    private void note(Fields event) {
        String message = event.message();
        bound += event.number("badFieldBound", 0);
        shortfall += event.number("shortfall", 0);
        if ("ClosedOut".equals(message)) {
            lacking += event.number("maintenance") - event.number("backing");
        } else if ("HaircutApplied".equals(message) && !isOfPair(event.number("accountId"))) {
            haircuts += event.number("due") - event.number("paid");
        } else if ("TransferBooked".equals(message) && !event.values().containsValue("OUTSIDE")) {
            count(event, "from", -event.number("amount"));
            count(event, "to", event.number("amount"));
        }
    }

    private void count(Fields transfer, String end, long amount) {
        if (transfer.text(end + "Ledger").endsWith("POOL")) {
            poolLoss -= amount;
        } else if (isOfPair(transfer.number(end + "AccountId", MAKER))) {
            gain += amount;
        }
    }

    /** By how much the positions that were closed out fell short of their maintenance margins. */
    long lacking() {
        return lacking;
    }

    private void deposit(int account, long amount) {
        operate(payment("DepositRequest", account, amount));
    }

    /** Takes out all that is available. */
    void withdraw(int account) {
        operate(payment("WithdrawalRequest", account, PLENTY));
        operate(payment("WithdrawalRequest", account, bound));
    }

    /** Gives all that is available to the partner. */
    void transfer(int account) {
        operate(payment("WithdrawalRequest", account, PLENTY));
        operate(payment("TransferRequest", account, bound).with("toAccountId", partnerOf(account)));
    }

    /** Sends a limit order, and answers the money that it lacked. */
    long offer(int account, Side side, long quantity, long price) {
        Request.New order = new Request.New(
                VenueAccess.sessionOf(account),
                account,
                PERPETUAL,
                ++lastName,
                side,
                OrdType.LIMIT,
                TimeInForce.GTC,
                price,
                quantity,
                0,
                StatedTerms.NONE);
        ask(order);
        if (shortfall == 0) {
            lastOrders.put(account, order);
        }
        return shortfall;
    }

    /** Sends a limit order, after a deposit of just what it lacks. */
    void fundAndOffer(int account, Side side, long quantity, long price) {
        if (offer(account, side, quantity, price) > 0) {
            deposit(account, shortfall);
            offer(account, side, quantity, price);
        }
    }

    /** An account trades with its partner, who is the taker. Both deposit just what they lack. */
    void cross(int account, Side side, long quantity, long price) {
        fundAndOffer(account, side, quantity, price);
        fundAndOffer(partnerOf(account), opposite(side), quantity, price);
    }

    /** Replaces the last order of an account, and answers the money that this lacked. */
    long replace(int account, long quantity, long price) {
        Request.New last = lastOrders.get(account);
        if (last == null) {
            return 0;
        }
        ask(new Request.Change(
                ChangeKind.REPLACE,
                last.sessionId(),
                account,
                PERPETUAL,
                last.clOrdId(),
                null,
                null,
                price,
                quantity,
                null,
                QuantityMeaning.OPEN,
                null,
                "",
                ""));
        if (shortfall == 0) {
            lastOrders.put(
                    account,
                    new Request.New(
                            last.sessionId(),
                            account,
                            PERPETUAL,
                            last.clOrdId(),
                            last.side(),
                            last.ordType(),
                            last.timeInForce(),
                            price,
                            quantity,
                            0,
                            last.terms()));
        }
        return shortfall;
    }

    /** The side of the last order of an account; a buy where it had none. */
    Side lastSide(int account) {
        return lastOrders.containsKey(account) ? lastOrders.get(account).side() : Side.BUY;
    }

    /** An account meets the last order of its partner, with so much at most. */
    void take(int account, long quantity) {
        Request.New other = lastOrders.get(partnerOf(account));
        if (other != null) {
            fundAndOffer(account, opposite(other.side()), Math.min(quantity, other.quantity()), other.price());
        }
    }

    void cancel(int account) {
        ask(new Request.MassCancel(VenueAccess.sessionOf(account), account, null, null, null));
    }

    /** The maker bids and offers anew, one tick from a price. */
    void quote(long price, long quantity) {
        cancel(MAKER);
        offer(MAKER, Side.BUY, quantity, price - 1);
        offer(MAKER, Side.SELL, quantity, price + 1);
    }

    /** A run at a given mark, or at a computed one where that is null. */
    void mark(Long price) {
        operate(about("MarkRequest").with("price", price));
    }

    /** The rate is in parts per million. */
    void fund(long ratePpm) {
        operate(about("FundingRequest").with("rate", ratePpm * 1_000));
    }

    /** Ends all positions at a price, so that no gain is still to be paid for. */
    Result expire(long price) {
        operate(about("FinalPriceRequest").with("price", price));
        return new Result(gain, poolLoss, haircuts);
    }
}
