package org.tallystick.archive.query;

import java.util.function.Predicate;
import org.tallystick.archive.index.Checkpoint;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.session.Session;

/** A place of a log, as a user names it: the state there is that after the last entry at or before it. */
public record Place(Kind kind, long value) {
    public enum Kind {
        /** An engine time, ns since the epoch: the last entry that was applied at that time or before. */
        TIME,
        /** A position of the log: the last entry that ends there or before. */
        POSITION,
        /** The number of an event: the entry that caused it. */
        EVENT,
        /** The end of what is committed. */
        END
    }

    public static final Place END = new Place(Kind.END, Long.MAX_VALUE);

    /** The place of an engine time, ns since the epoch. */
    public static Place time(long timeNs) {
        return new Place(Kind.TIME, timeNs);
    }

    public static Place position(long logPosition) {
        return new Place(Kind.POSITION, logPosition);
    }

    public static Place event(long seq) {
        return new Place(Kind.EVENT, seq);
    }

    /** The same place in a record. Times do not order the entries before a clock reset, so a time after one becomes a position. */
    Place in(NodeSource node) {
        return kind == Kind.TIME && EventReader.lastClockReset(node, value) > 0
                ? position(ReplayPlan.positionAt(node, value))
                : this;
    }

    /** About where it is in the log, as the recorded events show; {@link Long#MAX_VALUE} beyond them. */
    long logPosition(NodeSource node) {
        if (kind == Kind.POSITION || value == Long.MAX_VALUE) {
            return value;
        }
        EventReader.Point point =
                kind == Kind.TIME ? EventReader.atEngineTime(node, value + 1) : EventReader.atSeq(node, value);
        return point.logPositionBehind() == EventReader.UNKNOWN ? Long.MAX_VALUE : point.logPositionBehind();
    }

    boolean isReachedFrom(Checkpoint state) {
        return isReachedFrom(state.logPosition(), state.engineTimeNs(), state.eventSeq());
    }

    /** Whether the place can be reached by going on from a state. */
    boolean isReachedFrom(long logPosition, long engineTimeNs, long eventSeq) {
        return switch (kind) {
            case TIME -> engineTimeNs <= value;
            case POSITION, END -> logPosition <= value;
            case EVENT -> eventSeq < value;
        };
    }

    /** Lets the entries pass that are at or before the place; the engine is the one that applies them. */
    Predicate<LogEntry> gate(NodeSource node, ExchangeEngine engine) {
        Place place = in(node);
        return switch (place.kind) {
            case TIME -> new TimeGate(value, node, engine);
            case POSITION -> entry -> entry.position() <= place.value;
            case EVENT -> entry -> engine.eventSeq() < value;
            case END -> entry -> true;
        };
    }

    @Override
    public String toString() {
        return switch (kind) {
            case TIME -> EngineTime.text(value);
            case POSITION -> Text.of("log position %,d", value);
            case EVENT -> Text.of("event %,d", value);
            case END -> "the end";
        };
    }

    /**
     * Lets entries pass that were applied at an engine time or before. In clock mode {@code LOG} the times of the log say it. In
     * {@code FLOW} a command with a later time counts only if it was applied: the state shows whether it was its turn, and the
     * recorded events whether its token was right.
     */
    private static final class TimeGate implements Predicate<LogEntry> {
        private static final long NOT_LOOKED_UP = -1;

        private final long timeNs;
        private final NodeSource node;
        private final ExchangeEngine engine;
        private final CommandValidator validator = new CommandValidator();
        private long certain;

        TimeGate(long timeNs, NodeSource node, ExchangeEngine engine) {
            this.timeNs = timeNs;
            this.node = node;
            this.engine = engine;
            this.certain = node.events() == null ? 0 : NOT_LOOKED_UP;
        }

        @Override
        public boolean test(LogEntry entry) {
            boolean isMessage = entry.kind() == LogEntry.Kind.MESSAGE;
            if (!engine.hasGenesis()) {
                return !isMessage || !isLaterGenesis(entry);
            }
            if (engine.venue().genesis().clockMode() == ClockMode.LOG) {
                return entry.timeNs() <= timeNs;
            }
            return !isMessage || !isLaterCommand(entry) || entry.position() <= certain();
        }

        private boolean isLaterCommand(LogEntry entry) {
            validator.validateFrame(entry.bytes(), 0, entry.bytes().capacity());
            if (!validator.isSequenced() || validator.transactTime() <= timeNs) {
                return false;
            }
            Session session = engine.venue().sessions().get(validator.sessionId());
            return session != null
                    && session.connectionId() == entry.connectionId()
                    && session.nextClientSeq() == validator.clientSeq();
        }

        private boolean isLaterGenesis(LogEntry entry) {
            RejectReason reason =
                    validator.validateFrame(entry.bytes(), 0, entry.bytes().capacity());
            if (reason != RejectReason.NONE || validator.templateId() != GenesisDecoder.TEMPLATE_ID) {
                return false;
            }
            GenesisDecoder genesis =
                    new GenesisDecoder().wrapAndApplyHeader(entry.bytes(), 0, new MessageHeaderDecoder());
            return (genesis.clockMode() == ClockMode.FLOW ? genesis.transactTime() : entry.timeNs()) > timeNs;
        }

        /** Position of the log up to which the events say that nothing is later. */
        private long certain() {
            if (certain == NOT_LOOKED_UP) {
                certain = EventReader.atEngineTime(node, timeNs == Long.MAX_VALUE ? timeNs : timeNs + 1)
                        .logPositionBefore();
            }
            return certain;
        }
    }
}
