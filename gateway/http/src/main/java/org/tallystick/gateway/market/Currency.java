package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;

/** What the exchange calls an asset: money, or what a spot trade delivers. Amounts are in its smallest unit. */
public record Currency(int id, String symbol, int decimals) {
    /** {@return an amount as text; null where it is absent} */
    public String amount(long units) {
        return units == Long.MIN_VALUE ? null : amount(BigInteger.valueOf(units));
    }

    public String amount(BigInteger units) {
        return new BigDecimal(units, decimals).toPlainString();
    }

    ObjectNode json() {
        return Sparse.object().put("currency", symbol).put("currencyID", id).put("decimals", decimals);
    }
}
