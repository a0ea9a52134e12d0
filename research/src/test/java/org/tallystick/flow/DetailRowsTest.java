package org.tallystick.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.client.EventText;
import org.tallystick.flow.run.FlowMarket;

/** Quotes, mass cancels by conditions, calendars and the commands of protection in flow files. */
final class DetailRowsTest {
    private static final String HEADER = "time_ns,action,symbol,cl_ord_id,side,type,price,qty,";
    private static final Instruments INSTRUMENTS =
            new Instruments(List.of(InstrumentSpec.of("ABC", 2, 1, 0, 1), InstrumentSpec.of("XYZ", 1, 5, 3, 1)));

    @TempDir
    private Path folder;

    private FlowReader open(String text) throws IOException {
        return FlowReader.open(Files.writeString(folder.resolve("flow.csv"), text), INSTRUMENTS);
    }

    /** The flow as it is understood. */
    private String copy(String text) throws IOException {
        Path copy = folder.resolve("copy.csv");
        try (FlowReader reader = open(text);
                FlowWriter writer = FlowWriter.create(
                        copy, INSTRUMENTS, reader.accounts(), reader.commandColumns(), reader.columns())) {
            FlowRow row = new FlowRow();
            while (reader.read(row)) {
                writer.write(row);
            }
        }
        return Files.readString(copy);
    }

    private List<String> events(String text) throws IOException {
        List<String> events = new ArrayList<>();
        EventText lines = new EventText();
        try (FlowReader reader = open(text)) {
            FlowMarket market = new FlowMarket(
                    INSTRUMENTS,
                    reader.accounts(),
                    (seq, topic, id, buffer, offset, length) -> events.add(lines.event(id, buffer, offset)));
            FlowRow row = new FlowRow();
            while (reader.read(row)) {
                market.run(row);
            }
        }
        return events;
    }

    private static String day() throws IOException {
        return Files.readString(Path.of("src/test/resources/protected-day.csv"));
    }

    @Test
    void shouldWriteRowsThatDoTheSame() throws IOException {
        assertEquals(events(day()), events(copy(day())));
    }

