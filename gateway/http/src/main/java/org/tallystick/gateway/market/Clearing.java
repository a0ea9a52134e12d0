package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.codecs.clearing.ClearingTerms;

/** How the trades of an asset move money. Only spot has a base currency. */
public record Clearing(ClearingTerms terms, Currency quote, Currency base) {
    ObjectNode json() {
        ObjectNode json = Sparse.object()
                .put("kind", terms.kind().name())
                .put("currency", quote.symbol())
                .put("currencyDecimals", quote.decimals())
                .put("baseCurrency", base == null ? null : base.symbol())
                .put("multiplier", terms.multiplier().toPlainString())
                .put("makerFeePpm", terms.makerFeePpm())
                .put("takerFeePpm", terms.takerFeePpm())
                .put("markIntervalMs", Sparse.number(terms.markIntervalMs()))
                .put("houseRangePpm", Sparse.number(terms.houseRangePpm()))
                .put("maxPositions", Sparse.number(terms.maxPositions()));
        terms.tiers()
                .forEach(tier -> json.withArrayProperty("tiers")
                        .addObject()
                        .put("fromValue", quote.amount(tier.fromValue()))
                        .put("initialPpm", tier.initialPpm())
                        .put("maintenancePpm", tier.maintenancePpm()));
        return json;
    }
}
