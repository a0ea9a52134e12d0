package org.tallystick.terminal.desk;

import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.types.Side;

/** A report of a busted trade, in words and in JSON. */
public record BustNotice(TerminalSession desk, TradeBustReportDecoder report) {
    public String line() {
        Tradable instrument = desk.directory().instrument(report.instrumentId());
        return "order " + ReportFormatter.number(report.orderId()) + ": trade "
                + ReportFormatter.number(report.tradeId())
                + " is busted (" + (report.side() == Side.BUY ? "bought " : "sold ")
                + instrument.quantityText(report.quantity()) + " " + instrument.symbol() + " at "
                + instrument.priceText(report.price()) + feeText() + ")";
    }

    private boolean hasFee() {
        return report.fee() != TradeBustReportDecoder.feeNullValue() && report.fee() != 0;
    }

    private Asset feeAsset() {
        return desk.directory().cleared(report.instrumentId()).quote();
    }

    private String feeText() {
        if (!hasFee()) {
            return "";
        }
        String amount = feeAsset().text(feeAsset().amount(Math.abs(report.fee())));
        return report.fee() < 0 ? ", rebate " + amount + " taken back" : ", fee " + amount + " refunded";
    }

    public JsonFields json() {
        Tradable instrument = desk.directory().instrument(report.instrumentId());
        return new JsonFields()
                .put("tradeId", ReportFormatter.number(report.tradeId()))
                .put("orderId", ReportFormatter.number(report.orderId()))
                .put("clOrdId", report.clOrdId())
                .put("account", desk.directory().account(report.accountId()).name())
                .put("symbol", instrument.symbol())
                .put("side", report.side())
                .put("price", instrument.priceText(report.price()))
                .put("quantity", instrument.quantityText(report.quantity()))
                .optional("fee", hasFee() ? feeAsset().amount(report.fee()) : null)
                .optional("feeAsset", hasFee() ? feeAsset().symbol() : null);
    }
}
