package org.tallystick.terminal.reference;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.internal.ClockResetRules;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.cluster.ClockAcceptCommand;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally clock}. */
@Command(
        name = "clock",
        description = "Shows engine time, sets it back after a wrong clock, and accepts a long gap.",
        subcommands = {ClockCommand.Show.class, ClockCommand.Reset.class, ClockAcceptCommand.class})
public final class ClockCommand extends CommandGroup {

    private static long engineTimeNs(TerminalSession desk) {
        desk.catchUp();
        return desk.timeNs();
    }

    private static long localTimeNs() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    private static String span(long lengthNs) {
        Duration span = Duration.ofNanos(Math.abs(lengthNs));
        return (span.toDays() > 0 ? span.toDays() + " d " : "") + (span.toHours() > 0 ? span.toHoursPart() + " h " : "")
                + (span.toMinutes() > 0 ? span.toMinutesPart() + " min " : "") + span.toSecondsPart() + " s";
    }

    @Command(
            name = "show",
            description = "Compares engine time with this machine's clock.",
            footer = "  tally clock show")
    static final class Show extends DeskCommand {
        @Override
        protected ShardScope scope() {
            return ShardScope.LIST;
        }

        @Override
        protected int run() {
            long engineNs = engineTimeNs(desk());
            long localNs = localTimeNs();
            long aheadNs = engineNs - localNs;
            if (isJson()) {
                return print(new JsonFields()
                        .put(
                                "clocks",
                                List.of(new JsonFields()
                                        .put("engineTime", EngineTime.text(engineNs))
                                        .put("localTime", EngineTime.text(localNs))
                                        .put("aheadMs", TimeUnit.NANOSECONDS.toMillis(aheadNs)))));
            }
            String state = Math.abs(aheadNs) <= ClockResetRules.MIN_LEAD_NS
                    ? "in step"
                    : span(aheadNs) + (aheadNs > 0 ? " ahead" : " behind");
            TextTable table = new TextTable("engine time", "this machine", "engine is");
            table.row(ProtectionView.time(engineNs), ProtectionView.time(localNs), state);
            return print(table, "", "engine time", "this machine", "engine is");
        }
    }

    @Command(
            name = "reset",
            description = {
                "Sets engine time back to the present, after a wrong clock has moved it ahead.",
                "Correct the nodes' clocks first: the leader's must be within a minute of this machine's. No trade is lost, but expired orders do not return. If time is not ahead, nothing changes. A key needs the role admin."
            },
            footer = "  tally clock reset")
    static final class Reset extends DeskCommand {
        @Option(
                names = "--time",
                paramLabel = "TIME",
                converter = EngineTimeConverter.class,
                description = "The present time, if this machine's clock is wrong.")
        private Long timeNs;

        @Override
        protected ShardScope scope() {
            return ShardScope.CHANGE;
        }

        @Override
        protected int run() {
            long beforeNs = engineTimeNs(desk());
            boolean isReset = send();
            long afterNs = engineTimeNs(desk());
            if (isJson()) {
                return print(new JsonFields()
                        .put("reset", isReset)
                        .put("engineTime", EngineTime.text(afterNs))
                        .put("previousTime", isReset ? EngineTime.text(beforeNs) : null));
            }
            return print(
                    isReset
                            ? "Engine time was set back by " + span(beforeNs - afterNs) + ", to "
                                    + ProtectionView.time(afterNs)
                                    + ". Expired orders do not return. If you loaded a calendar while time was ahead, load it again."
                            : "Engine time is not ahead. Nothing was changed.");
        }

        /** Returns false if there was nothing to do, which is the usual case on the other shards. */
        private boolean send() {
            try {
                new OperatorRequest("ClockResetRequest")
                        .units("operatorTime", Objects.requireNonNullElseGet(timeNs, ClockCommand::localTimeNs))
                        .send(desk(), "Nothing was changed.");
                return true;
            } catch (CommandFailure e) {
                if (e.is(RejectReason.CLOCK_NOT_AHEAD)) {
                    return false;
                }
                throw e;
            }
        }
    }
}
