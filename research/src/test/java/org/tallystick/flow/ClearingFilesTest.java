package org.tallystick.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.flow.run.RowSender;

/** Assets, clearing parameters and the rows of money, in files. */
class ClearingFilesTest {
    private static final String HEADER =
            "symbol,price_decimals,tick_size,qty_decimals,lot_size,kind,quote_asset,base_asset,maker_fee_ppm,taker_fee_ppm,"
                    + "multiplier,initial_ppm,maintenance_ppm,tiers,mark_interval_ms,house_range_ppm,max_positions,max_price_age_ms\n";
    private static final String ASSETS = HEADER + "USD,,,2,,ASSET,,,,,,,,,,,,\nBTC,,,3,,ASSET,,,,,,,,,,,,\n";
    private static final String INSTRUMENTS = ASSETS + """
    BTC-USD,0,10,3,0.001,,USD,BTC,-100,400,,,,,,,,
    PERP,1,0.5,0,1,PERPETUAL,USD,,200,500,0.1,10000,5000,50000.5/20000/10000 250000/50000/25000,1000,0,77,60000
    PLAIN,2,0.01,0,1,,,,,,,,,,,,,
    """;
    private static final String FLOW_HEADER = "time_ns,action,symbol,account,cl_ord_id,side,type,price,qty,rate\n";

    @TempDir
    private Path folder;

