package org.tallystick.simulation.record;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import org.tallystick.simulation.venue.Violation;

/** What readers and the record must keep to. A failure has its name, so shrinking does not drift to another one. */
public enum Promise {
    READER_EQUALS_ENGINE,
    READER_IS_WHOLE_OR_SAYS_SO,
    READER_SEES_GENERATION,
    READER_STATE_FOLLOWS_LIVE,
    REPORTS_NAME_THEIR_ENTRY,
    HIDDEN_STAYS_HIDDEN,
    FIX_IDS_MEAN_ONE_THING,
    RECORD_VERIFIES,
    RESTORE_KEEPS_AUTHENTICATION,
    PROOFS_VERIFY,
    ONE_TREE_FOR_AN_ORIGIN,
    RECORD_OUTLIVES_A_HOST,
    SEALERS_SIGN_ONE_TREE,
    PURGE_LEAVES_NO_GAP;

    public final String property = name().toLowerCase(Locale.ROOT).replace('_', ' ');

    public void require(boolean condition, Supplier<String> otherwise) {
        Violation.require(condition, property, otherwise);
    }

    public void same(String what, Object expected, Object found) {
        require(Objects.equals(expected, found), () -> what + " has " + found + " instead of " + expected);
    }

    /** Names only the first line that differs. */
    public void sameLines(String what, List<?> expected, List<?> found) {
        for (int i = 0; i < Math.max(expected.size(), found.size()); i++) {
            same(what, i < expected.size() ? expected.get(i) : "no more", i < found.size() ? found.get(i) : "no more");
        }
    }
}
