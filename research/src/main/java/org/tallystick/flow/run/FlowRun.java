package org.tallystick.flow.run;

import java.nio.file.Path;
import java.util.List;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;

/**
 * What to run, and the folder of its files; without depth levels there is no {@code depth.csv}.
 *
 * @param rulesVersion that the exchange must follow, or {@link #ANY_RULES}
 */
public record FlowRun(
        Path flow, Path instruments, Path out, int depthLevels, FlowProtection protection, int rulesVersion) {
    /** A new exchange gets the newest rules, and an existing one keeps its own. */
    public static final int ANY_RULES = 0;

    /** A run of the flow's own rows alone. */
    public FlowRun(Path flow, Path instruments, Path out, int depthLevels) {
        this(flow, instruments, out, depthLevels, FlowProtection.NONE, ANY_RULES);
    }

    /** The same flow with a folder inside this one's, without depth. */
    public FlowRun into(String folder) {
        return new FlowRun(flow, instruments, out.resolve(folder), 0, protection, rulesVersion);
    }

    int rulesOfNewExchange() {
        return rulesVersion == ANY_RULES ? MessageLimits.MAX_RULES_VERSION : rulesVersion;
    }

    /**
     * A row that was refused.
     *
     * @param column that is at fault; null if the refusal names none
     * @param detail what the row asked for, and the figures
     * @param rule a sentence that explains the reason; may be empty
     */
    public record Refusal(long row, String column, RejectReason reason, String detail, String rule) {
        /** All of it in one line, for people. */
        public String text() {
            return "row " + row + (column == null ? "" : ", column " + column) + ", " + reason + ": " + detail
                    + (rule.isEmpty() ? "" : ". " + rule);
        }
    }

    @FunctionalInterface
    public interface Listener {
        void onProgress(String stage, long done, long total);

        /** Tells which columns of the flow's file are not a flow's, and are passed over. */
        default void onIgnoredColumns(List<String> names) {}

        /** Something in the files has no effect. It is told before the row is sent, perhaps by another thread. */
        default void onWarning(String text) {}

        /** Tells which accounts only commands have named. */
        default void onAccountsWithoutOrders(List<String> names) {}

        /** Tells the first ten rows of {@code refusals.csv}. */
        default void onFirstRefusals(List<Refusal> refusals) {}

        /**
         * Reports each row of {@code refusals.csv}, possibly on another thread.
         *
         * @param dependsOnState whether the cause is the market's state, such as its book, and not the row itself
         */
        default void onRejection(Refusal rejection, boolean dependsOnState) {}
    }
}
