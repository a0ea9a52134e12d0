package org.tallystick.engine.randomflows;

import static java.math.BigInteger.ZERO;
import static org.tallystick.engine.randomflows.EventAudit.require;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.tallystick.codecs.types.DebtCause;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.VenueAccess;

/** Keeps a ledger from the events alone, and checks the invariants of {@code docs/reference/clearing.md} after each request. */
final class MoneyAudit {
    private static final Set<Standing> NOT_COUNTING =
            EnumSet.of(Standing.SLEEPING, Standing.ELECTED, Standing.HELD, Standing.AT_BAND);
    private static final Position NONE = new Position(ZERO, ZERO);

    /** A ledger account. Its owner is an account, the derivative of an insurance fund, or null. */
    private record Place(int assetId, String kind, Integer ownerId) {}

    private record Position(BigInteger quantity, BigInteger settledValue) {}

    private final Map<Integer, Integer> decimals = new HashMap<>();
    private final Map<Integer, Fields> instruments = new HashMap<>();
    private final Map<Integer, Fields> clearing = new HashMap<>();
    private final Map<Integer, List<Fields>> tiers = new HashMap<>();
    private final Map<Integer, Long> marks = new HashMap<>();
    private final Map<Place, BigInteger> balances = new HashMap<>();

    /** What came in less what went out, by asset. */
    private final Map<Integer, BigInteger> totals = new HashMap<>();

    /** By instrument and account. */
    private final Map<Integer, Map<Integer, Position>> positions = new HashMap<>();

    /** The live orders of cleared instruments as they last stood, and what is open of each. */
    private final Map<Long, Event.OrderState> orders = new HashMap<>();

    private final Map<Long, Long> open = new HashMap<>();

    /** The orders from before version 7, which round their hold for each lot. */
    private final Set<Long> holdingPerLot = new TreeSet<>();

    /** By account, what the present settlement cycle has charged. */
    private final Map<Integer, BigInteger> charges = new HashMap<>();

    /** By the cash that is liable. */
    private final Map<Place, BigInteger> debts = new HashMap<>();

    /** What the last unpaid loss or repayment adds to a debt. */
    private BigInteger debtChange = ZERO;

    /** Stops that have yet to enter the book, which adjusts them to their positions. One without funds can wait at a band before that. */
    private final Set<Long> beforeTheBook = new TreeSet<>();

    /** Takes the events of one request. */
    void note(List<Event> events, int rulesVersion) {
        for (Event event : events) {
            if (event instanceof Event.OfOrder changed) {
                noteStanding(changed.order());
            }
            if (event instanceof Event.Told told) {
                note(told.fields());
            } else if (event instanceof Event.Trade trade) {
                checkReduces(orders.get(trade.buy().orderId()), trade.quantity());
                checkReduces(orders.get(trade.sell().orderId()), trade.quantity());
                open.replace(trade.buy().orderId(), trade.buy().leavesQty());
                open.replace(trade.sell().orderId(), trade.sell().leavesQty());
            } else if (event instanceof Event.OfOrder changed
                    && clearing.containsKey(changed.order().instrumentId())) {
                orders.put(changed.order().orderId(), changed.order());
                open.put(changed.order().orderId(), changed.order().leavesQty());
            }
        }
        open.values().removeIf(quantity -> quantity == 0);
        orders.keySet().retainAll(open.keySet());
        checkPositions();
        checkBalances();
        checkHolds(rulesVersion);
    }

    private boolean isSpot(int instrumentId) {
        return clearing.get(instrumentId).has("baseAssetId");
    }

    private boolean counts(Event.OrderState order) {
        boolean hasLimit = order.price() != null || order.ordType() == OrdType.PEGGED;
        return !NOT_COUNTING.contains(order.terms().standing())
                && (hasLimit || isSpot(order.instrumentId()) && order.side() == Side.SELL);
    }

