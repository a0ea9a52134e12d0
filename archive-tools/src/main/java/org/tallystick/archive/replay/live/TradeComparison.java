package org.tallystick.archive.replay.live;

import java.util.ArrayDeque;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.FrameLines;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.events.TradeDecoder;

/** Finds the first trade that differs between two logs, by replaying both side by side. */
final class TradeComparison {
    private TradeComparison() {}

    /** Both trades as text; null if all are the same. */
    static String firstDifference(NodeSource original, long originalLimit, NodeSource played) {
        try (Trades left = new Trades(original, originalLimit);
                Trades right = new Trades(played, played.committed())) {
            for (long number = 1; ; number++) {
                Trade a = left.next();
                Trade b = right.next();
                if (a.hash != b.hash) {
                    return "trade " + number + ": original " + a.text + "; played " + b.text;
                }
                if (a == Trade.NONE || b == Trade.NONE) {
                    return null;
                }
            }
        }
    }

    private record Trade(long hash, String text) {
        private static final Trade NONE = new Trade(0, "none");
    }

    private static final class Trades implements AutoCloseable {
        private final TradeHash hash = new TradeHash();
        private final FrameLines lines = new FrameLines();
        private final ArrayDeque<Trade> ready = new ArrayDeque<>();
        private final LogReplay replay;

        private Trades(NodeSource node, long limit) {
            replay = LogReplay.fromBeginning(node, limit, FrameHandler.NONE).tellingEvents(this::onEvent);
        }

        private Trade next() {
            while (ready.isEmpty() && replay.next()) {
                // Until a command trades.
            }
            return ready.isEmpty() ? Trade.NONE : ready.poll();
        }

        private void onEvent(EventFrame frame) {
            if (frame.templateId() == TradeDecoder.TEMPLATE_ID) {
                hash.onEvent(frame);
                ready.add(new Trade(hash.hash, lines.event(frame)));
            } else {
                lines.learn(frame);
            }
        }

        @Override
        public void close() {
            replay.close();
        }
    }
}
