package org.tallystick.perf.rig;

import java.io.IOException;
import java.nio.file.Path;

/** Something that can be measured. */
@FunctionalInterface
public interface Benchmark {
    /** Measures into {@code notes} and stops what it started; {@code folder} is for the data of nodes. */
    void run(Path folder, BenchNotes notes, Listener listener) throws IOException;

    /** Ends the processes that would outlive an interrupted run. Called on another thread, before the folder is deleted. */
    default void stop() {
        // Most benchmarks start only clusters, which are found by their folders.
    }

    /** Hears the progress of a benchmark. */
    @FunctionalInterface
    interface Listener {
        /** {@code done} of {@code total} units of a stage are done; {@code total} is 0 where it is not known. */
        void onProgress(String stage, String unit, long done, long total);
    }
}
