package org.tallystick.archive.source;

import java.util.concurrent.TimeUnit;

/** Lets a job that starts before its cluster report the wait in one line, and not each failed attempt. For one thread. */
public final class StartNotices {
    /** After this time, a wait is no longer part of a start. */
    static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(5);

    private final JobProgress progress;
    private final long beganNs;
    private boolean isWaiting;
    private boolean isOver;

    public StartNotices(JobProgress progress, long nowNs) {
        this.progress = progress;
        this.beganNs = nowNs;
    }

    /** Reports the first failure as a wait. Returns false once the start is over: the caller then reports the failure. */
    public boolean explain(String failure, long nowNs) {
        if (nowNs - beganNs >= PATIENCE_NS) {
            end();
        }
        if (!isOver && !isWaiting) {
            isWaiting = true;
            progress.onNotice("waiting for the cluster: " + failure);
        }
        return isWaiting;
    }

    public boolean isWaiting() {
        return isWaiting;
    }

    /** The job has reached a working cluster. */
    public void end() {
        isOver = true;
        isWaiting = false;
    }
}
