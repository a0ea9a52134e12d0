package org.tallystick.archive.replay;

import static org.tallystick.archive.replay.ReplayPlan.TO_THE_END;

import org.tallystick.archive.replay.ReplayPlan.Start;

/** Plans that differ from {@link ReplayPlan#all} in one point. */
public final class Plans {
    private Plans() {}

    public static ReplayPlan fromLatestSnapshot() {
        return new ReplayPlan(Start.LATEST_SNAPSHOT, 0, TO_THE_END, TO_THE_END, false, true, null, false);
    }

    public static ReplayPlan fromSnapshot(long logPosition) {
        return new ReplayPlan(Start.SNAPSHOT_AT, logPosition, TO_THE_END, TO_THE_END, false, true, null, false);
    }

    public static ReplayPlan toPosition(long logPosition) {
        return new ReplayPlan(Start.OLDEST, 0, logPosition, TO_THE_END, false, true, null, false);
    }

    public static ReplayPlan toTime(long engineTimeNs) {
        return new ReplayPlan(Start.OLDEST, 0, TO_THE_END, engineTimeNs, false, true, null, false);
    }

    public static ReplayPlan withUncommitted() {
        return new ReplayPlan(Start.OLDEST, 0, TO_THE_END, TO_THE_END, true, true, null, false);
    }

    public static ReplayPlan withoutComparison() {
        return new ReplayPlan(Start.OLDEST, 0, TO_THE_END, TO_THE_END, false, false, null, false);
    }
}
