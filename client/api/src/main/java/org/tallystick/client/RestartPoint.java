package org.tallystick.client;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.InternalApi;

/**
 * How far a program has processed the reports of one session. Store {@link #toString} atomically with the state that those
 * reports have changed, and pass the {@linkplain #parse parsed} point at the next start. The C++ client uses the same text.
 *
 * @param participant   name of the participant
 * @param session       name of the session
 * @param clusterId     identifies the exchange; 0 if unknown, which happens only on a connection without a key
 * @param takeoverId    the id of the exchange's latest takeover by another site; 0 for none
 * @param generation    identifies the exchange's latest restore from a backup; 0 for none
 * @param sessionId     the number that the exchange gave the session
 * @param nextReportSeq the sequence number of the first report that the program has not processed, 1 or more
 * @param logPosition   the log position of the last processed report; 0 if unknown
 * @param timeNs        the engine time of the last processed report, in nanoseconds since the epoch; 0 if unknown
 */
@SuppressWarnings("PMD.DanglingJavadoc") // PMD does not see that a compact constructor has Javadoc.
public record RestartPoint(
        String participant,
        String session,
        long clusterId,
        long takeoverId,
        long generation,
        int sessionId,
        long nextReportSeq,
        long logPosition,
        long timeNs) {
    private static final Pattern TEXT = Pattern.compile("restart-1 ([!-~]+) ([!-~]+) cluster=(-?\\d+) takeover=(\\d+)"
            + " generation=(\\d+) session=(\\d+) next=(\\d+) log=(\\d+) time=(-?\\d+)");

    /**
     * Creates a point, and checks the ranges of the values.
     *
     * @param participant   name of the participant
     * @param session       name of the session
     * @param clusterId     any number
     * @param takeoverId    0 or more
     * @param generation    0 or more
     * @param sessionId     1 or more
     * @param nextReportSeq 1 or more
     * @param logPosition   0 or more
     * @param timeNs        any number
     * @throws IllegalArgumentException if a number is out of range
     */
    public RestartPoint {
        Objects.requireNonNull(participant, "participant");
        Objects.requireNonNull(session, "session");
        if (sessionId < 1 || nextReportSeq < 1 || takeoverId < 0 || generation < 0 || logPosition < 0) {
            throw new IllegalArgumentException(
                    "not a restart point: session and next must be positive, and takeover, generation and log not negative");
        }
    }

    /**
     * {@return the point that a text describes}
     *
     * @param text from {@link #toString}; whitespace around the text is ignored
     * @throws IllegalArgumentException for any other text
     */
    public static RestartPoint parse(String text) {
        Matcher fields = TEXT.matcher(text.strip());
        try {
            if (fields.matches()) {
                return new RestartPoint(
                        fields.group(1),
                        fields.group(2),
                        Long.parseLong(fields.group(3)),
                        Long.parseLong(fields.group(4)),
                        Long.parseLong(fields.group(5)),
                        Integer.parseInt(fields.group(6)),
                        Long.parseLong(fields.group(7)),
                        Long.parseLong(fields.group(8)),
                        Long.parseLong(fields.group(9)));
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("not a restart point: a number is too large", e);
        }
        throw new IllegalArgumentException("not a restart point: expected one line 'restart-1 PARTICIPANT SESSION"
                + " cluster=N takeover=N generation=N session=N next=N log=N time=N'");
    }

    /**
     * {@return the rejection if this point names another participant or session, otherwise null}
     *
     * @param config the configuration of the session to restart
     */
    @InternalApi
    public RestartException mismatchWith(SessionConfig config) {
        return participant.equals(config.participant()) && session.equals(config.session())
                ? null
                : new RestartException(
                        RestartException.Reason.OTHER_SESSION,
                        "it is for " + participant + "/" + session + ", not for " + config.participant() + "/"
                                + config.session());
    }

    /** {@return the point as one line of ASCII, of at most 250 characters} */
    @Override
    public String toString() {
        return "restart-1 " + participant + " " + session + " cluster=" + clusterId + " takeover=" + takeoverId
                + " generation=" + generation + " session=" + sessionId + " next=" + nextReportSeq + " log="
                + logPosition + " time=" + timeNs;
    }
}
