package org.tallystick.engine.randomflows;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;

/** Makes the assets and the cleared instruments of one flow, and definitions that are wrong in one way. */
final class ContractMaker {
    private static final int MILLION = 1_000_000;
    private static final int ASSETS = 3;

    /** The id that a wrong definition would take. No request of the flow knows it. */
    private static final int SPARE_ID = 60;

    /** The definitions of the assets by id. */
    final Map<Integer, Fields> assets = new LinkedHashMap<>();

    /** The definitions of the cleared instruments by id. */
    final Map<Integer, Fields> contracts = new TreeMap<>();

    /** Whether the flow has so many accounts that the quota of positions matters. */
    final boolean isCrowded;

    private final Dice dice;
    private final OrderMaker orders;

    ContractMaker(Dice dice, OrderMaker orders, boolean isCrowded) {
        this.isCrowded = isCrowded;
        this.dice = dice;
        this.orders = orders;
        int decimals = dice.oneOf(List.of(0, 0, 2, 2, 6, 16));
        int highestFree = MarketTerms.MAX_INSTRUMENTS;
        for (int i = 0; i < ASSETS; i++) {
            Fields asset = Fields.of("AssetDefinition")
                    .with("symbol", "M" + i)
                    .with("decimals", decimals + dice.between(0, 2))
                    .with("newId", sometimes(30, 70 + i));
            assets.put(asset.has("newId") ? asset.id("newId") : highestFree--, asset);
        }
    }

    private Object sometimes(int percent, Object value) {
        return dice.percent(percent) ? value : null;
    }

    int asset(int index) {
        return List.copyOf(assets.keySet()).get(index % ASSETS);
    }

    private int decimals(int assetId) {
        return assets.get(assetId).id("decimals");
    }

    /** Makes clearing terms for an instrument, and returns it with the decimals that these need. */
    MarketTerms.Listing clear(MarketTerms.Listing listing) {
        ClearingKind kind = ClearingKind.get((short) (1 + dice.weighted(30, 25, 45)));
        int quote = dice.weighted(85, 15);
        int decimals = decimals(asset(quote));
        int taker = dice.percent(25)
                ? 0
                : dice.percent(85) ? dice.between(1, 40_000) : dice.oneOf(List.of(1, 500_001, MILLION));
        Fields definition = Fields.of("ClearedInstrumentDefinition")
                .with("instrumentId", listing.id())
                .with("symbol", "I" + listing.id())
                .with("tickSize", listing.tick())
                .with("lotSize", listing.lot())
                .with("minQty", listing.minQty())
                .with("maxQty", listing.maxQty())
                .with("clearingKind", kind)
                .with("quoteAssetId", asset(quote))
                .with("takerFeePpm", taker)
                .with("makerFeePpm", dice.percent(30) ? dice.between(-1, 1) * taker : dice.between(-taker, taker))
                .with("multiplier", 1)
                .with("multiplierDecimals", 0);
        int qtyDecimals;
        if (kind == ClearingKind.SPOT) {
            int base = asset(quote + dice.between(1, 2));
            qtyDecimals = Math.max(0, Math.min(decimals, decimals(base)) - dice.between(0, 1));
            definition = definition.with("baseAssetId", base);
        } else {
            int multiplierDecimals = dice.between(0, Math.min(decimals, 3));
            decimals -= multiplierDecimals;
            qtyDecimals = dice.between(0, decimals);
            definition = definition.with("multiplierDecimals", multiplierDecimals);
        }
        // The last zero of a tick can stand for a decimal that the asset lacks.
        int spare = listing.tick() % 10 == 0 ? dice.between(-1, 1) : dice.weighted(60, 25, 15);
        definition = definition
                .with("qtyDecimals", qtyDecimals)
                .with("priceDecimals", Math.max(0, Math.min(18, decimals - qtyDecimals - spare)));
        contracts.put(listing.id(), kind == ClearingKind.SPOT ? definition : derivative(definition));
        return MarketTerms.Listing.of(definition);
    }

    private Fields derivative(Fields definition) {
        long greatest = Long.MAX_VALUE / tickValue(definition).longValueExact();
        Fields multiplied = definition.with(
                "multiplier",
                dice.percent(4) ? greatest / dice.between(1, 2_000) : dice.oneOf(List.of(1, 1, 1, 3, 25, 1_001)));
        return multiplied
                .with("tiers", tiers(multiplied))
                .with("markIntervalMs", sometimes(45, dice.oneOf(List.of(1, 250, 250, 500, 1_000, 3_000))))
                .with("houseRangePpm", houseRange())
                .with("maxPositions", isCrowded ? 10 : sometimes(25, dice.between(2, 4)));
    }

    private Object houseRange() {
        return sometimes(60, dice.percent(25) ? dice.between(0, 1) * (MILLION - 1) : dice.between(0, MILLION / 2));
    }

    private List<Fields> tiers(Fields definition) {
        long step = tickValue(definition)
                .multiply(BigInteger.valueOf(10L * orders.lowestTick + 50))
                .min(BigInteger.TWO.pow(58))
                .longValue();
        List<Fields> tiers = new ArrayList<>();
        long from = 0;
        for (int i = dice.percent(3) ? 16 : dice.between(1, 4); i > 0; i--) {
            int most = orders.hugeQuantities && dice.percent(85)
                    ? 3
                    : dice.oneOf(List.of(50_000, 200_000, 500_000, MILLION));
            int initial = dice.percent(10) ? most : dice.between(2, most);
            tiers.add(Fields.of("tiers")
                    .with("fromValue", from)
                    .with("initialPpm", initial)
                    .with(
                            "maintenancePpm",
                            dice.percent(10) ? initial - 1 : dice.between(Math.max(1, initial / 3), initial - 1)));
            from += dice.between(1, step);
        }
        return tiers;
    }

