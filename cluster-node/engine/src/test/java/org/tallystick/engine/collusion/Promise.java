package org.tallystick.engine.collusion;

import org.tallystick.codecs.Rules.Feature;

/** What the rules promise from version 6 or 7 on. The version before breaks each promise. */
enum Promise {
    /** An uncross trades the volume that chose its price, whole or in parts. */
    FIRM_UNCROSS(Feature.FIRM_AUCTIONS),
    /** No resting order keeps others from the liquidity behind that order. */
    OPEN_BOOK(Feature.FIRM_AUCTIONS),
    /** After the last message, the market comes to rest. */
    FINITE_WORK(Feature.FIRM_AUCTIONS),
    /** A lock withholds no more than the account has at risk. */
    MEASURED_LOCK(Feature.MEASURED_GUARDS),
    /** No payment and no order spends what is at risk. */
    DOUBTFUL_GAIN_STAYS(Feature.MEASURED_GUARDS),
    /** Nobody trades at a worse price than a resting order offered. */
    BEST_PRICE(Feature.ONE_SIDED_BANDS),
    /** No order is cancelled because its price is too good. */
    GOOD_PRICE_STAYS(Feature.ONE_SIDED_BANDS),
    /** No market order trades beyond the collar. */
    WITHIN_THE_COLLAR(Feature.COLLARED_MARKET_ORDERS),
    /** A market order never gets less than the same order with its worst limit would. */
    MARKET_ORDER_GETS_NO_LESS(Feature.SINGLE_PRICE_AUCTIONS),
    /** One uncross has one price. */
    ONE_PRICE(Feature.SINGLE_PRICE_AUCTIONS),
    /** If the index rests and makers quote around it, continuous trading returns without an operator. */
    TRADING_RETURNS(Feature.RESETTING_ANCHORS),
    /** What an account may take out does not depend on the phase. */
    LOCK_IGNORES_THE_PHASE(Feature.RISK_LOCKS),
    /** What an account may take out does not depend on whether it holds one lot, beyond the risk of that lot. */
    LOCK_IGNORES_ONE_LOT(Feature.RISK_LOCKS),
    /** An order's fee does not depend on how its fills are split, beyond one rounding. */
    FEE_IGNORES_SPLITS(Feature.ORDER_FEES),
    /** An order's hold does not depend on the size of a lot, beyond one rounding. */
    HOLD_IGNORES_SPLITS(Feature.ORDER_FEES),
    /** A funding payment does not depend on how the exchange splits it, beyond one rounding. */
    FUNDING_IGNORES_SPLITS(Feature.WHOLE_FUNDING);

    /** Rules with this feature keep the promise. */
    final Feature feature;

    Promise(Feature feature) {
        this.feature = feature;
    }
}
