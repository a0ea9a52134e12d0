package org.tallystick.terminal.desk;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.Liquidation;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.DeleveragedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.PositionExpiredDecoder;

/**
 * The liquidation, deleveraging or expiry of a position, in words and in JSON. Only an event has the mark, and only that of a liquidation
 * the collateral and the maintenance margin.
 */
public record LiquidationNotice(Liquidation closed, long mark, ExactNumber collateral, ExactNumber maintenance) {
    static LiquidationNotice of(LiquidationReportDecoder report) {
        return new LiquidationNotice(Liquidation.of(report, ""), Long.MIN_VALUE, null, null);
    }

    /** Null for any other event. */
    public static LiquidationNotice of(int templateId, DirectBuffer buffer, int offset) {
        if (templateId == DeleveragedDecoder.TEMPLATE_ID) {
            DeleveragedDecoder event =
                    new DeleveragedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            return new LiquidationNotice(Liquidation.of(event, ""), event.markPrice(), null, null);
        }
        if (templateId == PositionExpiredDecoder.TEMPLATE_ID) {
            PositionExpiredDecoder event =
                    new PositionExpiredDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            return new LiquidationNotice(Liquidation.of(event, ""), event.price(), null, null);
        }
        if (templateId != ClosedOutDecoder.TEMPLATE_ID) {
            return null;
        }
        ClosedOutDecoder event = new ClosedOutDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        IntFunction<ExactNumber> wide = field -> new ExactNumber().read(buffer, event.offset() + field);
        return new LiquidationNotice(
                Liquidation.of(event, ""),
                event.price(),
                wide.apply(ClosedOutDecoder.backingEncodingOffset()),
                wide.apply(ClosedOutDecoder.maintenanceEncodingOffset()));
    }

    /** {@code account CY: 7 of long 10 GOLD liquidated at 94, 3 left (charge 7.00 USD)}. */
    public String line(String account, ClearedInstrument instrument) {
        Contract.Units units = instrument.contract().units();
        return line(account, instrument.symbol(), units.priceDecimals(), units.qtyDecimals()) + " ("
                + details(instrument.quote()) + ")";
    }

    /** Of a session's report, whose instrument may have been delisted. */
    String line(DeskDirectory directory) {
        String account = directory.account(closed.accountId()).label();
        ClearedInstrument listed = directory.cleared(closed.instrumentId());
        if (listed != null) {
            return line(account, listed);
        }
        Tradable was = directory.instrument(closed.instrumentId());
        return line(account, was.symbol(), was.priceDecimals(), was.qtyDecimals()) + " (delisted)";
    }

    private String line(String account, String symbol, int priceDecimals, int qtyDecimals) {
        boolean isPart = closed.position().signum() != 0;
        return "account " + account + ": " + (isPart ? size(closed.change(), qtyDecimals) + " of " : "")
                + (before().signum() > 0 ? "long " : "short ") + size(before(), qtyDecimals) + " " + symbol
                + (closed.isDeleveraging()
                        ? " deleveraged at "
                        : closed.isExpiry() ? " expired at " : " liquidated at ")
                + BigDecimal.valueOf(closed.price(), priceDecimals).toPlainString()
                + (isPart ? ", " + size(closed.position(), qtyDecimals) + " left" : "");
    }

    private String details(Asset quote) {
        if (closed.isExpiry()) {
            return "final price, no fee";
        }
        if (closed.isDeleveraging()) {
            return "against a liquidated position, no fee";
        }
        return "charge " + quote.text(quote.amount(closed.charge()))
                + (collateral == null
                        ? ""
                        : ", collateral " + quote.amount(collateral).toPlainString() + ", maintenance margin "
                                + quote.amount(maintenance).toPlainString());
    }

    /** Adds all but the account. Quantities have the sign of the position. */
    public JsonFields addTo(JsonFields json, ClearedInstrument instrument) {
        Asset quote = instrument.quote();
        return json.put("symbol", instrument.symbol())
                .put("quantity", quantity(instrument, before()))
                .put("mark", instrument.price(mark))
                .put("asset", quote.symbol())
                .optional("backing", collateral == null ? null : quote.amount(collateral))
                .optional("maintenanceMargin", maintenance == null ? null : quote.amount(maintenance))
                .put("closed", quantity(instrument, closed.change().negate()))
                .put("remaining", quantity(instrument, closed.position()))
                .put("price", instrument.price(closed.price()))
                .put("charge", quote.amount(closed.charge()));
    }

    private BigInteger before() {
        return closed.position().subtract(closed.change());
    }

    private static String size(BigInteger units, int decimals) {
        return new BigDecimal(units, decimals).abs().toPlainString();
    }

    private static BigDecimal quantity(ClearedInstrument instrument, BigInteger units) {
        return new BigDecimal(units, instrument.contract().units().qtyDecimals());
    }
}
