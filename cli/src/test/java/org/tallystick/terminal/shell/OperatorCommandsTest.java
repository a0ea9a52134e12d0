package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.terminal.console.ExitCodes;

/** Protection, limits and calendars from the terminal, on one exchange. Each test has instruments and traders of its own. */
@Timeout(180)
@Tag("process")
final class OperatorCommandsTest {
    private static final int USAGE = ExitCodes.WRONG_USAGE;
    private static final int FAILED = ExitCodes.FAILED;

    private static Seat seat;

    @TempDir
    private Path files;

    @BeforeAll
    static void begin(@TempDir Path dir) {
        seat = new Seat(dir);
        seat.type("participant add ALICE", "participant add BOB").done();
    }

    @AfterAll
    static void close() {
        CloseHelper.close(seat);
    }

    @Test
    void shouldProtectANewInstrumentUnlessThatIsSwitchedOff() {
        Typed plain = seat.type("instrument add BARE --no-protect");
        assertEquals("added BARE: tick 0.01, lot 1, phase continuous\n", plain.done());
        Typed partly = seat.type("instrument add PART --protect --collar off --static-band 8 --json");
        assertTrue(partly.json().at("/protection/collar").isNull());
        assertEquals("5 8", partly.text("/protection/dynamicBand") + " " + partly.text("/protection/staticBand"));

        seat.type("instrument add SAFE --reference 10.001").fails(FAILED, "10.00 or 10.01");
        assertEquals(
                "",
                seat.type("instrument add SAFE --reference 10")
                        .says("9.50 to 10.50")
                        .err());
        assertEquals(
                "PRICE_COLLAR",
                seat.type("buy 1 SAFE at 10000 --as ALICE --json").text("/error/code"));
        seat.type("sell 1 SAFE at 11 --as BOB", "buy 1 SAFE at 11 --as ALICE", "instrument show SAFE")
                .says("volatility-auction", "continuous at 2", "+30 s at most");
        seat.type("instrument end-auction SAFE").says("1 at 11.00 in 1 trade", "continuous, was volatility-auction");
        seat.type("instrument protections").says("10.45 to 11.55", "BARE");
        String status = Typed.alone("cluster status --dir " + seat.cluster.folder())
                .says("tally instrument protect BARE --defaults --cluster", "tally instrument protect PART --collar 20")
                .out();
        assertFalse(status.contains("SAFE"), status);
    }

    @Test
    void shouldKeepTheProtectionThatIsNotNamed() {
        seat.type(
                        "instrument add KEEP --no-protect",
                        "instrument protect KEEP --collar 10% --static-band 8 --reference 50")
                .says("no sell below 45.00, no buy above 55.00");
        Typed merged = seat.type("instrument protect KEEP --dynamic-band 2.5 --static-band off --json");
        assertEquals("10", merged.text("/protection/collar"));
        assertEquals("48.75", merged.text("/protection/lowerBand"));
        assertTrue(merged.json().at("/protection/staticBand").isNull());

        seat.type("instrument protect KEEP --collar off --dynamic-band 0")
                .fails(USAGE, "'0' is not a valid dynamic-band");
        seat.type("instrument protect KEEP --collar off --reference 1.001").fails(FAILED, "nearest");
        seat.type("instrument protect KEEP").fails(USAGE, "Name a setting");
        seat.type("instrument protect KEEP --off --as ALICE").fails(FAILED, "unchanged", "role");
        assertEquals(
                merged.json().get("protection"),
                seat.type("instrument show KEEP --json").json().get("protection"));
        seat.type("instrument protect KEEP --off").says("no collar");
    }

