package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.tallystick.client.clearing.AccountRisk;

/** What the exchange calls an asset: money, or what a spot trade delivers. Amounts are in its smallest unit. */
public record Currency(int id, String symbol, int decimals) {
    /** {@return an amount as text; null where it is absent} */
    public String amount(long units) {
        return units == Long.MIN_VALUE ? null : amount(BigInteger.valueOf(units));
    }

    public String amount(BigInteger units) {
        return new BigDecimal(units, decimals).toPlainString();
    }

    /** {@return the figures that a balance and a preview share} */
    public static ObjectNode json(AccountRisk risk) {
        return Sparse.object()
                .put("equity", Sparse.decimal(risk.equity()))
                .put("maintenanceMargin", Sparse.decimal(risk.maintenance()))
                .put("leverage", Sparse.decimal(risk.leverage()))
                .put("marginRatio", Sparse.decimal(risk.marginRatio()));
    }

    ObjectNode json() {
        return Sparse.object().put("currency", symbol).put("currencyID", id).put("decimals", decimals);
    }
}
