package org.tallystick.flow.run;

import java.nio.file.Path;
import java.util.List;

/** What to run, and the folder of its files; without depth levels there is no {@code depth.csv}. */
public record FlowRun(Path flow, Path instruments, Path out, int depthLevels, FlowProtection protection) {
    /** A run of the flow's own rows alone. */
    public FlowRun(Path flow, Path instruments, Path out, int depthLevels) {
        this(flow, instruments, out, depthLevels, FlowProtection.NONE);
    }

    /** The same flow with a folder inside this one's, without depth. */
    public FlowRun into(String folder) {
        return new FlowRun(flow, instruments, out.resolve(folder), 0, protection);
    }

    @FunctionalInterface
    public interface Listener {
        void onProgress(String stage, long done, long total);

        /** Tells which columns of the flow's file are not a flow's, and are passed over. */
        default void onIgnoredColumns(List<String> names) {}

        /** Tells which accounts only commands have named. */
        default void onAccountsWithoutOrders(List<String> names) {}

        /** Tells the first rows of {@code refusals.csv}, for people. */
        default void onFirstRefusals(List<String> lines) {}
    }
}
