package org.tallystick.engine.reference;

import java.util.EnumMap;
import java.util.Map;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TrailUnit;

/** What an order has besides side, price and quantity. The standing {@code ACTIVE} is left out; no text id is "". */
public record StatedTerms(Map<StatedTerm, Long> values, String text) {
    public static final StatedTerms NONE = new StatedTerms(new EnumMap<>(StatedTerm.class), "");

    /** Null where it is absent. */
    public Long get(StatedTerm term) {
        return values.get(term);
    }

    public boolean has(StatedTerm term) {
        return values.containsKey(term);
    }

    /** With another value; null takes the term away. */
    public StatedTerms with(StatedTerm term, Number value) {
        boolean absent = value == null || term == StatedTerm.STANDING && value.longValue() == Standing.ACTIVE.value();
        if (absent && !has(term)) {
            return this;
        }
        Map<StatedTerm, Long> others = new EnumMap<>(values);
        others.compute(term, (key, old) -> absent ? null : (Long) value.longValue());
        return new StatedTerms(others, text);
    }

    public StatedTerms named(String otherText) {
        return new StatedTerms(values, otherText);
    }

    public PegType pegType() {
        return PegType.get(code(StatedTerm.PEG_TYPE));
    }

    public TrailUnit trailUnit() {
        return TrailUnit.get(code(StatedTerm.TRAIL_UNIT));
    }

    public SelfTradePrevention prevention() {
        return SelfTradePrevention.get(code(StatedTerm.SELF_TRADE_PREVENTION));
    }

    /** Null where none is stated. */
    public StatedLink contingency() {
        return has(StatedTerm.CONTINGENCY_TYPE) ? StatedLink.values()[code(StatedTerm.CONTINGENCY_TYPE) - 1] : null;
    }

    public Standing standing() {
        return has(StatedTerm.STANDING) ? Standing.get(code(StatedTerm.STANDING)) : Standing.ACTIVE;
    }

    private short code(StatedTerm term) {
        return has(term) ? get(term).shortValue() : Standing.NULL_VAL.value();
    }

    /** A text id as a rejection repeats it. */
    public static String echo(String text) {
        return text.chars().allMatch(c -> c >= ' ' && c <= '~') ? text : "";
    }

    @Override
    public String toString() {
        return values + text;
    }
}
