package org.tallystick.engine.collusion;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.collusion.Venue.Trait;

/** The collars, price bands and price guards of the venues that a search draws. */
enum Protection {
    /** Each venue has settings of its own, the defaults among them. */
    MIXED,
    DEFAULTS,
    OFF;

    /** By {@code -Dtallystick.protection=mixed}, {@code defaults} or {@code off}. */
    static final Protection CHOSEN =
            valueOf(System.getProperty("tallystick.protection", "mixed").toUpperCase(Locale.ROOT));

    private static final Set<Trait> SETTINGS =
            EnumSet.of(Trait.DEFAULT_PROTECTION, Trait.COLLAR, Trait.PRICE_BANDS, Trait.NO_AUCTIONS, Trait.PRICE_GUARD);

    private static final Set<Object> EFFECTS = Set.of(
            "PriceHeld",
            "auction fills of spot stops",
            "fills of market orders under a collar",
            "trades beyond a band in the aggressor's favour",
            OutsidePrice.FINAL,
            CancelReason.PRICE_BAND,
            RestateReason.PRICE_BAND,
            TradingPhase.VOLATILITY_AUCTION);

    /** Whether an event or reason can occur. */
    boolean allows(Object what) {
        return this != OFF || !EFFECTS.contains(what);
    }

    /** The drawn traits, with this protection in place of the drawn one. */
    Set<Trait> applyTo(Set<Trait> drawn) {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        traits.addAll(drawn);
        boolean hasDefaults = this == DEFAULTS || this == MIXED && drawn.contains(Trait.DEFAULT_PROTECTION);
        if (hasDefaults || this == OFF) {
            traits.removeAll(SETTINGS);
        }
        if (hasDefaults) {
            traits.add(Trait.DEFAULT_PROTECTION);
        }
        return traits;
    }
}
