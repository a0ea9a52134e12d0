package org.tallystick.archive.query;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.schema.Reasons;

/** Why an event happened, in sentences, and the state before and behind the entry of the log that caused it. */
public record Explanation(
        @JsonUnwrapped EventPlace at,
        String line,
        long placeInTransaction,
        long eventsOfTransaction,
        String cause,
        List<String> why,
        List<String> before,
        List<String> after,
        List<String> events,
        List<Reasons.Rule> rules) {
    /** Explains an event by its number; a {@code StorageException} if there is none, or it cannot be read. */
    public static Explanation of(Past past, long seq, JobProgress progress) {
        RecordedTransaction transaction = RecordedTransaction.of(past.node(), seq);
        FoundEvent event = transaction.asked;
        long firstSeq = transaction.events.get(0).at().seq();
        past.prepare(Place.position(event.at().logPosition()), progress);
        long dueSeq = dueSeq(past, transaction, progress);
        boolean isDue = seq <= dueSeq;
        try (StateAt state = StateAt.before(past, event.at().logPosition(), firstSeq, progress)) {
            Situation situation = new Situation(transaction, state, isDue);
            Reasons.Reason reason =
                    transaction.isAtBandEdge ? Reasons.of(event.at().event(), "BAND") : reason(event, situation);
            List<String> why = new ArrayList<>(List.of(reason.text(situation::fact)));
            why.addAll(RunStory.of(
                    past.node(), event, transaction.names, situation.contract(), situation.settlementTerms()));
            why.addAll(situation.fees());
            why.addAll(MakerStory.of(past.node(), transaction, state.engine()));
            LogEntry entry = state.replay().held();
            String cause = cause(event.at(), entry, situation);
            if (isDue && entry.kind() == LogEntry.Kind.MESSAGE) {
                cause = "engine time; the event was due before the exchange applied " + cause;
            } else if (dueSeq >= firstSeq && !isDue) {
                why.add(Text.of(
                        "First, the exchange did what was due by engine time, up to event %,d. That is not yet in the state before.",
                        dueSeq));
            }
            FoundEvent phase = isDue ? transaction.timedPhase() : null;
            if (phase != null) {
                why.add(Text.of(
                        "The event belongs to a change of phase that the exchange made by itself, event %,d: %s",
                        phase.at().seq(), situation.line(phase)));
            }
            List<String> before = situation.state();
            if (event.at().event().startsWith("Auction") && transaction.isBookAsBefore()) {
                why.addAll(situation.uncrossPrices());
            }
            state.replay().next();
            return new Explanation(
                    event.at(),
                    situation.line(event),
                    seq - firstSeq + 1,
                    transaction.count,
                    cause,
                    why,
                    before,
                    situation.state(),
                    transaction.events.stream()
                            .map(each -> Text.of("%,d %s", each.at().seq(), situation.line(each)))
                            .toList(),
                    reason.rules());
        }
    }

    /** The last event of the transaction that was due by engine time, or 0. Only an engine that applies it can tell. */
    private static long dueSeq(Past past, RecordedTransaction transaction, JobProgress progress) {
        if (!transaction.mayBeginWithDueEvents()) {
            return 0;
        }
        EventPlace first = transaction.events.get(0).at();
        try (StateAt state = StateAt.before(past, first.logPosition(), first.seq(), progress)) {
            state.replay().next();
            return state.engine().dueEventSeq();
        }
    }

    /** The line of the table that says most about an event. */
    private static Reasons.Reason reason(FoundEvent event, Situation situation) {
        String command = situation.commandName();
        String name = event.at().event();
        String kind = kind(event);
        if ("OrderAccepted".equals(name) && event.number("accountId") == Contract.HOUSE) {
            return Reasons.of(name, "HOUSE", situation.rules);
        }
        if ("OrderAccepted".equals(name) || "OrderRestated".equals(name)) {
            return Reasons.ofOrder(name, kind, situation.fact("event.flags"), situation.rules);
        }
        // A bust books its refunds as a fee or a rebate in the opposite direction.
        if ("TransferBooked".equals(name)
                && "FEES".equals(event.word("FEE".equals(kind) ? "fromLedger" : "toLedger"))
                && ("FEE".equals(kind) || "REBATE".equals(kind))) {
            return Reasons.of(name, "BUST");
        }
        if (event.number("fundingFraction") != null) {
            return Reasons.of(name, "FUNDING.PERIOD");
        }
        if (event.word("limitKind") != null && kind != null) {
            return Reasons.of(kind, event.word("limitKind"));
        }
        if ("CommandRejected".equals(name) && Reasons.has(command, kind)) {
            return Reasons.of(command, kind);
        }
        if (Reasons.has(name, kind + '.' + command)) {
            return Reasons.of(name, kind + '.' + command);
        }
        return Reasons.of(name, kind == null && Reasons.has(name, command) ? command : kind, situation.rules);
    }

    /** What tells events of one kind apart: a reason, the side that took liquidity, the kind of order; or null. */
    private static String kind(FoundEvent event) {
        String ofOrder = "OrderExpired".equals(event.at().event()) ? "timeInForce" : "ordType";
        return Stream.of(
                        "reason",
                        "phaseReason",
                        "aggressor",
                        "status",
                        "transferKind",
                        "markKind",
                        "positionCause",
                        "debtCause",
                        "heldKind",
                        ofOrder)
                .map(event::word)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static String cause(EventPlace event, LogEntry entry, Situation situation) {
        return switch (entry.kind()) {
            case CONNECTION_OPENED -> "connection " + entry.connectionId() + " was opened";
            case CONNECTION_CLOSED -> "connection " + entry.connectionId() + " was closed";
            case TIMER -> "the timer fired";
            case RESTORE -> "the log was restored from a backup";
            case NEW_TERM ->
                Text.of("member %d began to lead the cluster, in term %,d", entry.leaderId(), entry.termId());
            case ACTION -> "an action of the cluster: " + entry.action();
            case MESSAGE -> {
                boolean isSequenced = event.causeSession() != null;
                yield (isSequenced ? event.cause() : "a message on connection " + entry.connectionId()) + ": "
                        + situation.commandLine;
            }
        };
    }

    public void print(PrintWriter out) {
        Text.print(out, "event %,d: %s%n", at.seq(), line);
        Text.print(
                out,
                "  when   %s, log position %,d, event %,d of %,d of its transaction%n",
                at.engineTime(),
                at.logPosition(),
                placeInTransaction,
                eventsOfTransaction);
        print(out, "cause", List.of(cause));
        print(out, "events", eventsOfTransaction == 1 ? List.of() : events);
        print(out, "before", before);
        print(out, "after", after.equals(before) ? List.of() : after);
        print(out, "why", why);
        print(out, "rule", rules.stream().map(Reasons.Rule::toString).toList());
        out.flush();
    }

    private static void print(PrintWriter out, String label, List<String> texts) {
        String begin = Text.of("  %-7s", label);
        for (String text : texts) {
            Text.wrap(begin, text).forEach(out::println);
            begin = " ".repeat(begin.length());
        }
    }
}
