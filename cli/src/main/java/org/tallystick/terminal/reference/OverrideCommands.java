package org.tallystick.terminal.reference;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.base.Phrases;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Interval;
import org.tallystick.terminal.desk.AboutInstrument;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code tally instrument} that halt, resume and change what the schedule does. */
final class OverrideCommands {
    private OverrideCommands() {}

    /** A command for one instrument or all. All must be asked for, so that a forgotten word does not stop the exchange. */
    abstract static class OneOrAll extends DeskCommand {
        @Parameters(arity = "0..1", paramLabel = "SYMBOL", description = "The instrument.")
        private String symbol;

        @Option(names = "--all", description = "All instruments.")
        private boolean isAll;

        @Override
        protected ShardScope scope() {
            return ShardScope.ofSymbolOr(symbol, ShardScope.CHANGE.exceptEmptyShards());
        }

        /** Sends the request, and prints the instruments whose phase it changed. */
        final int send(OperatorRequest request, String done) {
            check(isAll == (symbol == null), "Name one instrument, or --all");
            Map<Integer, TradingPhase> before =
                    directory().instruments().stream().collect(Collectors.toMap(Tradable::id, Tradable::phase));
            request.set("instrumentId", symbol)
                    .send(desk(), (isAll ? "Nothing was " : symbol + " was not ") + done + ".");
            List<ProtectionView> changed = ProtectionView.of(
                    desk(),
                    directory().instruments().stream()
                            .filter(each -> isAll
                                    ? each.phase() != before.get(each.id())
                                    : each.symbol().equals(symbol))
                            .toList());
            if (isJson()) {
                return print(new JsonFields()
                        .each(
                                "instruments",
                                changed,
                                each -> each.json()
                                        .put(
                                                "previousPhase",
                                                before.get(each.instrument().id()))));
            }
            changed.forEach(each -> print(line(each)));
            return changed.isEmpty() ? print("no instrument was " + done) : ExitCodes.DONE;
        }
    }

    static String line(ProtectionView view) {
        return view.instrument().symbol() + ": "
                + Phrases.word(view.instrument().phase())
                + (view.protection().nextPhase() == null ? "" : "; next: " + view.next());
    }

    @Command(
            name = "halt",
            description = {
                "Halts an instrument, or all.",
                "Orders stay and can be cancelled. The halt lasts through the schedule, until 'instrument resume'."
            },
            footer = {"  tally instrument halt ABC", "  tally instrument halt --all"})
    static final class Halt extends OneOrAll {
        @Override
        protected int run() {
            return send(new OperatorRequest("HaltRequest"), "halted");
        }
    }

    @Command(
            name = "resume",
            description = {"Ends a halt with a reopening auction.", "The auction ends by itself."},
            footer = {"  tally instrument resume ABC --auction-seconds 30", "  tally instrument resume --all"})
    static final class Resume extends OneOrAll {
        @Option(
                names = "--auction-seconds",
                paramLabel = "N",
                description = "The length of the auction; default: that of a volatility auction, or 60.")
        private String seconds;

        @Override
        protected int run() {
            return send(new OperatorRequest("ResumeRequest").set("auctionSeconds", seconds), "resumed");
        }
    }

    @Command(
            name = "schedule",
            description = {
                "Lets an instrument follow a calendar.",
                "It takes the calendar's current phase at once. See 'tally calendar'."
            },
            footer = {"  tally instrument schedule ABC equities", "  tally instrument schedule ABC --off"})
    static final class Schedule extends AboutInstrument {

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "CALENDAR",
                description = "The name of a loaded calendar.")
        private String calendar;

        @Option(names = "--off", description = "Follow none; the phase stays as it is.")
        private boolean isOff;

        /** Null for no calendar. */
        static void follow(TerminalSession desk, Tradable instrument, String calendar, String lead) {
            new OperatorRequest("ScheduleRequest", instrument)
                    .set("calendar", calendar)
                    .send(desk, lead);
        }

        @Override
        protected int run() {
            check(
                    isOff == (calendar == null),
                    "Name a calendar, or --off. 'tally calendar show " + symbol + "' shows the schedule");
            if (!isOff) {
                checkName("calendar", calendar);
            }
            follow(desk(), instrument(), calendar, "The schedule of " + symbol + " is unchanged.");
            ProtectionView now = ProtectionView.of(desk(), instrument());
            return isJson()
                    ? print(now.json())
                    : print(symbol + " follows " + (isOff ? "no calendar" : calendar + " until " + now.calendarEnd())
                            + "\n" + line(now));
        }
    }

    @Command(
            name = "step",
            description = {
                "Moves or skips the next scheduled step.",
                "The calendar and its other instruments stay as they are."
            },
            footer = {
                "  tally instrument step ABC move +10m",
                "  tally instrument step ABC move 2030-01-07T09:15:00+01:00",
                "  tally instrument step ABC skip"
            })
    static final class Step extends AboutInstrument {

        @Parameters(index = "1", paramLabel = "ACTION", description = "move or skip.")
        private String action;

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = "TIME",
                description = "For move: a time with its zone, 'now', or a delay like +30s, +10m or +1h.")
        private String time;

        @Override
        protected int run() {
            OperatorRequest request = new OperatorRequest("StepRequest")
                    .set("instrumentId", symbol)
                    .set("stepAction", action);
            check(
                    "skip".equalsIgnoreCase(action) == (time == null),
                    "Expected 'move' with a time, or 'skip' without one");
            request.set("movedTo", time == null ? null : movedTo());
            request.send(desk(), "The schedule of " + symbol + " is unchanged.");
            ProtectionView now = ProtectionView.of(desk(), instrument());
            return isJson() ? print(now.json()) : print(line(now));
        }

        private String movedTo() {
            if ("now".equalsIgnoreCase(time)) {
                return EngineTime.text(desk().timeNs());
            }
            if (!time.startsWith("+")) {
                return time;
            }
            check(
                    time.matches("\\+[1-9]\\d{0,3}[smhd]"),
                    "'" + time + "' is not a delay: expected +30s, +10m, +1h or +1d");
            List<ScheduledStep> steps = CalendarCommand.stepsAhead(desk(), instrument(), 1);
            if (steps.isEmpty()) {
                throw new CommandFailure(RejectReason.NO_NEXT_STEP, symbol + " has no scheduled step left.");
            }
            return EngineTime.text(steps.get(0).timeNs()
                    + new Interval().convert(time.substring(1)).toNanos());
        }
    }
}
