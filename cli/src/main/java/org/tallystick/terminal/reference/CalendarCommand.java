package org.tallystick.terminal.reference;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.calendar.CalendarException;
import org.tallystick.client.calendar.CalendarMessage;
import org.tallystick.client.calendar.TradingCalendar;
import org.tallystick.client.order.Listing;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.CalendarRequestEncoder;
import org.tallystick.codecs.entry.ListedStepDecoder;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.storage.TextInput;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally calendar}. */
@Command(
        name = "calendar",
        description = "Checks, loads and shows the calendars that instruments follow.",
        subcommands = {
            CalendarCommand.Check.class,
            CalendarCommand.Load.class,
            CalendarCommand.Show.class,
            CalendarCommand.Remove.class
        })
public final class CalendarCommand extends CommandGroup {
    private static final long WARNING_DAYS = 14;
    private static final DateTimeFormatter LOCAL =
            DateTimeFormatter.ofPattern("EEE uuuu-MM-dd HH:mm:ss xxx", Locale.ENGLISH);

    /** The next steps of an instrument, with an operator's overrides. */
    static List<ScheduledStep> stepsAhead(TerminalSession desk, Tradable instrument, int most) {
        Listing steps = desk.session().listing().begin(ListKind.SCHEDULE).instrument(instrument.id());
        return desk.list(steps, ListedStepDecoder::new, any -> true, most).stream()
                .map(ScheduledStep::of)
                .toList();
    }

    private static String local(long timeNs, ZoneId zone) {
        return LOCAL.format(Instant.EPOCH.plusNanos(timeNs).atZone(zone));
    }

    private static TextTable table(List<ScheduledStep> steps, ZoneId zone) {
        TextTable table = new TextTable("time", "phase", "random delay");
        steps.forEach(step -> table.row(
                local(step.timeNs(), zone),
                Phrases.word(step.phase()),
                step.randomEndSeconds() > 0 ? "up to " + step.randomEndSeconds() + " s" : ""));
        return table;
    }

    private static List<JsonFields> json(List<ScheduledStep> steps) {
        return steps.stream()
                .map(step -> new JsonFields()
                        .put("time", EngineTime.text(step.timeNs()))
                        .put("phase", step.phase())
                        .put("randomEndSeconds", step.randomEndSeconds()))
                .toList();
    }

    private static List<Tradable> followers(TerminalSession desk, String calendar) {
        return ProtectionView.of(desk, desk.directory().instruments()).stream()
                .filter(each -> each.protection().calendar().equals(calendar))
                .map(ProtectionView::instrument)
                .toList();
    }

    private static void send(TerminalSession desk, CalendarMessage message, String lead) {
        RequestOutcome answer = desk.request(() -> message.send(desk.session()), () -> "calendar show");
        OperatorRequest.check(
                desk.facts().with("command.calendar", message.calendar()),
                DataDictionary.command(CalendarRequestEncoder.TEMPLATE_ID),
                answer,
                lead);
    }

    /** A command that reads a calendar file. */
    abstract static class OfFile extends DeskCommand {
        @Parameters(paramLabel = "FILE", description = "The calendar file; see docs/operating/calendars.md.")
        private Path file;

        @Option(
                names = "--name",
                paramLabel = "NAME",
                description = "Its name in the exchange; default: as the file says.")
        private String otherName;

        abstract int run(TradingCalendar calendar, String name);

        @Override
        protected final int run() throws IOException {
            if (otherName != null) {
                checkName("calendar", otherName);
            }
            check(!Files.isDirectory(file), file + " is a directory, not a calendar file");
            try {
                TradingCalendar calendar = TradingCalendar.read(file, TextInput::new);
                calendar.openHolidays().forEach(day -> warn(day.date() + " is open: " + day.reason() + "."));
                return run(calendar, otherName == null ? calendar.name() : otherName);
            } catch (CalendarException e) {
                return fail(
                        new JsonFields()
                                .put("line", e.line() > 0 ? e.line() : null)
                                .put("field", e.field()),
                        new CommandFailure(
                                RejectReason.BAD_VALUE,
                                file + ", " + e.getMessage() + (e.getMessage().endsWith("?") ? "" : ".")));
            }
        }

        static JsonFields summaryJson(String name, ZoneId zone, List<ScheduledStep> steps) {
            return new JsonFields()
                    .put("calendar", name)
                    .put("zone", zone)
                    .put("stepCount", steps.size())
                    .put(
                            "calendarEnd",
                            EngineTime.text(steps.get(steps.size() - 1).timeNs()));
        }

