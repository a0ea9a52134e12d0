package org.tallystick.archive.purge;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.Recording;

/** How much of the newest record a node keeps at least: so many bytes of log and events together, or so long a time. */
public record KeptPart(String text, long bytes, Duration age) {
    /** Keeps only what something needs. */
    public static final KeptPart NOTHING = new KeptPart("0", 0, Duration.ZERO);

    private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,5}) ?(?:([MGT])i?B?|([gt])b?|(m)b)");
    private static final Pattern AGE = Pattern.compile("[1-9]\\d{0,4}[hd]");

    /** Reads {@code 500M}, {@code 200G}, {@code 2T}, {@code 12h} or {@code 30d}. */
    public static KeptPart parse(String text) {
        Matcher size = SIZE.matcher(text);
        if (size.matches()) {
            char unit =
                    text.substring(size.end(1)).strip().toUpperCase(Locale.ROOT).charAt(0);
            return new KeptPart(text, Long.parseLong(size.group(1)) << 20 + 10 * "MGT".indexOf(unit), Duration.ZERO);
        }
        if (AGE.matcher(text).matches()) {
            return new KeptPart(text, 0, NodeSettings.parseDuration(text));
        }
        // A small m alone could mean minutes or megabytes.
        throw new IllegalArgumentException(
                "'" + text + "' is not a size such as 500M, 200G or 2T, and no age such as 12h or 30d");
    }

    /** Where the part of a record begins that this keeps. An age counts from the last event, by the time of the log, but not from the future. */
    public Bound of(NodeSource node) {
        String reason = "keeping " + text;
        if (equals(NOTHING)) {
            return new Bound(reason, Bound.NONE, Bound.NONE);
        }
        EventReader.Point last = EventReader.end(node);
        long term = EventReader.lastTerm(node.events(), each -> keepsEnough(node, each, last));
        FrameStart first = FrameStart.ofTerm(node, term);
        return first != null && keepsEnough(node, term, last)
                ? new Bound(reason, first.logPosition, first.position)
                : new Bound(reason, 0, 0);
    }

    private boolean keepsEnough(NodeSource node, long term, EventReader.Point last) {
        FrameStart first = term * node.events().termLength() < last.position() ? FrameStart.ofTerm(node, term) : null;
        return first != null
                && last.position() - first.position + last.logPositionBefore() - first.logPosition >= bytes
                && (age.isZero() || isOld(node, term, last));
    }

    /** A term that a wrong clock has dated after the record's end is as old as the next one with a right date. */
    private boolean isOld(NodeSource node, long term, EventReader.Point last) {
        long nowNs = Math.min(last.logTimeNs(), TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        for (long each = term; each * node.events().termLength() < last.position(); each++) {
            FrameStart first = FrameStart.ofTerm(node, each);
            if (first != null && first.logTimeNs <= last.logTimeNs()) {
                return Duration.ofNanos(nowNs - first.logTimeNs).compareTo(age) >= 0;
            }
        }
        return false;
    }

    /** The first frame in a term of the event stream. */
    private record FrameStart(long position, long logPosition, long logTimeNs) {
        static FrameStart ofTerm(NodeSource node, long term) {
            Recording events = node.events();
            long begin = term * events.termLength();
            try (Frames frames = node.frames(events, begin, begin + events.mtuLength())) {
                if (!frames.next()) {
                    return null;
                }
                FrameHeaderDecoder header = new EventFrame()
                        .wrap(frames.buffer(), frames.dataOffset(), frames.dataLength())
                        .header();
                return new FrameStart(begin, header.logPosition(), header.logTime());
            }
        }
    }
}