    @Test
    void shouldLeaveACallInOneTransactionAndBustItsTrade() {
        seat.type(
                        "instrument add CALL --phase opening-auction",
                        "buy 5 CALL at 7 --as ALICE",
                        "sell 5 CALL at 7 --as BOB")
                .done();
        assertEquals(
                "CALL uncrossed: 5 at 7.00 in 1 trade\nCALL: continuous, was opening-auction\n",
                seat.type("instrument phase CALL continuous --uncross").done());
        String events = seat.type("watch --topic all --symbol CALL --once").done();
        // The second column is the log position of the command.
        assertTrue(
                Pattern.compile(" (\\d+) \\d+ UNCROSSED CALL .*\n\\S+ \\1 \\d+ PHASE CALL CONTINUOUS")
                        .matcher(events)
                        .find(),
                events);
        seat.type("instrument end-auction CALL").fails(FAILED, "CALL was not uncrossed", "not in a call phase");

        Matcher trade = Pattern.compile("TRADE #(\\d+) CALL").matcher(events);
        assertTrue(trade.find());
        seat.type("instrument bust CALL 999").fails(FAILED, "131,072 trades", "Field: trade-id");
        seat.type("instrument bust CALL " + trade.group(1)).done();
        assertEquals(
                "ALREADY_BUSTED",
                seat.type("instrument bust CALL --json " + trade.group(1)).text("/error/code"));
    }

    @Test
    void shouldHaltOnlyWhatIsNamedAndResumeWithAnAuction() {
        seat.type("instrument add STOP", "instrument halt").fails(USAGE, "--all");
        seat.type("instrument resume STOP").fails(FAILED, "STOP was not resumed", "not halted");
        assertEquals("STOP: halted\n", seat.type("instrument halt STOP").done());
        seat.type("instrument resume --all --auction-seconds 600").says("STOP: reopening-auction; next: continuous at");
    }

    @Test
    void shouldSetShowAndRemoveLimits() {
        seat.type(
                        "participant add LIM",
                        "account add hedge --participant LIM",
                        "instrument add CAP",
                        "buy 10 CAP at 5 --as LIM")
                .done();
        seat.type("participant limit LIM open-value 80").says("LIM: open-value 80, was off; used: 50 buy, 0 sell");
        assertEquals(
                "LIMIT_EXCEEDED", seat.type("buy 10 CAP at 5 --as LIM --json").text("/error/code"));
        seat.type("participant limit LIM day-quantity 9 --account hedge --day-start-hour 6")
                .says("LIM account hedge: day-quantity 9 from 06:00 UTC");
        seat.type("participant limit LIM short-sales marked --symbol CAP --holding 3")
                .says("short-sales in CAP marked, holding 3");
        assertEquals(
                3,
                seat.type("participant limits --as LIM --json")
                        .json()
                        .get("limits")
                        .size());
        assertFalse(seat.type("participant limits --as ALICE").done().contains("LIM"));

        seat.type("participant limit LIM open-valeu 1").fails(USAGE, "Did you mean open-value?");
        seat.type("participant limit LIM market 5").fails(USAGE, "allowed, forbidden, off");
        seat.type("participant limit LIM order-value -1").fails(USAGE, "'-1' is not a valid value");
        seat.type("participant limit LIM order-value 1 --account hedg").fails(FAILED, "no account 'hedg'");
        seat.type("participant limit LIM message-rate 99999999999").fails(USAGE, "0 to 1000000000");
        seat.type("participant shares 60 1").fails(FAILED, "reserve-percent", "0 to 50");
        seat.type("participant limit LIM open-value off --as LIM").fails(FAILED, "role");
        seat.type("participant limit LIM open-value off", "buy 10 CAP at 5 --as LIM")
                .says("open-value off, was 80");
    }

