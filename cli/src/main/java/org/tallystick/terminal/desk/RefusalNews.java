package org.tallystick.terminal.desk;

import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.DecimalText;

/** What a limit, a block or a collar says of an order, in words and in JSON. */
public record RefusalNews(Refusal refusal, int priceDecimals) {
    /** Null where the message states none. */
    public static RefusalNews of(Refusal refusal, int priceDecimals) {
        return refusal == null ? null : new RefusalNews(refusal, priceDecimals);
    }

    /** Without capital and full stop. */
    public String clause() {
        return refusal.text(priceDecimals);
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
                                : DecimalText.toString(refusal.collarPrice(), priceDecimals));
    }
}
