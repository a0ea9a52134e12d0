package org.tallystick.flow.paper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.market.MarketListener;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.LobsterImporter;
import org.tallystick.flow.run.FlowMarket;
import org.tallystick.flow.run.FlowProtection;
import org.tallystick.node.Durability;

@Timeout(120)
@Tag("slow")
final class PaperExchangeTest {
    @TempDir
    private Path folder;

    private PaperFlow flow(String rows) throws IOException {
        Files.writeString(
                folder.resolve("instruments.csv"),
                "symbol,price_decimals,tick_size,qty_decimals,lot_size\nABC,2,0.01,0,1\n");
        return PaperFlow.of(Files.writeString(
                folder.resolve("day.csv"), "time_ns,action,symbol,cl_ord_id,side,type,price,qty,tif\n" + rows));
    }

    @Test
    void shouldQueueBehindTheFlowAndCountProfit() throws IOException {
        try (PaperExchange paper = PaperExchange.launch(flow("""
                1,PHASE,ABC,,,CONTINUOUS,,,
                2,NEW,ABC,1,BUY,LIMIT,10.00,100,DAY
                3,NEW,ABC,2,SELL,LIMIT,10.00,160,IOC
                4,NEW,ABC,3,BUY,LIMIT,10.50,100,DAY
                """))) {
            Trader me = paper.trader("ME");
            paper.step(2);
            long id = me.order("ABC").buy(100).limit(10_00).send();
            assertTrue(paper.playUntil(3));
            assertEquals(60, me.dialog(id).filled());
            assertFalse(paper.step(5));
            me.execute(me.order("ABC").sell(20).market()).join();

            assertEquals(
                    "[ABC 40 at 10.00, realized 10.00, unrealized 20.00]",
                    paper.positions("ME").toString());
            assertEquals(4, paper.feed().timeNs());
            assertThrows(IllegalArgumentException.class, () -> paper.trader("FLOW"));
            me.close();
            assertFalse(paper.step(1));
        }
    }

    @Test
    void shouldOpenTheMarketWhereAPaperOrderOutlastsTheRecordedAuction() throws IOException {
        try (PaperExchange paper = PaperExchange.launch(flow("""
                1,PHASE,ABC,,,OPENING_AUCTION,,,
                2,NEW,ABC,1,SELL,LIMIT,10.20,100,DAY
                3,UNCROSS,ABC,,,,10.00,,
                4,PHASE,ABC,,,CONTINUOUS,,,
                5,NONSENSE,ABC,,,,,,
                """))) {
            Trader me = paper.trader("ME");
            paper.skipTo(2);
            me.order("ABC").buy(30).limit(10_20).send();
            assertTrue(assertThrows(IOException.class, () -> paper.step(9))
                    .getMessage()
                    .contains("NONSENSE"));

            assertEquals(30, paper.positions("ME").get(0).netQty());
            assertEquals(TradingPhase.CONTINUOUS, paper.feed().book("ABC").phase());
        }
    }

    @Test
    void shouldOpenAndCloseByACalendarFile() throws IOException {
        Path calendar = Files.writeString(
                folder.resolve("market.calendar"),
                "zone: UTC\nday:\n08:00-09:00 opening-auction\n09:00-17:30 continuous");
        try (PaperExchange paper = PaperExchange.launch(flow("""
                2026-01-05 08:30,NEW,ABC,1,SELL,LIMIT,10.20,100,DAY
                2026-01-05 09:00,WAIT,,,,,,,
                2026-01-05 17:30,WAIT,,,,,,,
                """).protect(new FlowProtection(calendar, false)))) {
            Trader me = paper.trader("ME");
            paper.step(1);
            me.order("ABC").buy(30).limit(10_20).send();

            paper.step(1);
            assertEquals(30, paper.positions("ME").get(0).netQty());
            paper.step(1);
            assertEquals(TradingPhase.CLOSED, paper.feed().book("ABC").phase());
        }
    }

