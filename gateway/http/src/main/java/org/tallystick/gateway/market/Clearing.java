package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.IntFunction;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;

/** How the trades of an instrument move money. Only spot has a base currency. */
public record Clearing(ClearingTerms terms, Currency quote, Currency base) {
    /** That of a delisted instrument, which needs no margin parameters. */
    static Clearing past(EventRow defined, EventRow fees, IntFunction<Currency> currencies) {
        int quote = defined.get(Id.QUOTE_ASSET_ID);
        int base = defined.get(Id.BASE_ASSET_ID);
        ClearingTerms terms = new ClearingTerms(
                ClearingKind.valueOf(defined.get(Text.CLEARING_KIND)),
                quote,
                base == 0 ? ClearingTerms.ABSENT : base,
                BigDecimal.valueOf(defined.get(Numeric.MULTIPLIER_DIGITS), defined.get(Id.MULTIPLIER_DECIMALS)),
                fees.get(Id.MAKER_FEE_PPM),
                fees.get(Id.TAKER_FEE_PPM),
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