    @Test
    void shouldWriteInstrumentsAsTheyWereRead() throws IOException {
        Instruments instruments = instruments(INSTRUMENTS);
        Path copy = folder.resolve("copy.csv");

        InstrumentsFile.write(copy, instruments);

        assertEquals(INSTRUMENTS, Files.readString(copy));
        assertEquals(ClearingTerms.spot(2, 1, -100, 400), instruments.get(2).clearing());
        assertEquals(
                new ClearingTerms.Tier(5_000_050, 20_000, 10_000),
                instruments.get(3).clearing().tiers().get(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    EUR,2,,2,,ASSET | price_decimals: "2" is not empty: an asset has only symbol and qty_decimals
    A,0,1,0,1,FUTURE | quote_asset: empty, must be the symbol of an earlier row of the kind ASSET
    A,0,1,0,1,SPOT,USD | base_asset: empty, must be the symbol of an earlier row
    A,0,1,0,1,SPOT,EUR,BTC | quote_asset: "EUR" is not the symbol of an earlier row
    A,0,1,0,1,SPOT,USD,USD | base_asset: "USD" is not an asset other than the quote_asset
    A,0,1,0,1,SPREAD,USD,BTC | quote_asset: "USD" is not empty: a spread cannot be cleared
    A,0,1,0,1,SPOT,,,,5 | taker_fee_ppm: "5" is not empty: an instrument without a quote_asset is not cleared
    A,0,1,0,1,SPOT,USD,BTC,,,10 | multiplier: "10" is not empty: only a FUTURE or a PERPETUAL has it
    A,0,1,0,1,SPOT,USD,BTC,-6,5 | maker_fee_ppm: "-6" is not a whole number from -5 to 5, since taker_fee_ppm is 5
    A,2,0.01,1,0.1,SPOT,USD,BTC | tick_size: "0.01" is not large enough: the value of a lot at one tick is 0.001 USD, but must be a multiple of 0.01
    A,0,100,4,0.0001,SPOT,USD,BTC | lot_size: "0.0001" is not large enough: a lot is 0.0001 BTC, but must be a multiple of 0.001
    A,0,1,0,1,FUTURE,USD,,,,100000000000000000,2,1 | tick_size: "1" is not small enough: the value of a lot at one tick is 100000000000000000 USD
    A,0,1,0,1,FUTURE,USD,,,,0,2,1 | multiplier: "0" is not a positive decimal number
    A,0,1,0,1,FUTURE,USD | initial_ppm: empty, must be a whole number from 2 to 1000000
    A,0,1,0,1,FUTURE,USD,,,,,50,50 | maintenance_ppm: "50" is not a whole number from 1 to 49, below initial_ppm
    A,0,1,0,1,FUTURE,USD,,,,,2,1,20/4/3 10/6/5 | tiers: "20/4/3 10/6/5" is not ascending: the tier from 10 follows that from 20
    A,0,1,0,1,FUTURE,USD,,,,,2,1,20/4/4 | that from 20 has the initial rate 4 and the maintenance rate 4
    A,0,1,0,1,FUTURE,USD,,,,,2,1,0.001/4/3 | "0.001/4/3" must begin with an amount of at most 2 decimals
    A,0,1,0,1,FUTURE,USD,,,,,2,1,20/4 | "20/4" is not from value/initial/maintenance
    A,0,1,0,1,FUTURE,USD,,,,,2,1,,,1000000 | house_range_ppm: "1000000" is not a whole number from 0 to 999999
    A,0,1,0,1,FUTURE,USD,,,,,2,1,,,,,-1 | max_price_age_ms: "-1" is not a whole number from 0 to 2147483647
    A,0,1,0,1,SPOT,USD,BTC,,,,,,,,,,5 | max_price_age_ms: "5" is not empty: only a FUTURE or a PERPETUAL has it
    """)
    void shouldNameTheRowTheColumnAndTheFiguresOfABadDefinition(String row, String problem) {
        String message = assertThrows(FlowFormatException.class, () -> instruments(ASSETS + row + "\n"))
                .getMessage();

        assertTrue(message.contains("row 3") && message.contains(problem), message);
    }

    @Test
    void shouldReadTiersWithTheDecimalMarkOfTheirFile() throws IOException {
        String withCommas = INSTRUMENTS.replace(',', ';').replace('.', ',').replace("250000", "250.000");

        assertEquals(instruments(INSTRUMENTS).all(), instruments(withCommas).all());
    }

    @Test
    void shouldRefuseAnAssetBehindItsInstrument() {
        String text = HEADER + "A,0,1,0,1,SPOT,USD,BTC\nUSD,,,2,,ASSET\n";

        String message =
                assertThrows(FlowFormatException.class, () -> instruments(text)).getMessage();

        assertTrue(message.contains("row 1") && message.contains("an earlier row of the kind ASSET"), message);
    }

    @Test
    void shouldPassOverColumnsOfTheNewNamesInFilesWithoutAssets() throws IOException {
        Instruments instruments = instruments(
                "symbol,price_decimals,tick_size,qty_decimals,lot_size,base_asset,quote_asset,tier\nA,0,1,0,1,BTC,USD,x\n");
        Path flow = Files.writeString(folder.resolve("flow.csv"), FLOW_HEADER + "1,HALT,A,,,,,,,7\n");

        assertNull(instruments.get(0).clearing());
        assertEquals(List.of("quote_asset", "base_asset"), instruments.ignoredColumns());
        try (FlowReader reader = FlowReader.open(flow, instruments)) {
            assertTrue(reader.read(new FlowRow()));
        }
    }

    @Test
    void shouldStopAtTermsThatWouldHaveNoEffect() throws IOException {
        String file = "symbol,price_decimals,tick_size,qty_decimals,lot_size,%s\nA,0,1,0,1,%s\n";
        for (String[] each : new String[][] {
            {"taker_fee", "2500", "did you mean taker_fee_ppm?"},
            {"Gebuehr", "0.1%", "correct its name"},
            {"fee_asset", "USD", "correct its name"},
            {"taker_fee_ppm", "2500", "no row has the kind ASSET"},
            {"initial_ppm", "100000", "no row has the kind ASSET"},
            {"multiplier", "ten", "a decimal number"}
        }) {
            String message = assertThrows(
                            FlowFormatException.class, () -> instruments(file.formatted(each[0], each[1])))
                    .getMessage();
            assertTrue(message.contains(each[0]) && message.contains(each[2]), message);
        }
        assertEquals(
                1,
                instruments(file.formatted("sector,security_id,note fee,taker_fee", "Banks,7,0.1,"))
                        .count());
    }

    @Test
    void shouldWriteTheRowsOfMoneyAsTheyWereRead() throws IOException {
        assertWrittenAsRead(FLOW_HEADER + """
    1,DEPOSIT,USD,ann,,,,,92233720368547758.07,
    1,WITHDRAW,BTC,(anonymous),,,,,-0.500,
    1,INSURE,PERP,,,,,,100.40,
    1,MARK,PERP,,,,,100.5,,
    1,MARK,PERP,,,,,,,
    1,INDEX,PERP,,,,,99.0,,
    1,FUNDING,PERP,,,,,,,-0.000000001
    1,FUNDING,PERP,,,,,,,
    1,FINAL,PERP,,,,,101.0,,
    """, FlowColumn.ACCOUNT);
        assertWrittenAsRead("""
    time_ns,action,symbol,cl_ord_id,side,type,price,stop_price,qty,flags,initial_ppm,maintenance_ppm,tiers,house_range_ppm,max_price_age_ms,max_jump
    1,TERMS,PERP,,,,,,,,200,100,50.5/400/200 70/600/300,0,60000,
    1,TERMS,PERP,,,,,,,,200,100,,,,
    1,BUDGET,PERP,,,,,,100.40,,,,,,,
    1,PRICE_GUARD,PERP,,,,,,,,,,,,,2.5
    1,CONFIRM_PRICE,PERP,,,,99.5,,,,,,,,,
    1,NEW,PERP,1,S,STOP,,90.0,1,REDUCE_ONLY+ON_MARK,,,,,,
    """, FlowColumn.STOP_PRICE, FlowColumn.FLAGS);
    }

    private void assertWrittenAsRead(String text, FlowColumn... columns) throws IOException {
        Instruments instruments = instruments(INSTRUMENTS);
        Path copy = folder.resolve("copy.csv");

        try (FlowReader reader = FlowReader.open(Files.writeString(folder.resolve("flow.csv"), text), instruments);
                FlowWriter writer =
                        FlowWriter.create(copy, instruments, reader.accounts(), reader.commandColumns(), columns)) {
            FlowRow row = new FlowRow();
            while (reader.read(row)) {
                writer.write(row);
            }
            assertEquals(List.of(), reader.accountsWithoutOrders());
        }

        assertEquals(text, Files.readString(copy));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    DEPOSIT,USD,a,,,,,1.001 | BAD_VALUE | qty 1.001 has more than 2 decimals
    DEPOSIT,USD,a,,,,,92233720368547758.08 | BOUND_REACHED | qty 92233720368547758.08 is above the maximum number 92233720368547758.07
    WITHDRAW,BTC,a,,,,,99999999999999999 | INSUFFICIENT_FUNDS | qty 99999999999999999 is above the maximum number 9223372036854775.807
    INSURE,PERP,,,,,,-99999999999999999 | BAD_VALUE | qty -99999999999999999 is negative and too large
    MARK,PERP,,,,,100.25 | PRICE_OFF_TICK | price 100.25 has more than 1 decimals
    FINAL,PERP | PRICE_MISSING | price is empty
    FUNDING,PERP,,,,,,,0.0000000001 | BAD_VALUE | rate 0.0000000001 has more than 9 decimals
    MARK,USD,,,,,100.25 | UNSUPPORTED | USD is of the kind ASSET; MARK needs FUTURE or PERPETUAL
    NEW,PERP,a,1,B,,1,9223372036854775808 | QUANTITY_ABOVE_MAXIMUM | qty 9223372036854775808 is above the maximum number 9223372036854775807
    """)
    void shouldRefuseOnlyTheRowOfANumberThatNoMessageCarries(String text, RejectReason reason, String detail)
            throws IOException {
        Path flow = Files.writeString(folder.resolve("flow.csv"), FLOW_HEADER + "1," + text + "\n2,MARK,PERP\n");
        FlowRow row = new FlowRow();

        try (FlowReader reader = FlowReader.open(flow, instruments(INSTRUMENTS))) {
            assertTrue(reader.read(row));
            assertEquals(new RowRefusal(reason, detail), row.refusal);
            assertFalse(RowSender.isSent(row));
            assertTrue(reader.read(row));
            assertTrue(RowSender.isSent(row));
        }
    }

    private Instruments instruments(String text) throws IOException {
        return InstrumentsFile.read(Files.writeString(folder.resolve("instruments.csv"), text));
    }
}
