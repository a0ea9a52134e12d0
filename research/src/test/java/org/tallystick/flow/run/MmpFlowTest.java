package org.tallystick.flow.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowWriter;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;

final class MmpFlowTest {
    private static final String HEADER = "time_ns,action,symbol,account,cl_ord_id,side,type,price,qty,flags,"
            + "bid_price,bid_qty,mmp_group,quantity_limit,net_limit,window_ms,freeze_ms\n";
    private static final String SWEEP = """
            1,PHASE,XYZ,,,,CONTINUOUS,,,,,,,,,,
            2,MMP,,MM,,,,,,,,,TECH,2.5,,1000,3
            3,MMP_GROUP,XYZ,MM,,,,,,,,,TECH,,,,
            4,MMP,XYZ,MM,,,,,,,,,,,2,1000,
            5,QUOTE,XYZ,MM,10,,,,,MMP+KEEP_ON_DISCONNECT,20,9,,,,,
            6,NEW,XYZ,MM,1,B,LIMIT,21,1,MMP,,,,,,,
            7,NEW,XYZ,ANN,1,S,LIMIT,20,2.75,,,,,,,,
            8,MMP_RESET,,MM,,,,,,,,,,,,,
            9,QUOTE,XYZ,MM,20,,,,,KEEP_ON_DISCONNECT,19,9,,,,,
            """;

    @TempDir
    private Path folder;

    private RunFixture flow(String rows) throws IOException {
        return new RunFixture(folder).files(HEADER + rows, RunFixture.INSTRUMENTS);
    }

    @Test
    void shouldListTheTriggersOfTheLastRun() throws IOException {
        RunFixture fixture = flow(SWEEP);

        assertEquals(0, fixture.runEngine(0).rejected());
        assertEquals("""
                row,time_ns,account,symbol,mmp_group,limit,bought,sold,frozen_until
                7,7,MM,XYZ,,NET,2.75,0,
                7,7,MM,,TECH,QUANTITY,2.75,0,3000007
                """, Files.readString(fixture.engineFile(RunFiles.MMP)));

        flow(SWEEP.replace("2.75", "1")).runEngine(0);
        assertFalse(Files.exists(fixture.engineFile(RunFiles.MMP)));
    }

    @Test
    @Tag("slow")
    void shouldGiveTheSameFilesThroughALog() throws IOException {
        RunFixture fixture = flow(SWEEP + "10,QUOTE,XYZ,MM,30,,,,,,19.01,9,,,,,\n");

        assertEquals(
                fixture.runEngine(0).rejectedByReason(), fixture.runEmbedded(0).rejectedByReason());
        assertEquals(List.of(), fixture.engine("book.csv"));
        for (String name : List.of(RunFiles.MMP, RefusalsFile.NAME, "book.csv")) {
            assertEquals(Files.readString(fixture.engineFile(name)), Files.readString(fixture.embeddedFile(name)));
        }
    }

    @Test
    void shouldWriteWhatItReads() throws IOException {
        RunFixture fixture = flow(SWEEP);
        Instruments instruments = InstrumentsFile.read(fixture.instruments());
        Path copy = folder.resolve("copy.csv");
        try (FlowReader reader = FlowReader.open(fixture.flow(), instruments);
                FlowWriter writer = FlowWriter.create(
                        copy, instruments, reader.accounts(), reader.commandColumns(), reader.columns())) {
            FlowRow row = new FlowRow();
            while (reader.read(row)) {
                writer.write(row);
            }
        }

        assertEquals(
                fixture.runEngine(0).stateHash(),
                fixture.runEngine(copy, fixture.instruments(), 0).stateHash());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1,MMP_RESET,,MM,,,,,,,,,,,,,",
                "1,NEW,ABC,MM,1,B,LIMIT,21,1,MMP,,,,,,,",
                "1,QUOTE,ABC,MM,1,,,,,KEEP_ON_DISCONNECT,19,9,,,,,"
            })
    void shouldNameTheRulesThatARowNeeds(String row) throws IOException {
        RunFixture fixture = flow(row + "\n").rules(4);

        String message =
                assertThrows(IOException.class, () -> fixture.runEngine(0)).getMessage();

        assertTrue(message.contains("row 1 needs version 5 of the rules"), message);
    }

    @Test
    void shouldLetOtherRowsUseItsColumnsForTheirOwnEnds() throws IOException {
        assertEquals(1, flow("1,BLOCK,,MM,,,,,,,,,a,b,c,d,e\n").runEngine(0).accepted());
    }

    @Test
    void shouldRejectThe257thProtectionOfAnAccount() throws IOException {
        StringBuilder rows = new StringBuilder();
        for (int group = 1; group <= 257; group++) {
            rows.append("1,MMP,,MM,,,,,,,,,G").append(group).append(",1,,1000,\n");
        }
        RunFixture fixture = flow(rows.toString());

        assertEquals(256, fixture.runEngine(0).accepted());
        assertTrue(fixture.engine(RefusalsFile.NAME).get(0).startsWith("257,BOUND_REACHED,"));
    }
}
