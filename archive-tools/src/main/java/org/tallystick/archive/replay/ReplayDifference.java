package org.tallystick.archive.replay;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.events.FrameHeaderDecoder;

/** The first place where the record differs from what the engine makes of the log, and both transactions from there. */
public record ReplayDifference(
        Kind kind,
        long eventPosition,
        long seq,
        long logPosition,
        long engineTimeNs,
        String command,
        List<String> recorded,
        List<String> regenerated,
        String detail) {
    private static final int MOST_LINES = 20;

    public enum Kind {
        OTHER_EVENTS("the same command gives different events than were recorded"),
        OTHER_HEADER("the frame has the same events but a different header"),
        OTHER_POSITION("the frame is at the wrong position"),
        NOT_RECORDED("the log gives events that were not recorded"),
        NOT_IN_LOG("events were recorded that the log does not give");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    static ReplayDifference of(NodeSource node, RecordedComparison comparison, LogReplay replay) {
        List<UnsafeBuffer> recorded = comparison.recorded();
        List<UnsafeBuffer> regenerated = comparison.kept;
        FrameDetail frames = null;
        if (!regenerated.isEmpty()) {
            frames = FrameDetail.narrowed(recorded.get(0), regenerated.get(0), FrameDetail.Sides.RECORD_AND_LOG);
            recorded.set(0, frames.theirFrame);
            regenerated.set(0, frames.ourFrame);
        }
        FrameHeaderDecoder theirs = header(recorded);
        FrameHeaderDecoder ours = header(regenerated);
        Kind kind = kind(theirs, ours, frames);
        String detail = switch (kind) {
            case NOT_IN_LOG ->
                ours == null
                        ? Text.of("the replay of the log ends at %,d", replay.logPosition())
                        : caused("the next events that the log gives", ours);
            case NOT_RECORDED -> caused("the next recorded events", theirs);
            case OTHER_POSITION ->
                Text.of(
                        "the frame was recorded at %,d, and belongs at %,d",
                        comparison.differenceBegin, comparison.comparedEnd);
            case OTHER_HEADER, OTHER_EVENTS -> frames.words();
        };
        FrameHeaderDecoder cause = kind == Kind.NOT_IN_LOG ? theirs : ours;
        long logPosition = cause == null ? replay.logPosition() : cause.logPosition();
        FrameLines lines = new FrameLines();
        lines.learn(replay.engine());
        return new ReplayDifference(
                kind,
                comparison.differenceBegin,
                kind == Kind.OTHER_EVENTS ? frames.seq() : cause == null ? 0 : cause.firstSeq(),
                logPosition,
                cause == null ? replay.engine().engineTimeNs() : cause.engineTime(),
                EntryText.at(node, logPosition, ReferenceData.names(replay.engine())),
                text(lines, recorded),
                text(lines, regenerated),
                detail);
    }

    private static Kind kind(FrameHeaderDecoder theirs, FrameHeaderDecoder ours, FrameDetail frames) {
        if (ours == null) {
            return Kind.NOT_IN_LOG;
        }
        if (frames.hasSameEvents()) {
            return frames.hasSameHeader() ? Kind.OTHER_POSITION : Kind.OTHER_HEADER;
        }
        if (theirs == null || theirs.logPosition() == ours.logPosition()) {
            return Kind.OTHER_EVENTS;
        }
        return theirs.logPosition() > ours.logPosition() ? Kind.NOT_RECORDED : Kind.NOT_IN_LOG;
    }

    private static String caused(String events, FrameHeaderDecoder by) {
        return Text.of("%s were caused by log position %,d", events, by.logPosition());
    }

    /** Of the first frame; null if there is none, or it is too short. */
    private static FrameHeaderDecoder header(List<UnsafeBuffer> frames) {
        EventFrame frame = new EventFrame();
        boolean hasHeader = !frames.isEmpty() && frame.wrap(frames.get(0)).hasHeader();
        return hasHeader ? frame.header() : null;
    }

    private static List<String> text(FrameLines lines, List<UnsafeBuffer> frames) {
        List<String> text = new ArrayList<>();
        frames.forEach(frame -> text.addAll(lines.lines(frame, Integer.MAX_VALUE)));
        return text;
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(kind.words);
        lines.add(Text.of(
                "  where        event %,d, at position %,d of the event stream, by log position %,d, engine time %s",
                seq, eventPosition, logPosition, EngineTime.text(engineTimeNs)));
        lines.add("  command      " + command);
        add(lines, "  recorded     ", recorded);
        add(lines, "  regenerated  ", regenerated);
        lines.add("  differs in   " + detail);
        return lines;
    }

    private static void add(List<String> lines, String name, List<String> events) {
        List<String> shown = new ArrayList<>(events.subList(0, Math.min(events.size(), MOST_LINES)));
        if (shown.size() < events.size()) {
            shown.add("and " + (events.size() - shown.size()) + " more");
        }
        lines.add(name + (shown.isEmpty() ? "nothing" : shown.get(0)));
        shown.stream().skip(1).forEach(event -> lines.add(" ".repeat(name.length()) + event));
    }
}