    private void note(Fields event) {
        Integer id = event.id("instrumentId");
        switch (event.message()) {
            case "AssetDefined" -> decimals.put(event.id("assetId"), event.id("decimals"));
            case "InstrumentDefined" -> instruments.put(id, event);
            case "ClearingSet" -> {
                clearing.put(id, (Fields) event.values().get("clearing"));
                positions.put(id, new HashMap<>());
                tiers.put(id, event.group("tiers"));
            }
            case "InstrumentAmended" -> {
                instruments.computeIfPresent(
                        id,
                        (same, old) -> old.with("tickSize", event.number("tickSize"))
                                .with("lotSize", event.number("lotSize")));
                clearing.computeIfPresent(id, (same, old) -> old.with("takerFeePpm", event.number("takerFeePpm")));
            }
            case "InstrumentDelisted" -> delist(id);
            case "AccountClosed" -> close(event.id("accountId"));
            case "MarginTermsSet" -> tiers.put(id, event.group("tiers"));
            case "MarkSet" -> {
                marks.put(id, event.number("price"));
                charges.clear();
            }
            case "LossUnpaid" -> {
                debtChange = event.wide("due").subtract(event.wide("paid"));
            }
            case "DebtChanged" -> changeDebt(event);
            case "TransferBooked" -> transfer(event);
            case "PositionChanged" -> change(event);
            case "RunSettled" ->
                positions
                        .get(id)
                        .replaceAll((account, position) ->
                                new Position(position.quantity, value(id, position.quantity, event.number("price"))));
            default -> {}
        }
    }

    private void changeDebt(Fields event) {
        Place cash = new Place(event.id("assetId"), "CASH", event.id("accountId"));
        BigInteger expected = debts.getOrDefault(cash, ZERO).add(debtChange).min(BigInteger.valueOf(Long.MAX_VALUE));
        if (event.choice("debtCause", DebtCause.class) == DebtCause.WRITTEN_OFF) {
            require(balances.getOrDefault(cash, ZERO).signum() == 0, "no debt is written off beside cash");
            expected = ZERO;
        }
        require(expected.equals(event.wide("debt")), "a debt is what was left unpaid, less what was repaid");
        debts.put(cash, expected);
        debtChange = ZERO;
    }

    private void delist(int id) {
        require(
                positions.getOrDefault(id, Map.of()).values().stream().allMatch(NONE::equals),
                "a delisted instrument has no positions");
        requireEmpty("POOL", id);
        positions.remove(id);
        marks.remove(id);
    }

    private void close(int account) {
        positions
                .keySet()
                .forEach(id -> require(position(id, account).equals(NONE), "a closed account has no position"));
        requireEmpty("CASH", account);
        requireEmpty("HOLD", account);
    }

    private void requireEmpty(String kind, int ownerId) {
        for (int asset : decimals.keySet()) {
            require(
                    balances.getOrDefault(new Place(asset, kind, ownerId), ZERO).signum() == 0,
                    "no money is left in what is removed");
        }
    }

    private void transfer(Fields event) {
        BigInteger amount = event.wide("amount");
        require(amount.signum() > 0, "a transfer moves something");
        Place from = place(event, "from");
        Place to = place(event, "to");
        require(!from.equals(to), "a transfer is between two ledger accounts");
        require(
                balances.merge(from, amount.negate(), BigInteger::add).equals(event.wide("fromBalance"))
                        && balances.merge(to, amount, BigInteger::add).equals(event.wide("toBalance")),
                "a transfer states the balances that follow from all before");
        switch (event.choice("transferKind", TransferKind.class)) {
            case DEPOSIT, INSURANCE -> totals.merge(from.assetId, amount, BigInteger::add);
            case CLOSE_OUT -> charges.put(from.ownerId, amount);
            case REFUND ->
                require(amount.compareTo(charges.getOrDefault(to.ownerId, ZERO)) <= 0, "a refund is part of a charge");
            case DEBT -> {
                debtChange = amount.negate();
            }
            case WITHDRAWAL, PAYOUT -> totals.merge(from.assetId, amount.negate(), BigInteger::add);
            default -> {}
        }
    }

    private static Place place(Fields transfer, String end) {
        String kind = transfer.text(end + "Ledger");
        return new Place(
                transfer.id("assetId"), kind, transfer.id("POOL".equals(kind) ? "instrumentId" : end + "AccountId"));
    }

