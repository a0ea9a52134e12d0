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
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.StatedTerm;

/** Keeps the books from the events alone, and checks the invariants of {@code docs/clearing.md} after each request. */
final class MoneyAudit {
    private static final Set<Standing> NOT_COUNTING = EnumSet.of(Standing.SLEEPING, Standing.ELECTED, Standing.HELD);

    /** A ledger account. Its owner is an account, the derivative of a pool, or null. */
    private record Place(int assetId, String kind, Integer ownerId) {}

    private record Position(BigInteger quantity, BigInteger settledValue) {}

    private final Map<Integer, Integer> decimals = new HashMap<>();
    private final Map<Integer, Fields> instruments = new HashMap<>();
    private final Map<Integer, Fields> clearing = new HashMap<>();
    private final Map<Place, BigInteger> balances = new HashMap<>();

    /** What came in less what went out, by asset. */
    private final Map<Integer, BigInteger> totals = new HashMap<>();

    /** By instrument and account. */
    private final Map<Integer, Map<Integer, Position>> positions = new HashMap<>();

    /** The live orders of cleared spot as they last stood, and what is open of each. */
    private final Map<Long, Event.OrderState> orders = new HashMap<>();

    private final Map<Long, Long> open = new HashMap<>();

    /** Takes the events of one request. */
    void note(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Event.Told told) {
                note(told.fields());
            } else if (event instanceof Event.Trade trade) {
                open.replace(trade.buy().orderId(), trade.buy().leavesQty());
                open.replace(trade.sell().orderId(), trade.sell().leavesQty());
            } else if (event instanceof Event.OfOrder changed
                    && isSpot(changed.order().instrumentId())) {
                orders.put(changed.order().orderId(), changed.order());
                open.put(changed.order().orderId(), changed.order().leavesQty());
            }
        }
        open.values().removeIf(quantity -> quantity == 0);
        orders.keySet().retainAll(open.keySet());
        checkPositions();
        checkBalances();
        checkHolds();
    }

    private boolean isSpot(int instrumentId) {
        return clearing.containsKey(instrumentId) && clearing.get(instrumentId).has("baseAssetId");
    }

    private void note(Fields event) {
        Integer id = event.id("instrumentId");
        switch (event.message()) {
            case "AssetDefined" -> decimals.put(event.id("assetId"), event.id("decimals"));
            case "InstrumentDefined" -> instruments.put(id, event);
            case "ClearingSet" -> {
                clearing.put(id, (Fields) event.values().get("clearing"));
                positions.put(id, new HashMap<>());
            }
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
        Position none = new Position(ZERO, ZERO);
        for (Map<Integer, Position> all : positions.values()) {
            require(
                    all.values().stream().reduce(none, MoneyAudit::sum).equals(none),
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

    private void checkHolds() {
        Map<Place, BigInteger> unexplained = new HashMap<>(balances);
        unexplained.keySet().removeIf(place -> !"HOLD".equals(place.kind));
        for (Event.OrderState order : orders.values()) {
            if (!NOT_COUNTING.contains(order.terms().standing())) {
                int asset = clearing.get(order.instrumentId())
                        .id(order.side() == Side.BUY ? "quoteAssetId" : "baseAssetId");
                unexplained.merge(
                        new Place(asset, "HOLD", order.accountId()),
                        hold(order, asset).negate(),
                        BigInteger::add);
            }
        }
        require(unexplained.values().stream().allMatch(ZERO::equals), "holds are those of the counted orders");
    }

    private BigInteger hold(Event.OrderState order, int asset) {
        Fields instrument = instruments.get(order.instrumentId());
        long quantity = open.get(order.orderId());
        if (order.side() == Side.SELL) {
            return BigDecimal.valueOf(quantity, instrument.id("qtyDecimals"))
                    .scaleByPowerOfTen(decimals.get(asset))
                    .toBigIntegerExact();
        }
        long limit = order.ordType() == OrdType.PEGGED ? order.terms().get(StatedTerm.PEG_LIMIT) : order.price();
        BigDecimal withFee = BigDecimal.valueOf(
                        clearing.get(order.instrumentId()).number("takerFeePpm"), 6)
                .add(BigDecimal.ONE);
        return new BigDecimal(value(order.instrumentId(), instrument.wide("lotSize"), limit))
                .multiply(withFee)
                .setScale(0, RoundingMode.UP)
                .toBigInteger()
                .multiply(BigInteger.valueOf(quantity / instrument.number("lotSize")));
    }
}
