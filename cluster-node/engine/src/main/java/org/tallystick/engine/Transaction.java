package org.tallystick.engine;

import org.tallystick.codecs.internal.ClockResetRules;
import org.tallystick.codecs.types.CauseKind;

/** What is being applied: its cause, times and place in the log. One instance, filled anew for each input of the engine. */
public final class Transaction {
    /** Value of an absent session or client sequence. */
    public static final int NO_SESSION = Integer.MIN_VALUE;

    public static final long NO_SEQUENCE = Long.MIN_VALUE;

    public CauseKind causeKind;
    public int sessionId;
    public long clientSeq;
    public long logPosition;
    public long logTimeNs;

    /** The engine's clock. The next input continues from it. */
    public long engineTimeNs;

    /** The bits of a frame's flags that count the clock resets. They stay from one input to the next. */
    public int clockFlags;
    /** See {@link ExchangeEngine#dueEventSeq}. */
    long dueEventSeq;
    /** The position that a snapshot states. Unlike {@link #logPosition}, it does not follow the rows of a message. */
    long inputPosition;
    /** Since the genesis, including this input. */
    long timerFirings;

    public void begin(CauseKind causeKind, long logPosition, long logTimeNs, long engineTimeNs) {
        // Storing a reference costs a barrier of the collector, with G1 a fence.
        if (this.causeKind != causeKind) {
            this.causeKind = causeKind;
        }
        this.sessionId = NO_SESSION;
        this.clientSeq = NO_SEQUENCE;
        this.logPosition = logPosition;
        this.logTimeNs = logTimeNs;
        this.engineTimeNs = engineTimeNs;
    }

    public void causedBy(int sessionId, long clientSeq) {
        this.sessionId = sessionId;
        this.clientSeq = clientSeq;
    }

    public void engineTimeNs(long engineTimeNs) {
        this.engineTimeNs = engineTimeNs;
    }

    void countClockResets(int resets) {
        clockFlags = resets << ClockResetRules.COUNT_SHIFT;
    }
}
