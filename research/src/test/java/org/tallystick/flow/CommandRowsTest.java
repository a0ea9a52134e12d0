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
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.flow.run.FlowMarket;

/** Operator commands of the data dictionary in flow files. */
final class CommandRowsTest {
    private static final String HEADER =
            "time_ns,action,symbol,account,cl_ord_id,side,type,price,qty,self_trade,participant\n";
    private static final String OWN_ORDERS = """
        2,PHASE,ABC,,,,CONTINUOUS,,,,
        3,NEW,ABC,ann,1,B,LIMIT,10,5,,
        4,NEW,ABC,ann,2,S,LIMIT,10,5,,
        """;

    @TempDir
    private Path folder;

    private Instruments instruments() throws IOException {
        return InstrumentsFile.read(Files.writeString(
                folder.resolve("instruments.csv"),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size\nABC,2,0.01,0,1\n"));
    }

    private FlowReader open(String text) throws IOException {
        return FlowReader.open(Files.writeString(folder.resolve("flow.csv"), text), instruments());
    }

    private long trades(String text) throws IOException {
        List<Integer> events = new ArrayList<>();
        try (FlowReader reader = open(text)) {
            FlowMarket market = new FlowMarket(
                    instruments(),
                    reader.accounts(),
                    (seq, topic, templateId, buffer, offset, length) -> events.add(templateId));
            FlowRow row = new FlowRow();
            while (reader.read(row)) {
                market.run(row);
            }
        }
        return events.stream()
                .filter(template -> template == TradeDecoder.TEMPLATE_ID)
                .count();
    }

    @Test
    void shouldApplyACommandForTheFlowsOwnParticipant() throws IOException {
        assertEquals(0, trades(HEADER + OWN_ORDERS));
        assertEquals(1, trades(HEADER + "1,self_trade_default,,,,,,,,none,\n" + OWN_ORDERS));
    }

    @Test
    void shouldWriteACommandAsItIsUnderstood() throws IOException {
        Path copy = folder.resolve("copy.csv");
        try (FlowReader reader = open(HEADER + "1,self trade default,,,,,,,,cancel both,\n" + OWN_ORDERS);
                FlowWriter writer = FlowWriter.create(
                        copy,
                        instruments(),
                        reader.accounts(),
                        reader.commandColumns(),
                        FlowColumn.ACCOUNT,
                        FlowColumn.SELF_TRADE)) {
            FlowRow row = new FlowRow();
            while (reader.read(row)) {
                writer.write(row);
            }
        }

        assertEquals(
                HEADER + "1,SELF_TRADE_DEFAULT,,,,,,,,CANCEL_BOTH,FLOW\n" + OWN_ORDERS.replace(",10,", ",10.00,"),
                Files.readString(copy));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1,SELF_TRADE_DEFAULT,,,,,,,,maybe,    | self_trade: "maybe" is not one of NONE, CANCEL_AGGRESSOR
        1,SELF_TRADE_DEFAULT,,,,,,,,,         | self_trade: empty, must be one of NONE
        1,SELF_TRADE_DEFAULT,,,,,,,,NONE,BOB  | participant: "BOB" is not FLOW, the flow's own participant
        1,SELF_TRADE_DEFAULT,ABC,,,,,,,NONE,  | symbol: "ABC" is not empty: SELF_TRADE_DEFAULT takes only participant, self_trade
        """)
    void shouldNameTheFieldThatIsWrong(String row, String problem) {
        String message = assertThrows(FlowFormatException.class, () -> trades(HEADER + row + "\n"))
                .getMessage();

        assertTrue(message.contains(problem), message);
    }

    @Test
    void shouldSuspectAMisspeltColumnOnlyWhereACommandUsesIt() throws IOException {
        String header = HEADER.replace("participant", "participants");

        assertEquals(0, trades(header + OWN_ORDERS));
        String message = assertThrows(
                        FlowFormatException.class, () -> trades(header + "1,SELF_TRADE_DEFAULT,,,,,,,,NONE,\n"))
                .getMessage();
        assertTrue(message.contains("did you mean participant?"), message);
    }
}