    private void change(Fields event) {
        int id = event.id("instrumentId");
        BigInteger change = event.wide("change");
        Position after = positions
                .get(id)
                .merge(
                        event.id("accountId"),
                        new Position(change, value(id, change, event.number("price"))),
                        MoneyAudit::sum);
        require(
                after.equals(new Position(event.wide("position"), event.wide("settledValue"))),
                "a position follows from its changes");
    }

    private static Position sum(Position one, Position other) {
        return new Position(one.quantity.add(other.quantity), one.settledValue.add(other.settledValue));
    }

    private BigInteger value(int instrumentId, BigInteger quantity, long price) {
        Fields instrument = instruments.get(instrumentId);
        Fields terms = clearing.get(instrumentId);
        int scale = instrument.id("qtyDecimals") + instrument.id("priceDecimals") + terms.id("multiplierDecimals");
        return new BigDecimal(quantity.multiply(BigInteger.valueOf(price)).multiply(terms.wide("multiplier")), scale)
                .scaleByPowerOfTen(decimals.get(terms.id("quoteAssetId")))
                .toBigIntegerExact();
    }

    private void checkPositions() {
        for (Map<Integer, Position> all : positions.values()) {
            require(
                    all.values().stream().reduce(NONE, MoneyAudit::sum).equals(NONE),
                    "quantities and settled values sum to 0");
        }
    }

    private void checkBalances() {
        Map<Integer, BigInteger> inside = new HashMap<>();
        balances.forEach((place, balance) -> {
            if (!"OUTSIDE".equals(place.kind)) {
                require(balance.signum() >= 0, "only outside is negative");
                require(balance.signum() == 0 || !"SETTLEMENT".equals(place.kind), "settlement is empty");
                inside.merge(place.assetId, balance, BigInteger::add);
            }
        });
        require(inside.equals(totals), "balances sum to what came in less what went out");
    }

    /** Fees that were rounded up lower a hold by at most one unit for each buy. */
    private void checkHolds(int rulesVersion) {
        if (rulesVersion < 7) {
            holdingPerLot.addAll(orders.keySet());
        }
        Map<Place, Long> prepaid = new HashMap<>();
        Map<Place, BigInteger> unexplained = new HashMap<>(balances);
        unexplained.keySet().removeIf(place -> !"HOLD".equals(place.kind));
        for (Event.OrderState order : orders.values()) {
            if (isSpot(order.instrumentId()) && counts(order)) {
                int asset = clearing.get(order.instrumentId())
                        .id(order.side() == Side.BUY ? "quoteAssetId" : "baseAssetId");
                Place place = new Place(asset, "HOLD", order.accountId());
                boolean isRoundedOnce = !holdingPerLot.contains(order.orderId());
                unexplained.merge(place, hold(order, asset, isRoundedOnce).negate(), BigInteger::add);
                boolean hasFills = order.cumQty() > 0 || open.get(order.orderId()) < order.leavesQty();
                prepaid.merge(place, isRoundedOnce && hasFills && order.side() == Side.BUY ? 1L : 0L, Long::sum);
            }
        }
        unexplained.forEach((place, amount) -> require(
                amount.signum() <= 0
                        && amount.add(BigInteger.valueOf(prepaid.getOrDefault(place, 0L)))
                                        .signum()
                                >= 0,
                "holds are those of the counted orders"));
    }

    private BigInteger hold(Event.OrderState order, int asset, boolean isRoundedOnce) {
        Fields instrument = instruments.get(order.instrumentId());
        long quantity = open.get(order.orderId());
        if (order.side() == Side.SELL) {
            return BigDecimal.valueOf(quantity, instrument.id("qtyDecimals"))
                    .scaleByPowerOfTen(decimals.get(asset))
                    .toBigIntegerExact();
        }
        BigDecimal withFee = BigDecimal.valueOf(
                        clearing.get(order.instrumentId()).number("takerFeePpm"), 6)
                .add(BigDecimal.ONE);
        long rounded = isRoundedOnce ? quantity : instrument.number("lotSize");
        return new BigDecimal(value(order.instrumentId(), BigInteger.valueOf(rounded), limit(order)))
                .multiply(withFee)
                .setScale(0, RoundingMode.UP)
                .toBigInteger()
                .multiply(BigInteger.valueOf(quantity / rounded));
    }