    @Test
    void shouldLetAParticipantKillItselfAndOnlyAnOperatorReleaseIt() {
        seat.type("participant add RUN", "instrument add KILL", "buy 10 KILL at 5 --as RUN")
                .done();
        String session = seat.type("participant sessions RUN --json").text("/sessions/0/name");
        seat.type("participant kill").fails(USAGE, "must name");
        seat.type("participant block RUN --session nobody").fails(FAILED, "no session 'nobody'");
        seat.type("participant block RUN --session " + session).says("RUN session " + session + " is blocked");
        seat.type("participant kill --as RUN", "open --as RUN", "participant limits RUN")
                .says("RUN is killed", "no open orders");
        seat.type("participant release --as RUN").fails(FAILED, "role");
        seat.type("participant release RUN").says("RUN is released", session + " is still blocked");
        seat.type("participant release RUN --session " + session, "buy 10 KILL at 5 --as RUN")
                .done();
    }

    @Test
    void shouldLoadFollowOverrideRenewAndRemoveACalendar() throws IOException {
        // The only days are far ahead, so no step comes while the test runs.
        int year = LocalDate.now(ZoneOffset.UTC).getYear();
        String text =
                "zone: Asia/Tokyo\nweekdays: Mon-Sun\nahead: %d years\nholidays: %d-01-01..%d-12-31\nday:\n09:00-09:10 opening-auction random 30s\n09:10-15:00 continuous\n";
        Path file = Files.writeString(files.resolve("far.calendar"), text.formatted(3, year, year + 1));
        String day = year + 2 + "-01-01";
        seat.type("instrument add LOST --calendar far").fails(FAILED, "LOST was added", "No calendar has the name far");
        seat.type("calendar load " + file + " --symbol LOST", "instrument add PLAN --calendar far")
                .says("followed by LOST", "phase closed", "opening-auction at " + day + "T00:00:00Z");

        seat.type("instrument step PLAN move +2m", "instrument step PLAN move +3m")
                .says("opening-auction at " + day + "T00:05:00Z");
        seat.type("instrument step PLAN skip").says("continuous at " + day + "T00:10:00Z");
        String before = seat.type("calendar show --json").text("/instruments/0/calendarEnd");
        Files.writeString(file, text.formatted(4, year, year + 1));
        String end = seat.type("calendar load --json " + file).text("/calendarEnd");
        assertTrue(end.compareTo(before) > 0, end);
        assertEquals(end, seat.type("instrument show PLAN --json").text("/calendarEnd"));
        assertEquals("CONTINUOUS", seat.type("calendar show PLAN --json").text("/steps/0/phase"));
        seat.type("calendar show LOST --zone Asia/Tokyo").says(day + " 09:10:00 +09:00  continuous       up to 30 s");

        seat.type("calendar remove far").fails(FAILED, "LOST follows it");
        seat.type("instrument schedule LOST --off", "instrument schedule PLAN --off", "calendar remove far")
                .done();
        assertEquals(
                "UNKNOWN_CALENDAR",
                seat.type("instrument schedule PLAN far --json").text("/error/code"));
    }

    @Test
    void shouldCheckCalendarFilesWithoutAnExchange() throws IOException {
        Path examples = Path.of(System.getProperty("tallystick.root"), "docs", "calendars");
        String from = " --from 2026-12-23T20:00:00Z";
        Typed.alone("calendar check " + examples.resolve("equities.calendar") + from)
                .says(
                        "Mon 2026-12-28 07:30:00 +01:00  pre-open",
                        "Fri 2026-12-25  closed: a holiday in line 20",
                        "Sun 2026-12-27  closed: not among the weekdays",
                        "17:30-17:35  closing-auction  random 30s, then uncross, day orders expire");
        Typed.alone("calendar check " + examples.resolve("overnight.calendar") + from)
                .says("Thu 2026-12-24 16:00:00 -06:00  closed");

        Path bad = Files.writeString(files.resolve("bad.calendar"), "# ours\nzone: Berlin\n");
        Typed refused = Typed.alone("calendar load --json " + bad).fails(FAILED, "line 2, zone", "Europe/Berlin");
        assertEquals(2, refused.json().get("line").asInt());
        Typed.alone("calendar check " + files.resolve("none")).fails(FAILED, "none");
    }
}
