package org.tallystick.engine.ledger;

import static org.tallystick.codecs.clearing.ClearingTerms.ABSENT;
import static org.tallystick.codecs.clearing.Contract.MILLION;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.request.Amendment;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.Problem;

/** Which clearing terms an instrument may have. Pure checks that return the problem or null, in the order of {@code docs/reference/clearing.md}. */
public final class ContractRules {
    private static final String BASE = "baseAssetId";
    private static final String MULTIPLIER = "multiplier";
    private static final String TIERS = "tiers";
    private static final String HOUSE_RANGE = "houseRangePpm";
    private static final String MAX_POSITIONS = "maxPositions";
    private static final Problem WRONG_KIND = new Problem(RejectReason.UNSUPPORTED, "instrumentId");

    private ContractRules() {}

    /** The definition has passed the checks of every instrument. */
    public static Problem check(InstrumentDefinition definition, ClearingTerms terms, Map<Integer, Asset> assets) {
        Asset quote = assets.get(terms.quoteAssetId());
        Asset base = assets.get(terms.baseAssetId());
        Problem problem =
                quote == null ? new Problem(RejectReason.UNKNOWN_ASSET, "quoteAssetId") : checkBase(terms, base);
        if (problem == null) {
            problem = checkFees(terms.makerFeePpm(), terms.takerFeePpm());
        }
        if (problem == null) {
            problem = terms.isDerivative() ? checkDerivative(terms) : checkSpot(terms);
        }
        if (problem != null) {
            return problem;
        }
        Contract.Units units = units(definition, quote, base);
        problem = checkWhole(units.tickValue(terms.multiplier()), "tickSize");
        return problem == null && base != null ? checkWhole(units.lotAmount(), "lotSize") : problem;
    }

    /** The new definition has passed the checks of every instrument. */
    public static Problem checkAmendment(
            ClearedInstrument instrument, InstrumentDefinition next, Amendment amendment, Map<Integer, Asset> assets) {
        Problem problem = check(
                next, instrument.contract().terms().withFees(amendment.makerFeePpm(), amendment.takerFeePpm()), assets);
        if (problem != null || !instrument.hasMark()) {
            return problem;
        }
        if (hasPosition(
                instrument,
                quantity -> quantity.mod(BigInteger.valueOf(next.lotSize())).signum() != 0)) {
            return new Problem(RejectReason.QUANTITY_OFF_LOT, "lotSize");
        }
        long mark = instrument.price(instrument.prices().mark);
        long ticks = next.nearestPrice(mark) / next.tickSize();
        if (instrument.isProtected()) {
            long anchor = next.nearestPrice(instrument.price(instrument.guard().anchor)) / next.tickSize();
            ticks = PriceGuard.within(ticks, anchor, instrument.contract().band(anchor));
        }
        // Every account can pay for one step. A mistyped tick size must not liquidate the market, or leave a false mark
        // price at which accomplices can open positions before the next price.
        boolean isNear = Math.abs(ticks * next.tickSize() - mark)
                <= instrument.step() * instrument.contract().units().tickSize();
        return isNear ? null : new Problem(RejectReason.PRICE_JUMP, "tickSize");
    }

    /** Whether the quantity of any account's position passes a test. */
    public static boolean hasPosition(ClearedInstrument instrument, Predicate<BigInteger> test) {
        long lotSize = instrument.contract().units().lotSize();
        Position each = instrument.positions().after(Contract.HOUSE);
        while (each != null && !test.test(each.lots().multiply(lotSize).toBigInteger())) {
            each = instrument.positions().after(each.accountId());
        }
        return each != null;
    }

    /** The contract after an amendment that has passed {@link #checkAmendment}. */
    public static Contract amended(ClearedInstrument instrument, InstrumentDefinition next, Amendment amendment) {
        return new Contract(
                instrument.contract().terms().withFees(amendment.makerFeePpm(), amendment.takerFeePpm()),
                units(next, instrument.quote(), instrument.base()));
    }

    static Contract.Units units(InstrumentDefinition of, Asset quote, Asset base) {
        return new Contract.Units(
                of.tickSize(),
                of.lotSize(),
                of.priceDecimals(),
                of.qtyDecimals(),
                quote.decimals(),
                base == null ? 0 : base.decimals());
    }

    private static Problem checkBase(ClearingTerms terms, Asset base) {
        if (terms.isDerivative() != (terms.baseAssetId() == ABSENT)) {
            return new Problem(
                    terms.isDerivative() ? RejectReason.FIELD_NOT_ALLOWED : RejectReason.MISSING_FIELD, BASE);
        }
        if (base == null) {
            return terms.isDerivative() ? null : new Problem(RejectReason.UNKNOWN_ASSET, BASE);
        }
        return base.id() == terms.quoteAssetId() ? new Problem(RejectReason.BAD_VALUE, BASE) : null;
    }

    private static Problem checkFees(int maker, int taker) {
        if (taker < 0 || taker > MILLION) {
            return new Problem(RejectReason.BAD_VALUE, "takerFeePpm", MILLION);
        }
        return maker < -taker || maker > taker ? new Problem(RejectReason.BAD_VALUE, "makerFeePpm", taker) : null;
    }

