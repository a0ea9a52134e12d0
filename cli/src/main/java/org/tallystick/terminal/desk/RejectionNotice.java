package org.tallystick.terminal.desk;

import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.DecimalText;

/**
 * What a limit, a block, a collar or the check of money says of an order, in words and in JSON. The asset is null unless
 * money is missing.
 */
public record RejectionNotice(Refusal refusal, int priceDecimals, Asset asset) {
    /** Null where the message states none. */
    public static RejectionNotice of(DeskDirectory directory, Refusal refusal, int instrumentId) {
        if (refusal == null) {
            return null;
        }
        Asset asset = null;
        if (refusal.shortfall() != Refusal.ABSENT) {
            ClearedInstrument instrument = directory.cleared(instrumentId);
            if (instrument == null) {
                // It was delisted since.
                return null;
            }
            asset = refusal.assetId() == instrument.quote().id() ? instrument.quote() : instrument.base();
        }
        return new RejectionNotice(refusal, directory.instrument(instrumentId).priceDecimals(), asset);
    }

    /** Without capital and full stop. */
    public String clause() {
        return refusal.text(priceDecimals, asset);
    }

    public String sentence() {
        return Character.toUpperCase(clause().charAt(0)) + clause().substring(1) + ".";
    }

    /** Has the names of the schema. What does not apply is left out. */
    public JsonFields json() {
        return new JsonFields()
                .optional("limitKind", refusal.limitKind())
                .optional("limitScope", refusal.scope())
                .optional("limitValue", Limit.decimalText(refusal.limitValue()))
                .optional("limitAsked", Limit.decimalText(refusal.asked()))
                .optional(
                        "collarPrice",
                        refusal.collarPrice() == Refusal.ABSENT
                                ? null
                                : DecimalText.toString(refusal.collarPrice(), priceDecimals))
                .optional("shortfall", asset == null ? null : asset.amount(refusal.shortfall()))
                .optional("asset", asset == null ? null : asset.symbol());
    }
}