    private static long limit(Event.OrderState order) {
        return order.ordType() == OrdType.PEGGED ? order.terms().get(StatedTerm.PEG_LIMIT) : order.price();
    }

    private Position position(int instrumentId, int accountId) {
        return positions.get(instrumentId).getOrDefault(accountId, NONE);
    }

    private void noteStanding(Event.OrderState order) {
        Standing standing = order.terms().standing();
        if (standing == Standing.SLEEPING || standing == Standing.ELECTED) {
            beforeTheBook.add(order.orderId());
        } else if (standing != Standing.AT_BAND) {
            beforeTheBook.remove(order.orderId());
        }
    }

    private void checkReduces(Event.OrderState order, long quantity) {
        if (order != null && (order.flags() & Request.New.REDUCE_ONLY) != 0) {
            BigInteger position = position(order.instrumentId(), order.accountId()).quantity;
            require(
                    (order.side() == Side.BUY ? position.negate() : position).compareTo(BigInteger.valueOf(quantity))
                            >= 0,
                    "a reduce-only order is within its position");
        }
    }

    /** What version 4 of the rules promises after every request. */
    void checkSolvency(int rulesVersion, IntPredicate isUncrossing) {
        Map<Place, BigInteger> needs = new HashMap<>();
        for (int id : marks.keySet()) {
            int asset = clearing.get(id).id("quoteAssetId");
            require(position(id, VenueAccess.HOUSE).quantity.signum() == 0, "the house has no position");
            Map<Integer, BigInteger> above = lossesAfterStep(id, 1);
            lossesAfterStep(id, -1)
                    .forEach((account, below) -> needs.merge(
                            account == VenueAccess.HOUSE
                                    ? new Place(asset, "POOL", id)
                                    : new Place(asset, "CASH", account),
                            below.max(above.get(account)).max(ZERO),
                            BigInteger::add));
        }
        needs.forEach((place, need) -> require(
                balances.getOrDefault(place, ZERO).compareTo(need) >= 0,
                "every account is covered, and the house by its pool"));
        for (Event.OrderState order : orders.values()) {
            Standing standing = order.terms().standing();
            boolean mayPrecede = rulesVersion >= 5 && beforeTheBook.contains(order.orderId());
            boolean mayWait = rulesVersion >= 6 && isUncrossing.test(order.instrumentId());
            if (standing != Standing.HELD && !mayPrecede && !mayWait) {
                checkReduces(order, open.get(order.orderId()));
            }
        }
    }

    /** By account, if the mark price of a derivative moved a step up or down. */
    private Map<Integer, BigInteger> lossesAfterStep(int id, int direction) {
        long tick = instruments.get(id).number("tickSize");
        long rate = tiers.get(id).stream()
                .mapToLong(tier -> tier.number("maintenancePpm"))
                .min()
                .orElseThrow();
        BigInteger mark = BigInteger.valueOf(marks.get(id) / tick);
        BigInteger ticks =
                mark.add(mark.multiply(BigInteger.valueOf(direction * rate)).divide(BigInteger.valueOf(1_000_000)));
        Map<Integer, BigInteger> losses = new HashMap<>();
        positions
                .get(id)
                .forEach((account, position) -> losses.put(
                        account, position.settledValue.subtract(value(id, position.quantity.multiply(ticks), tick))));
        for (Event.OrderState order : orders.values()) {
            if (order.instrumentId() == id && counts(order)) {
                BigInteger bought = BigInteger.valueOf(open.get(order.orderId()) * (order.side() == Side.BUY ? 1 : -1));
                BigInteger dearer = BigInteger.valueOf(limit(order) / tick).subtract(ticks);
                losses.merge(
                        order.accountId(), value(id, bought.multiply(dearer).max(ZERO), tick), BigInteger::add);
            }
        }
        return losses;
    }
}