    /** New margin terms for a derivative, which are occasionally invalid. */
    Fields marginTerms(Fields command, int instrumentId) {
        return command.with("tiers", dice.percent(8) ? wrongTiers() : tiers(contracts.get(instrumentId)))
                .with("houseRangePpm", dice.percent(4) ? dice.oneOf(List.of(-1, MILLION)) : houseRange())
                .with("maxPriceAgeMs", sometimes(50, dice.oneOf(List.of(0, 250, 500, 1_000, 3_000))));
    }

    /** The value of a lot at one tick. */
    BigInteger tickValue(Fields definition) {
        int decimals =
                definition.id("priceDecimals") + definition.id("qtyDecimals") + definition.id("multiplierDecimals");
        return new BigDecimal(definition
                        .wide("tickSize")
                        .multiply(definition.wide("lotSize"))
                        .multiply(definition.wide("multiplier")))
                .scaleByPowerOfTen(decimals(definition.id("quoteAssetId")) - decimals)
                .toBigIntegerExact();
    }

    /** About what an order of one lot is worth in an asset, for each instrument that needs the asset. */
    List<BigInteger> lotsIn(int assetId) {
        List<BigInteger> lots = new ArrayList<>();
        for (Fields definition : contracts.values()) {
            if (definition.id("quoteAssetId") == assetId) {
                lots.add(tickValue(definition).multiply(BigInteger.valueOf(orders.lowestTick + 4)));
            } else if (definition.number("baseAssetId", 0) == assetId) {
                lots.add(definition
                        .wide("lotSize")
                        .multiply(BigInteger.TEN.pow(decimals(assetId) - definition.id("qtyDecimals"))));
            }
        }
        return lots;
    }

    /** Most are rejected. One that passes takes an id that nothing else uses. */
    Fields wrongDefinition() {
        if (dice.percent(15)) {
            return Fields.of("AssetDefinition")
                    .with("symbol", dice.oneOf(List.of("M0", "I1", "N1", "N2")))
                    .with("decimals", dice.between(0, 18))
                    .with(
                            "newId",
                            sometimes(
                                    70,
                                    dice.oneOf(List.of(
                                            dice.oneOf(List.copyOf(contracts.keySet())),
                                            asset(0),
                                            80,
                                            MarketTerms.MAX_INSTRUMENTS + 1))));
        }
        Fields sound = dice.oneOf(List.copyOf(contracts.values()))
                .with("instrumentId", SPARE_ID)
                .with("symbol", "SPARE");
        return switch (dice.between(0, 16)) {
            case 0 -> sound.with("instrumentId", dice.percent(70) ? asset(0) : MarketTerms.MAX_INSTRUMENTS + 1);
            case 1 -> sound.with("symbol", "M1");
            case 2 -> sound.with("minQty", 0);
            case 3 -> sound.with("quoteAssetId", dice.between(1, 9));
            case 4 -> sound.with("baseAssetId", dice.percent(50) ? sound.id("quoteAssetId") : dice.between(1, 9));
            case 5 -> sound.with("baseAssetId", sound.has("baseAssetId") ? null : asset(2));
            case 6 -> sound.with("takerFeePpm", dice.percent(50) ? -1 : MILLION + 1);
            case 7 -> sound.with("makerFeePpm", (sound.number("takerFeePpm") + 1) * (dice.percent(50) ? 1 : -1));
            case 8 -> sound.with("multiplier", dice.oneOf(List.of(0L, Long.MAX_VALUE)));
            case 9 -> sound.with("houseRangePpm", dice.percent(50) ? -1 : MILLION);
            case 10 -> sound.with("maxPositions", 262_145);
            case 11 -> sound.with("markIntervalMs", 1).with("priceDecimals", 18);
            case 12 ->
                sound.with("qtyDecimals", Math.min(18, sound.id("qtyDecimals") + 4))
                        .with("priceDecimals", 0);
            case 13 -> sound.with("tickSize", Long.MAX_VALUE);
            default -> sound.with("tiers", wrongTiers());
        };
    }

    private List<Fields> wrongTiers() {
        List<Fields> tiers = new ArrayList<>();
        int count = dice.oneOf(List.of(0, 17, 1, 2, 2, 3, 3, 3));
        for (int i = 0; i < count; i++) {
            tiers.add(Fields.of("tiers")
                    .with("fromValue", 100 * i)
                    .with("initialPpm", 20)
                    .with("maintenancePpm", 10));
        }
        if (count > 0 && count < 17) {
            int at = dice.between(0, count - 1);
            tiers.set(
                    at,
                    switch (dice.between(0, 2)) {
                        case 0 -> tiers.get(at).with("fromValue", 100 * (at - 1) - dice.between(0, 1));
                        case 1 -> tiers.get(at).with("initialPpm", MILLION + 1);
                        default -> tiers.get(at).with("maintenancePpm", dice.percent(50) ? 0 : 20);
                    });
        }
        return tiers;
    }
}
