package org.tallystick.archive.query;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;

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
        try (StateAt state = StateAt.before(past, event.at().logPosition(), firstSeq, progress)) {
            Situation situation = new Situation(transaction, state);
            boolean isOfAlert =
                    event.at().event().equals("CommandRejected") && situation.fact("command.condition") != null;
            Reasons.Reason reason =
                    Reasons.of(isOfAlert ? "NewAlert" : event.at().event(), reason(event.message(), event.bytes()));
            List<String> why = new ArrayList<>(List.of(reason.text(situation::fact)));
            String cause = cause(event.at(), state.replay().held(), situation);
            List<String> before = situation.state();
            if (event.at().event().startsWith("Auction")) {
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

    /** What tells events of one kind apart: a reason, the side that took liquidity, the kind of order; or null. */
    private static String reason(WireMessage message, DirectBuffer event) {
        String kind = message.name().equals("OrderExpired") ? "timeInForce" : "ordType";
        WireField field = Stream.of("reason", "aggressor", kind)
                .map(message::field)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        return field == null ? null : field.nameOf(field.number(event, MessageHeaderDecoder.ENCODED_LENGTH));
    }

    private static String cause(EventPlace event, LogEntry entry, Situation situation) {
        return switch (entry.kind()) {
            case CONNECTION_OPENED -> "connection " + entry.connectionId() + " was opened";
            case CONNECTION_CLOSED -> "connection " + entry.connectionId() + " was closed";
            case TIMER -> "the timer fired";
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
