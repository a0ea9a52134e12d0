package org.tallystick.archive.backup;

/** The increments that one manifest holds: a single one as it was added, or those of a merge. */
record RunRange(long first, long last, boolean isMerged) {
    /** No merge crosses a multiple of this, so one directory shows which manifest holds an increment. */
    static final int BLOCK = 10_000;

    static RunRange single(long run) {
        return new RunRange(run, run, false);
    }

    static long blockOf(long run) {
        return run - run % BLOCK;
    }

    boolean holds(long run) {
        return first <= run && run <= last;
    }

    boolean endsBlock() {
        return (last + 1) % BLOCK == 0;
    }
}
