package org.tallystick.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.flow.imports.FileCheck;
import org.tallystick.flow.run.FlowProtection;
import org.tallystick.flow.run.FlowRun;

/** The columns of expiry times, trailing stops, pegs, text ids and links, as a check of a file reads and writes them. */
final class ExtendedColumnsTest {
    private static final String HEADER = "time_ns,action,symbol,cl_ord_id,side,type,price,qty,";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            expire_ns        | 2024-06-10 13:30:00 | 1718026200000000000
            expire_ns        | NaN                 | ''
            min_qty          | 5.0                 | 5
            trail_offset     | 25                  | 25
            trail_unit       | basis points        | BASIS_POINTS
            peg_type         | Mid                 | MID
            peg_offset       | -2.0                | -2
            self_trade       | None                | NONE
            algo_id          | 7.0                 | 7
            self_trade_group | 2147483647          | 2147483647
            cl_ord_text      | "a, ""b"" c"        | "a, ""b"" c"
            """)
    void shouldShowAFieldAsItWasUnderstood(String column, String field, String understood) throws IOException {
        List<List<String>> rows =
                check(column + "\n5,NEW,ABC,1,B,,1.25,10," + field).firstRows();

        assertTrue(String.join(",", rows.get(0)).endsWith(",flags," + column), rows::toString);
        assertEquals(TableLine.fields("5,NEW,ABC,,1,B,LIMIT,,1.25,,10,,," + understood, ','), rows.get(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            expire_ns        | soon       | column expire_ns: "soon" is not a whole number of nanoseconds
            min_qty          | 0.5        | more decimals than its instrument
            stop_price       | 0.1234     | more decimals than its instrument
            peg_offset       | 0.05       | is not a whole number of ticks
            peg_type         | LAST       | is not one of BID, ASK, MID
            self_trade       | yes        | is not one of NONE, CANCEL_AGGRESSOR, CANCEL_RESTING, CANCEL_BOTH, DECREMENT
            algo_id          | 0          | row 1, column algo_id: "0" is not a whole number from 1 to 2147483647
            self_trade_group | 2147483648 | is not a whole number from 1 to 2147483647
            cl_ord_text      | abcdefghijklmnopqrstuvwxyz0123456789x | is not a text of at most 36 characters
            contingency      | BRACKET    | ends too early: the BRACKET that begins in row 1 needs 3 consecutive rows
            """)
    void shouldSayWhatIsWrongWithAField(String column, String field, String problem) throws IOException {
        assertProblem(problem, column + "\n5,NEW,ABC,1,B,,1.25,10," + field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5,NEW,ABC,2,S,,2,10,,        | contingency
            5,NEW,ABC,2,S,,2,10,BRACKET, | contingency
            6,NEW,ABC,2,S,,2,10,OCO,     | time_ns
            5,NEW,ABC,2,S,,2,10,OCO,BEN  | account
            5,CANCEL,ABC,2,,,,,OCO,      | action
            """)
    void shouldRefuseARowThatDoesNotCompleteItsPair(String second, String column) throws IOException {
        assertProblem("row 2, column " + column, "contingency,account\n5,NEW,ABC,1,B,,1,10,OCO,\n" + second);
    }

    @Test
    void shouldWantANumberForANewOrderThatHasATextId() throws IOException {
        assertProblem(
                "row 4, column cl_ord_id",
                "cl_ord_text\n5,PHASE,ABC,,,CONTINUOUS,,,\n5,NEW,ABC,1,B,,1,10,a\n5,CANCEL,ABC,,,,,,a\n5,NEW,ABC,,B,,1,10,b");
    }

    private void assertProblem(String expected, String rest) throws IOException {
        List<String> problems = check(rest).problems();
        assertTrue(problems.size() == 1 && problems.get(0).contains(expected), problems::toString);
    }

    private FileCheck.Finding check(String rest) throws IOException {
        Path instruments = folder.resolve("instruments.csv");
        InstrumentsFile.write(instruments, new Instruments(List.of(InstrumentSpec.of("ABC", 2, 1, 0, 1))));
        return FileCheck.of(
                Files.writeString(folder.resolve("flow.csv"), HEADER + rest + "\n"),
                instruments,
                FlowProtection.NONE,
                FlowRun.ANY_RULES,
                (stage, done, total) -> {});
    }
}
