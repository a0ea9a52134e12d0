package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.IntFunction;
import org.tallystick.archive.table.EventRow;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;

/** How the trades of an asset move money. Only spot has a base currency. */
public record Clearing(ClearingTerms terms, Currency quote, Currency base) {
    /** That of a delisted instrument, which needs no margin terms. */
    static Clearing past(EventRow defined, EventRow fees, IntFunction<Currency> currencies) {
        int quote = defined.id("quote_asset_id");
        int base = defined.id("base_asset_id");
        ClearingTerms terms = new ClearingTerms(
                ClearingKind.valueOf(defined.text("clearing_kind")),
                quote,
                base == 0 ? ClearingTerms.ABSENT : base,
                BigDecimal.valueOf(defined.number("multiplier_digits"), defined.id("multiplier_decimals")),
                fees.id("maker_fee_ppm"),
                fees.id("taker_fee_ppm"),
                List.of(),
                ClearingTerms.ABSENT,
                ClearingTerms.ABSENT,
                ClearingTerms.ABSENT);
        return new Clearing(terms, currencies.apply(quote), currencies.apply(base));
    }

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