        static String summary(String name, ZoneId zone, List<ScheduledStep> steps) {
            return name + ": " + Phrases.count(steps.size(), "step") + " in " + zone + ", until "
                    + Instant.EPOCH
                            .plusNanos(steps.get(steps.size() - 1).timeNs())
                            .atZone(zone)
                            .toLocalDate();
        }
    }

    @Command(
            name = "check",
            description = {
                "Checks a calendar file, and prints its next steps and its first week.",
                "It needs no exchange. The first step gives the current phase."
            },
            footer = {
                "  tally calendar check docs/calendars/equities.calendar",
                "  tally calendar check my.calendar --from 2027-12-23T00:00:00Z --limit 30"
            })
    static final class Check extends OfFile {
        @Option(
                names = "--from",
                paramLabel = "TIME",
                converter = EngineTimeConverter.class,
                description = "As if it were loaded then; default: now.")
        private Long fromNs;

        @Option(names = "--limit", paramLabel = "N", description = "How many steps to print; default: 12.")
        private int limit = 12;

        @Override
        int run(TradingCalendar calendar, String name) {
            check(limit >= 0, "--limit: expected 0 or more");
            Instant from = fromNs == null ? Instant.now() : Instant.EPOCH.plusNanos(fromNs);
            List<ScheduledStep> steps = CalendarMessage.of(name, from, calendar.steps(from)).stream()
                    .flatMap(message -> message.steps().stream())
                    .toList();
            // A close that began the present day is not the current phase.
            boolean isReopened = steps.size() > 1
                    && !Instant.EPOCH.plusNanos(steps.get(1).timeNs() - 1).isAfter(from);
            List<ScheduledStep> first =
                    steps.stream().skip(isReopened ? 1 : 0).limit(limit).toList();
            CalendarWeek week = new CalendarWeek(calendar.week(from));
            if (isJson()) {
                return print(summaryJson(name, calendar.zone(), steps)
                        .put("steps", json(first))
                        .put("week", week.json()));
            }
            print(summary(name, calendar.zone(), steps));
            if (!first.isEmpty()) {
                print(table(first, calendar.zone()), "", "time", "phase", "random delay");
            }
            return print("\nthe first week, in " + calendar.zone() + ":\n" + week.text());
        }
    }

    @Command(
            name = "load",
            description = {
                "Loads a calendar file into the exchange, or renews it.",
                "It replaces the steps from the current phase on. Loading a file again repeats no step."
            },
            footer = "  tally calendar load docs/calendars/equities.calendar --symbol ABC,XYZ")
    static final class Load extends OfFile {
        @Option(
                names = "--symbol",
                paramLabel = "SYMBOL",
                split = ",",
                description = "Instruments that follow it from now on, in addition to those that already do.")
        private List<String> symbols = new ArrayList<>();

        @Override
        protected ShardScope scope() {
            return ShardScope.change(shards -> {
                // An unknown symbol changes nothing.
                symbols.forEach(shards::ofSymbol);
                return shards.file().numbers();
            });
        }

        @Override
        protected boolean givesGenesis() {
            return true;
        }

        @Override
        int run(TradingCalendar calendar, String name) {
            List<Tradable> joining = symbols.stream()
                    .filter(this::isHere)
                    .map(directory()::instrument)
                    .toList();
            Instant now = Instant.EPOCH.plusNanos(desk().timeNs());
            List<ScheduledStep> steps = calendar.steps(now);
            String lead = "The calendar " + name + " is unchanged.";
            for (CalendarMessage message : CalendarMessage.of(name, now, steps)) {
                send(desk(), message, lead);
                lead = "The calendar " + name + " is loaded only until "
                        + ProtectionView.time(
                                message.steps().get(message.steps().size() - 1).timeNs()) + ".";
            }
            if (new Rules(desk().rulesVersion()).has(Rules.Feature.CALENDAR_ZONES)) {
                new OperatorRequest(calendar.zoneCommand(name))
                        .send(desk(), "The calendar " + name + " is loaded, but its time zone is not.");
            }
            joining.forEach(each -> OverrideCommands.Schedule.follow(
                    desk(), each, name, "The calendar is loaded, but " + each.symbol() + " does not follow it."));
            List<String> followers =
                    followers(desk(), name).stream().map(Tradable::symbol).toList();
            if (isJson()) {
                return print(summaryJson(name, calendar.zone(), steps).put("symbols", followers));
            }
            return print("loaded " + summary(name, calendar.zone(), steps) + "\n"
                    + (followers.isEmpty()
                            ? "no instrument follows it yet: tally instrument schedule SYMBOL " + name
                            : "followed by " + String.join(", ", followers)));
        }
    }

