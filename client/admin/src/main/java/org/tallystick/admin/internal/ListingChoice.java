package org.tallystick.admin.internal;

import java.util.EnumSet;
import java.util.Set;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;

/** What an operator must state for a new instrument, because no default is right for every market. */
public enum ListingChoice {
    /** The quote asset, or that the instrument is uncleared. */
    CLEARING("The exchange has assets, but trades in an instrument without a quote asset move no money."),

    /** A derivative's maximum price age, or none. */
    PRICE_AGE("Without a maximum price age, a derivative trades on and pays out after its price feed has stopped."),

    /** A perpetual's funding interval, or none. */
    FUNDING_INTERVAL("Without a funding interval, a perpetual pays funding only on command."),

    /** The index price that limits computed mark prices. */
    INDEX("Without an index, two quotes can move a computed mark price anywhere, and liquidate other traders.");

    private final String cause;

    ListingChoice(String cause) {
        this.cause = cause;
    }

    /**
     * {@return the choices that a new instrument needs}
     *
     * @param terms     the clearing parameters; null if the instrument is not cleared
     * @param hasAssets whether the exchange has an asset
     */
    public static Set<ListingChoice> neededFor(ClearingTerms terms, boolean hasAssets) {
        Set<ListingChoice> needed = EnumSet.noneOf(ListingChoice.class);
        if (terms == null && hasAssets) {
            needed.add(CLEARING);
        }
        if (terms != null && terms.isDerivative()) {
            needed.add(PRICE_AGE);
            if (terms.kind() == ClearingKind.PERPETUAL) {
                needed.add(FUNDING_INTERVAL);
            }
            if (terms.markIntervalMs() != ClearingTerms.ABSENT) {
                needed.add(INDEX);
            }
        }
        return needed;
    }

    /** {@return the sentence with which a refusal begins} The caller adds the remedy in the words of its interface. */
    public String cause() {
        return cause;
    }
}