    @Test
    void shouldReadThemAsSpreadsheetsAndProgramsSaveThem() throws IOException {
        String expected = copy(day());

        assertEquals(expected, copy(day().replace(',', ';').replace('.', ',').replace("12,5", "12,5 %")));
        assertEquals(
                expected,
                copy(day().replace(",60,", ",60.0,")
                        .replace("BRACKET_ORO", "bracket oro")
                        .replace(",FLOW,", ",flow,")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bid_price,bid_qty | 1,QUOTE,ABC,,,,,,10,5                    | row 1, column cl_ord_id: empty, must be the id of the first bid
            bid_price,bid_qty | 1,QUOTE,ABC,1,,,,,10,                    | row 1, column bid_qty: empty, must be the quantity at bid_price
            bid_price,bid_qty | 1,QUOTE,ABC,1,B,,10,5,,                  | row 1, column side: "B" is not empty: QUOTE takes only symbol
            bid_prise,bid_qty | 1,QUOTE,ABC,1,,,,,10,5                   | did you mean bid_price?
            bid_qty           | 1,QUOTE,ABC,1,,,,,/2,QUOTE,XYZ,,,,,,     | row 2, column time_ns: "2" is not the same as in the row before
            account           | 1,QUOTE,ABC,1,,,,,A/1,QUOTE,XYZ,,,,,,B   | row 2, column account: "B" is not the same as in the row before
            flags             | 1,QUOTE,ABC,1,,,,,REDUCE_ONLY            | column flags: "REDUCE_ONLY" is not POST_ONLY, SHORT, MMP, KEEP_ON_DISCONNECT or several of them
            contingency       | 1,NEW,ABC,1,B,,10,5,ORO/1,WAIT,,,,,,,    | row 2, column action: "WAIT" is not NEW: the ORO that begins in row 1
            contingency,contingency_type | 1,NEW,ABC,1,B,,10,5,OTO,ONE_REDUCES_OTHER | is not empty: OTO means ONE_TRIGGERS_OTHER
            ids               | 1,CANCEL_ALL,,,,,,,1++2                  | column ids: "1++2" is not 1 to 100 ids of orders
            ids               | 1,CANCEL_ALL,,7,,,,,                     | column cl_ord_id: "7" is not empty: CANCEL_ALL takes only
            participant       | 1,CANCEL_ALL,,,,,,,BOB                   | "BOB" is not FLOW, the flow's own participant, or ALL
            session           | 1,BLOCK,,,,,,,2                          | "2" is not FLOW, the flow's own session
            calendar,step_ns  | 1,CALENDAR,,,,CLOSED,,,,5                | column calendar: empty, must be a name
            calendar,step_ns  | 1,CALENDAR,,,,CLOSED,,,A,                | column step_ns: empty, must be the time at which CLOSED begins
            calendar,step_ns  | 1,CALENDAR,,,,,,,A,5                     | column type: empty, must be the phase
            account           | 1,KILL,,,,,,,NA                          | column account: "NA" is not clear: it may be an account
            step,moved_to_ns  | 2026-01-05 08:00,STEP,ABC,,,,,,MOVE,1767603600 | it looks like seconds
            limit,value       | 1,LIMIT,,,,,,,ORDER_VALUE,5%             | column value: "5%" is not a number from 0 to
            collar            | 1,PROTECT,ABC,,,,,,0.00001               | with at most four decimals
            collar            | 1,WAIT,ABC,,,,,,                         | WAIT takes only a time
            """)
    void shouldNameTheFieldThatIsWrong(String columns, String rows, String problem) {
        String message = assertThrows(
                        FlowFormatException.class, () -> copy(HEADER + columns + "\n" + rows.replace('/', '\n')))
                .getMessage();

        assertTrue(message.contains(problem), message);
    }

    @Test
    void shouldRefuseMoreRowsThanAMessageHolds() throws IOException {
        String quotes = HEADER + "bid_qty\n1,QUOTE,ABC,1\n" + "1,QUOTE,XYZ\n".repeat(24);
        String steps = HEADER + "calendar,step_ns\n" + "1,CALENDAR,,,,CLOSED,,,A,5\n".repeat(64);

        assertEquals(26, copy(quotes).lines().count());
        assertEquals(65, copy(steps).lines().count());
        assertTrue(assertThrows(FlowFormatException.class, () -> copy(quotes + "1,QUOTE,XYZ\n"))
                .getMessage()
                .contains("at most 25 rows"));
        assertTrue(assertThrows(FlowFormatException.class, () -> copy(steps + "1,CALENDAR,,,,CLOSED,,,A,5\n"))
                .getMessage()
                .contains("at most 64 rows"));
    }

    @Test
    void shouldGiveOutAQuoteBeforeItTellsTheFaultOfTheNextRow() throws IOException {
        try (FlowReader reader = open(HEADER + "bid_qty\n1,QUOTE,ABC,1,,,,,\n2,WAIT,,,,,,,,too,many\n")) {
            FlowRow row = new FlowRow();

            assertTrue(reader.read(row) && row.endsMessage());
            assertEquals(1, reader.rowsRead());
            assertThrows(FlowFormatException.class, () -> reader.read(row));
        }
    }

    @Test
    void shouldNameColumnsThatOrdersCannotHaveAndAccountsThatOnlyCommandsName() throws IOException {
        try (FlowReader reader = open(HEADER
                + "account,value,session\n1,BLOCK,,,,,,,ANNE,,\n1,BLOCK,,,,,,,ANN,,\n2,NEW,ABC,1,B,,10,5,ANN,50,\n")) {
            FlowRow row = new FlowRow();
            while (reader.read(row)) {
                assertTrue(row.endsMessage());
            }

            assertEquals(List.of("value"), reader.ignoredColumns());
            assertEquals(List.of("ANNE"), reader.accountsWithoutOrders());
        }
    }
}
