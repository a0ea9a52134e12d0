package org.tallystick.gateway.feed;

import java.util.Map;

/**
 * Gives a session's reports their numbers, going back through its history from the events that state one. That is exact
 * while no report lies between that the history lacks. From version 5 of the rules, such an event precedes every report
 * of that kind. Before, a number is certain only if each later command has its response in the history.
 */
final class Countdown {
    static final long NO_COMMAND = Long.MIN_VALUE;

    private final long knownLogPosition;
    private final long knownClientSeq;

    /** The event from which it counts; 0 before the first. */
    private long countSeq;

    /** The next report number that this event states. */
    private long counted;

    /** The number of the report that it has passed last. */
    private long number;

    private long certainFrom;

    /** This command and all later ones have their responses in the history. 0 where that is not known of any. */
    private long answeredFrom;

    /** The last command whose mass quote has got its number. */
    private long quoted;

    /** Whether it has passed a report that may or may not be the session's. */
    private boolean isLost;

    /** What a history has of a session. */
    enum Kind {
        /** An event that states the next report number. */
        COUNT,
        DETACHED,
        REPORT,
        /** A report that responds to its command, which has had no report of another kind. */
        ANSWER,
        /** All sides of one mass quote took one number together. */
        QUOTE_SIDE,
        /** A report to some session of the participant. */
        UNKNOWN
    }

    /**
     * One record.
     *
     * @param place an event's number, or a report's log position
     * @param clientSeq of a report's command, or {@link #NO_COMMAND}; the next one of a count, or 0
     * @param nextReportSeq of a count
     */
    record Entry(Kind kind, int ordinal, long place, long clientSeq, long nextReportSeq, boolean isCounted) {}

    /** Report numbers that include reports whose numbers are uncertain. {@code from} is 0 if the range's start is unknown. */
    record Doubt(long from, long certainFrom) {}

    /** The reader knows that the commands up to a number lie at or before a log position; 0 if it knows nothing. */
    Countdown(long knownLogPosition, long knownClientSeq) {
        this.knownLogPosition = knownLogPosition;
        this.knownClientSeq = knownClientSeq;
    }

    Countdown copy() {
        Countdown copy = new Countdown(knownLogPosition, knownClientSeq);
        copy.countSeq = countSeq;
        copy.counted = counted;
        copy.number = number;
        copy.certainFrom = certainFrom;
        copy.answeredFrom = answeredFrom;
        copy.quoted = quoted;
        copy.isLost = isLost;
        return copy;
    }

    /**
     * Passes the entry before the last one, and returns the number of its report, or 0.
     *
     * @param doubts gets, by its event, the doubt of each count that does not reach the one before it
     */
    long pass(Entry entry, Map<Long, Doubt> doubts) {
        if (entry.kind == Kind.COUNT) {
            restart(entry, doubts);
            return 0;
        }
        if (countSeq == 0) {
            return 0;
        }
        if (entry.kind == Kind.DETACHED) {
            confirm();
            return 0;
        }
        if (entry.kind == Kind.UNKNOWN) {
            isLost = true;
            return 0;
        }
        boolean isSide = entry.kind == Kind.QUOTE_SIDE;
        if (!isSide || entry.clientSeq != quoted) {
            number--;
            quoted = isSide ? entry.clientSeq : quoted;
            check(entry);
        }
        return isSide ? 0 : number;
    }

    private void restart(Entry count, Map<Long, Doubt> doubts) {
        if (countSeq != 0 && number < count.nextReportSeq) {
            // It has taken a report for the session's that was not.
            doubts.put(countSeq, new Doubt(count.nextReportSeq, counted));
        } else if (countSeq != 0 && number > count.nextReportSeq) {
            doubt(count.nextReportSeq, doubts);
        }
        countSeq = count.place;
        counted = count.nextReportSeq;
        number = counted;
        certainFrom = number;
        answeredFrom = count.clientSeq;
        isLost = false;
    }

    private void check(Entry report) {
        boolean isOwn = report.clientSeq != NO_COMMAND;
        if (isOwn && report.clientSeq == answeredFrom - 1 && report.kind != Kind.REPORT) {
            answeredFrom--;
        } else if (isOwn && report.clientSeq < answeredFrom - 1) {
            answeredFrom = 0;
        }
        boolean isAfterKnown =
                knownLogPosition > 0 && report.place >= knownLogPosition && answeredFrom - 1 <= knownClientSeq;
        if (report.isCounted || answeredFrom > 0 && (isOwn ? report.clientSeq >= answeredFrom : isAfterKnown)) {
            confirm();
        }
    }

    private void confirm() {
        certainFrom = isLost ? certainFrom : number;
    }

    /** Notes what has stayed uncertain of the present count. */
    void doubt(long from, Map<Long, Doubt> doubts) {
        if (certainFrom > number) {
            doubts.put(countSeq, new Doubt(from, certainFrom));
        }
    }

    /** Whether earlier entries can reveal nothing more about the reports from a number on. */
    boolean hasSettled(long fromReportSeq) {
        return countSeq != 0
                && (certainFrom <= fromReportSeq || number <= fromReportSeq && (isLost || answeredFrom == 0));
    }

    long countSeq() {
        return countSeq;
    }

    long certainFrom() {
        return certainFrom;
    }
}