    @Test
    void shouldPlayWhatAnImporterReads() throws IOException {
        Path messages = Files.writeString(folder.resolve("messages.csv"), "34200.1,1,11,100,100500,-1\n");
        Importer importer = new LobsterImporter(messages, null, "ABC", LocalDate.of(2012, 6, 21), ZoneOffset.UTC);
        try (PaperExchange paper = PaperExchange.launch(PaperFlow.of(importer, messages))) {
            paper.skipTo(Long.MAX_VALUE);
            assertEquals(100_500, paper.feed().book("ABC").bestAsk().price());
        }
    }

    @Test
    void shouldMakeTheMarketOfTheFlowAloneWhereNobodyTrades() throws IOException {
        FlowGenerator generator = new FlowGenerator(FlowProfile.ALL_TYPES, 2000, 3);
        FlowMarket alone = new FlowMarket(
                generator.instruments(), generator.accounts(), (seq, topic, id, buffer, offset, length) -> {});
        generator.write(folder.resolve("all.csv"), alone::run);
        try (PaperExchange paper = PaperExchange.launch(PaperFlow.of(folder.resolve("all.csv")))) {
            paper.trader("ME");
            paper.speed(Double.POSITIVE_INFINITY);
            while (!paper.isEnded()) {
                paper.poll();
            }
            paper.settle();
            assertEquals(alone.replica().marketHash(), paper.feed().market().marketHash());
            assertEquals(
                    alone.replica().book(1).tradedNotional(),
                    paper.feed().book("ELM").tradedNotional());
        }
    }

    @Test
    void shouldRepeatARunWhateverTheStepsAndThreads() throws IOException {
        List<String> first = run(1, EmbeddedConfig.Threading.CALLER);
        assertTrue(first.stream().filter(line -> line.contains("fill")).count() > 20, first::toString);
        assertEquals(first, run(77, EmbeddedConfig.Threading.OWN_THREAD));
    }

    private static List<String> run(int rows, EmbeddedConfig.Threading threading) throws IOException {
        List<String> heard = new ArrayList<>();
        PaperFlow flow = PaperFlow.of(new FlowGenerator(FlowProfile.ALL_TYPES, 300, 1));
        try (PaperExchange paper = PaperExchange.launch(
                flow, EmbeddedConfig.defaults().durability(Durability.MEMORY).threading(threading))) {
            for (String name : List.of("ANN", "BEN")) {
                Trader trader = paper.trader(name, new TraderListener() {
                    @Override
                    public void onFill(Dialog order, long price, long quantity) {
                        heard.add(name + " fill of " + order.orderId() + " at " + price);
                    }
                });
                trader.watch(
                        new MarketListener() {
                            @Override
                            public void onBook(ReplicaBook book) {
                                heard.add(name + " sees " + book.changes());
                                if (heard.size() % 7 == 0 && book.bestAsk() != null) {
                                    trader.order("ELM")
                                            .buy(1)
                                            .limit(book.bestAsk().price())
                                            .send();
                                }
                            }
                        },
                        "ELM");
            }
            for (boolean hasMore = true; hasMore; ) {
                hasMore = paper.step(rows);
            }
            heard.add(paper.positions("ANN") + " " + paper.positions("BEN"));
        }
        return heard;
    }

    @Test
    void shouldPaceRowsAndCutLongPauses() {
        FlowPace pace = new FlowPace();
        assertFalse(pace.isDue(1000, 0));
        pace.speed(10);
        assertTrue(pace.isDue(1000, 0));
        assertFalse(pace.isDue(2000, 99));
        assertTrue(pace.isDue(2000, 100));
        assertFalse(pace.isDue(Long.MAX_VALUE, 99 + FlowPace.LONGEST_WAIT_NS));
        assertTrue(pace.isDue(Long.MAX_VALUE, 100 + FlowPace.LONGEST_WAIT_NS));
        assertThrows(IllegalArgumentException.class, () -> pace.speed(Double.NaN));
    }
}