    @Command(
            name = "show",
            description = {
                "Shows the next phases, and when the calendars run out.",
                "With a symbol it lists that instrument's next steps. It warns of a calendar that ends within 14 days."
            },
            footer = {"  tally calendar show", "  tally calendar show ABC --zone Europe/Berlin"})
    static final class Show extends DeskCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "SYMBOL",
                description = "The instrument; default: all that have a calendar.")
        private String symbol;

        @Option(names = "--zone", paramLabel = "ZONE", description = "Of the steps that are listed; default: UTC.")
        private String zoneName = "UTC";

        @Option(names = "--limit", paramLabel = "N", description = "How many steps to list; default: 12.")
        private int limit = 12;

        @Override
        protected ShardScope scope() {
            return ShardScope.ofSymbolOr(symbol, ShardScope.LIST);
        }

        @Override
        protected int run() {
            check(limit > 0, "--limit: expected 1 or more");
            Set<String> zones = ZoneId.getAvailableZoneIds();
            check(
                    zones.contains(zoneName),
                    "--zone: '" + zoneName + "' is not a time zone. " + Wording.didYouMean(zoneName, zones)
                            + "Expected a name like Europe/Berlin");
            return symbol == null ? showAll() : showOne(directory().instrument(symbol));
        }

        private int showAll() {
            List<ProtectionView> all = orNone(
                            () -> ProtectionView.of(desk(), directory().instruments()))
                    .stream()
                    .filter(ProtectionView::hasCalendar)
                    .toList();
            warnOfEnds(all);
            if (isJson()) {
                return print(new JsonFields().each("instruments", all, ProtectionView::json));
            }
            TextTable table = new TextTable("symbol", "calendar", "until", "phase", "next");
            all.forEach(each -> table.row(
                    each.instrument().symbol(),
                    each.protection().calendar(),
                    each.calendarEnd(),
                    Phrases.word(each.instrument().phase()),
                    each.next()));
            return print(
                    table,
                    "no instrument follows a calendar; see 'tally calendar load --help'",
                    "symbol",
                    "calendar",
                    "until",
                    "phase",
                    "next");
        }

        private int showOne(Tradable instrument) {
            ProtectionView view = ProtectionView.of(desk(), instrument);
            List<ScheduledStep> steps = view.hasCalendar() ? stepsAhead(desk(), instrument, limit) : List.of();
            warnOfEnds(view.hasCalendar() ? List.of(view) : List.of());
            if (isJson()) {
                return print(view.json().put("steps", json(steps)));
            }
            String phase = symbol + ": " + Phrases.word(instrument.phase());
            if (!view.hasCalendar()) {
                return print(phase + "; it follows no calendar");
            }
            print(phase + "; it follows " + view.protection().calendar() + " until " + view.calendarEnd());
            return print(table(steps, ZoneId.of(zoneName)), "no step is left", "time", "phase", "random delay");
        }

        private void warnOfEnds(List<ProtectionView> views) {
            views.stream()
                    .filter(each ->
                            each.protection().calendarEndNs() < desk().timeNs() + TimeUnit.DAYS.toNanos(WARNING_DAYS))
                    .map(each -> "the calendar " + each.protection().calendar()
                            + (each.protection().calendarEndNs() <= desk().timeNs()
                                    ? " has run out"
                                    : " runs out at " + each.calendarEnd())
                            + ". Renew it with 'tally calendar load'.")
                    .distinct()
                    .forEach(this::warn);
        }
    }

    @Command(
            name = "remove",
            description = "Removes a calendar that no instrument follows.",
            footer = "  tally calendar remove equities")
    static final class Remove extends DeskCommand {
        @Parameters(paramLabel = "CALENDAR", description = "Its name.")
        private String name;

        @Override
        protected ShardScope scope() {
            return ShardScope.CHANGE;
        }

        @Override
        protected int run() {
            checkName("calendar", name);
            List<Tradable> followers = followers(desk(), name);
            if (!followers.isEmpty()) {
                String first = followers.get(0).symbol();
                throw new CommandFailure(
                        RejectReason.BAD_VALUE,
                        "The calendar " + name + " stays, because " + first
                                + " follows it. First:\n  tally instrument schedule " + first + " --off");
            }
            send(
                    desk(),
                    new CalendarMessage(name, ExchangeCommands.ABSENT, List.of()),
                    "The calendar " + name + " stays.");
            return isJson()
                    ? print(new JsonFields().put("calendar", name))
                    : print("the exchange has no calendar " + name + " any more");
        }
    }
}
