package org.tallystick.archive.verify;

import java.util.List;
import org.tallystick.base.Phrases;

/** What a verification found, the worst first; {@code across} are checks of the nodes against each other. */
public record VerifyReport(
        List<NodeExamination> nodes,
        List<CheckRun> across,
        List<Finding> findings,
        boolean isQuick,
        long bytes,
        long tookNs) {
    /** What all of it comes to. */
    public enum Verdict {
        CLEAN,
        /** Records contradict each other, and no damage explains it. */
        DIFFERENT,
        DAMAGED
    }

    /** What can come of a check. */
    public enum Outcome {
        OK,
        FOUND,
        /** A part could be checked, and that is as it should be. */
        PARTLY,
        NOT_CHECKED;

        /** Its name in reports, for example {@code not-checked}. */
        public String id() {
            return Phrases.word(this);
        }
    }

    public Verdict verdict() {
        if (count(Severity.DAMAGE) > 0) {
            return Verdict.DAMAGED;
        }
        return count(Severity.DIFFERENCE) > 0 ? Verdict.DIFFERENT : Verdict.CLEAN;
    }

    public long count(Severity severity) {
        return findings.stream()
                .filter(finding -> finding.severity() == severity)
                .count();
    }
}