    private static Problem checkSpot(ClearingTerms terms) {
        String field = null;
        if (terms.multiplier().compareTo(BigDecimal.ONE) != 0) {
            field = MULTIPLIER;
        } else if (!terms.tiers().isEmpty()) {
            field = TIERS;
        } else if (terms.markIntervalMs() != ABSENT) {
            field = "markIntervalMs";
        } else if (terms.houseRangePpm() != ABSENT) {
            field = HOUSE_RANGE;
        } else if (terms.maxPositions() != ABSENT) {
            field = MAX_POSITIONS;
        }
        return field == null ? null : new Problem(RejectReason.FIELD_NOT_ALLOWED, field);
    }

    /** The clearing terms that only a derivative has. */
    public static Problem checkDerivative(ClearingTerms terms) {
        if (terms.multiplier().signum() <= 0) {
            return new Problem(RejectReason.BAD_VALUE, MULTIPLIER);
        }
        if (terms.houseRangePpm() != ABSENT && (terms.houseRangePpm() < 0 || terms.houseRangePpm() >= MILLION)) {
            return new Problem(RejectReason.BAD_VALUE, HOUSE_RANGE, MILLION - 1);
        }
        if (terms.maxPositions() > MessageLimits.MAX_POSITIONS) {
            return new Problem(RejectReason.BAD_VALUE, MAX_POSITIONS, MessageLimits.MAX_POSITIONS);
        }
        List<ClearingTerms.Tier> tiers = terms.tiers();
        if (tiers.isEmpty() || tiers.size() > MessageLimits.MAX_TIERS) {
            return new Problem(RejectReason.BAD_TIERS, TIERS, MessageLimits.MAX_TIERS);
        }
        Problem problem = null;
        for (int i = 0; problem == null && i < tiers.size(); i++) {
            problem = checkTier(tiers.get(i), i == 0 ? null : tiers.get(i - 1));
        }
        return problem;
    }

    /** The default, for an absent fee, always passes: no account pays more than its charge. */
    public static Problem checkLiquidationFee(ClearedInstrument instrument, int feePpm) {
        int most = instrument.contract().rangePpm();
        return feePpm == ABSENT || feePpm >= 0 && feePpm <= most
                ? null
                : new Problem(RejectReason.BAD_VALUE, "liquidationFeePpm", feePpm < 0 ? 0 : most);
    }

    /** Either may be absent. */
    public static Problem checkFunding(ClearedInstrument instrument, int periodMs, int intervalMs) {
        int least = SettlementTerms.MIN_FUNDING_MS;
        if (!instrument.isPerpetual()) {
            return WRONG_KIND;
        }
        if (periodMs != ABSENT && periodMs < least) {
            return new Problem(RejectReason.BAD_VALUE, "fundingPeriodMs", least);
        }
        return intervalMs == ABSENT || intervalMs == 0 || intervalMs >= least
                ? null
                : new Problem(RejectReason.BAD_VALUE, "fundingIntervalMs", least);
    }

    /** The maximum may be absent. */
    public static Problem checkBasis(ClearedInstrument instrument, int basisPpm, int maxPpm) {
        int most = maxPpm == ABSENT ? SettlementTerms.DEFAULT_MAX_BASIS_PPM : maxPpm;
        if (instrument.isPerpetual()) {
            return WRONG_KIND;
        }
        if (most < 0 || most > SettlementTerms.MAX_BASIS_PPM) {
            return new Problem(RejectReason.BAD_VALUE, "maxBasisPpm", most < 0 ? 0 : SettlementTerms.MAX_BASIS_PPM);
        }
        return basisPpm >= -most && basisPpm <= most
                ? null
                : new Problem(RejectReason.BAD_VALUE, "basisPpm", basisPpm < 0 ? -most : most);
    }

    private static Problem checkTier(ClearingTerms.Tier tier, ClearingTerms.Tier before) {
        if (before == null ? tier.fromValue() != 0 : tier.fromValue() <= before.fromValue()) {
            return new Problem(RejectReason.BAD_TIERS, "fromValue", before == null ? 0 : before.fromValue());
        }
        if (tier.initialPpm() <= 0 || tier.initialPpm() > MILLION) {
            return new Problem(RejectReason.BAD_TIERS, "initialPpm", MILLION);
        }
        return tier.maintenancePpm() > 0 && tier.maintenancePpm() < tier.initialPpm()
                ? null
                : new Problem(RejectReason.BAD_TIERS, "maintenancePpm", tier.initialPpm() - 1L);
    }

    private static Problem checkWhole(BigDecimal amount, String field) {
        if (amount.stripTrailingZeros().scale() > 0) {
            return new Problem(RejectReason.FRACTIONAL_VALUE, field);
        }
        return amount.toBigInteger().bitLength() < Long.SIZE ? null : new Problem(RejectReason.BAD_VALUE, field);
    }
}
