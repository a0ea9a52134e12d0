package org.tallystick.flow.imports;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.flow.imports.china.ChinaExchange;
import org.tallystick.flow.imports.china.ChinaImporter;
import org.tallystick.testing.Fuzzing;

/** Any bytes as tables of Shanghai and Shenzhen. {@code scripts/fuzz.sh} searches on. */
class ChinaImporterFuzzTest {
    /** Between the tables of orders and of trades. */
    private static final byte SEPARATOR = '#';

    static Stream<byte[]> tables() {
        final byte[] wind = (ChinaVendorsTest.SHENZHEN_ORDERS + "#" + ChinaVendorsTest.SHENZHEN_TRADES)
                .getBytes(ChinaVendorsTest.GBK);
        final Stream<byte[]> others = Stream.of("""
                        BizIndex,SecurityID,TickTime,Type,BuyOrderNO,SellOrderNO,Price,Qty,TickBSFlag
                        1,600519,91500000,S,0,0,0,0,OCALL
                        2,600519,91500010,A,1,0,10.20,100,B
                        3,600519,9150002,A,0,2,10.10,100,S
                        4,600519,20230207092500010,T,1,2,10.15,100,N
                        5,600519,09:30:00.000,S,0,0,0,0,TRADE
                        6,600519,2023-02-07 09:30:01.000,A,0,3,10.10,100,S
                        8,600519,09:30:02.000,T,4,3,10.10,100,B
                        9,600519,09:30:02.000,A,4,0,10.10,9223372036854775807,B
                        10,600519,15:00:03.000,D,4,0,10.10,10,B
                        """, """
                        BizIndex,SecurityID,OrderTime,OrderType,OrderNO,OrderPrice,Balance,OrderBSFlag
                        1,600519,09:30:00.010,A,11,10.200,300.000,B
                        #BizIndex,SecurityID,TradTime,TradPrice,TradVolume,TradeBuyNo,TradeSellNo,TradeBSFlag
                        2,600519,09:30:00.800,10.200,100.000,11,12,S
                        """, """
                        ApplSeqNum,SecurityID,Price,OrderQty,Side,TransactTime,OrdType
                        1,1,10.5000,300,49,09:15:00.000,50
                        2,1,0,300,2,09:31:00.000,1
                        4,1,0,300,1,09:31:00.000,U
                        #ApplSeqNum,BidApplSeqNum,OfferApplSeqNum,SecurityID,LastPx,LastQty,ExecType,TransactTime
                        3,1,2,1,10.5000,200,70,09:31:00.000
                        5,1,0,1,0,100,4,09:32:00.000
                        """).map(text -> text.getBytes(StandardCharsets.UTF_8));
        return Stream.concat(others, Stream.of(wind));
    }

    @Test
    void shouldImportOrRefuseChangedSamples() {
        Fuzzing.mutate(ImportersFuzzTest.ROUNDS, tables(), this::shouldImportOrRefuseAnyTables);
    }

    @MethodSource("tables")
    @FuzzTest
    void shouldImportOrRefuseAnyTables(final byte[] bytes) throws IOException {
        int orders = 0;
        while (orders < bytes.length && bytes[orders] != SEPARATOR) {
            orders++;
        }
        final Path source = Fuzzing.file("orders", Arrays.copyOf(bytes, orders));
        final Path trades = orders == bytes.length
                ? null
                : Fuzzing.file("trades", Arrays.copyOfRange(bytes, orders + 1, bytes.length));
        for (final ChinaExchange exchange : ChinaExchange.values()) {
            final Importer importer = new ChinaImporter(exchange, source, trades, Set.of(), LocalDate.of(2023, 2, 7));
            ImportersFuzzTest.importOrRefuse(importer, source);
        }
    }
}
