package org.tallystick.codecs.clearing;

import java.util.List;
import org.tallystick.codecs.entry.MarginTermsRequestDecoder;
import org.tallystick.codecs.entry.MarginTermsRequestEncoder;
import org.tallystick.codecs.events.MarginTermsSetDecoder;
import org.tallystick.codecs.events.MarginTermsSetEncoder;

/**
 * The margin parameters of a derivative that can be replaced while it trades. What is left out is
 * {@link ClearingTerms#ABSENT}.
 *
 * @param tiers         the margin tiers, the first from 0
 * @param houseRangePpm how far from the mark price the liquidation account (house) trades
 * @param maxPriceAgeMs age above which the latest index or given mark is stale
 */
// PMD does not see that Javadoc belongs to a compact constructor, and the compiler requires it there.
@SuppressWarnings("PMD.DanglingJavadoc")
public record MarginTerms(List<ClearingTerms.Tier> tiers, int houseRangePpm, int maxPriceAgeMs) {
    /** Keeps a copy of the tiers. */
    public MarginTerms {
        tiers = List.copyOf(tiers);
    }

    /** Those of a derivative's clearing parameters, with a price age. */
    public static MarginTerms of(ClearingTerms terms, int maxPriceAgeMs) {
        return new MarginTerms(terms.tiers(), terms.houseRangePpm(), maxPriceAgeMs);
    }

    /** Reads a command whose group has not been read. */
    public static MarginTerms read(MarginTermsRequestDecoder from) {
        return new MarginTerms(
                ClearingTerms.readTiers(from.buffer(), from.limit()), from.houseRangePpm(), from.maxPriceAgeMs());
    }

    /** Reads an event whose group has not been read. */
    public static MarginTerms read(MarginTermsSetDecoder from) {
        return new MarginTerms(
                ClearingTerms.readTiers(from.buffer(), from.limit()), from.houseRangePpm(), from.maxPriceAgeMs());
    }

    /** Writes all of a command but its header and its instrument. */
    public void write(MarginTermsRequestEncoder to) {
        to.houseRangePpm(houseRangePpm)
                .maxPriceAgeMs(maxPriceAgeMs)
                .limit(ClearingTerms.writeTiers(tiers, to.buffer(), to.limit()));
    }

    /** Writes all of an event but its instrument. */
    public void write(MarginTermsSetEncoder to) {
        to.houseRangePpm(houseRangePpm)
                .maxPriceAgeMs(maxPriceAgeMs)
                .limit(ClearingTerms.writeTiers(tiers, to.buffer(), to.limit()));
    }

    /** A derivative's clearing parameters, with these tiers and this liquidation range. */
    public ClearingTerms applyTo(ClearingTerms terms) {
        return new ClearingTerms(
                terms.kind(),
                terms.quoteAssetId(),
                terms.baseAssetId(),
                terms.multiplier(),
                terms.makerFeePpm(),
                terms.takerFeePpm(),
                tiers,
                terms.markIntervalMs(),
                houseRangePpm,
                terms.maxPositions());
    }
}
