package org.tallystick.gateway.fix.dialog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.testing.Seeded;

/** Books that a client builds from market data, against the orders that the exchange lists to their owner. */
@Tag("slow")
class FixMarketDataTest extends FixDialogs {
    private static final String REQUEST = "267=3|269=0|269=1|269=2|146=1|55=$S|263=1|";
    private static final Set<String> PUBLIC_TAGS =
            Set.of("8 9 35 49 56 34 52 10 262 55 268 279 269 278 270 271 272 273 346".split(" "));

    /** The size of each level by its type and price, and the quantity of all trades. */
    private static final class ClientBook {
        private final Map<String, Long> levels = new TreeMap<>();
        private long traded;

        void apply(String message) {
            boolean isSnapshot = message.contains("|35=W|");
            if (isSnapshot) {
                levels.clear();
            }
            for (String each : message.split("\\|")) {
                assertTrue(PUBLIC_TAGS.contains(each.split("=")[0]), message);
            }
            String[] entries = message.split(isSnapshot ? "(?=\\|269=)" : "(?=\\|279=)");
            assertEquals(Integer.parseInt(field(message, 268)), entries.length - 1, message);
            for (int i = 1; i < entries.length; i++) {
                apply(entries[i] + "|", isSnapshot ? "0" : field(entries[i] + "|", 279));
            }
        }

        private void apply(String entry, String action) {
            String level = field(entry, 269) + " " + field(entry, 270);
            if (level.startsWith("2")) {
                traded += Long.parseLong(field(entry, 271));
            } else if ("0".equals(action)) {
                assertNull(levels.put(level, Long.valueOf(field(entry, 271))), entry);
            } else {
                assertNotNull(
                        "2".equals(action) ? levels.remove(level) : levels.put(level, Long.valueOf(field(entry, 271))),
                        entry);
            }
        }
    }

    @Test
    void booksFromUpdatesEqualTheOrdersOfTheExchange() throws IOException {
        firm.send("V", REQUEST + "262=all|264=0|265=1").expect("35=W");
        firm.send("V", REQUEST + "262=top|264=3|265=1").expect("35=W");
        firm.send("V", REQUEST + "262=full|264=2|265=0").expect("35=W");
        long traded = 0;
        Random random = new Random(Seeded.seed(1));
        for (int i = 0; i < 400; i++) {
            int side = 1 + random.nextInt(2);
            String terms = "|54=" + side + "|38=" + (1 + random.nextInt(9)) + "|40=2|44="
                    + (88 + 8 * side + random.nextInt(12));
            switch (random.nextInt(6)) {
                case 0 -> other.cancel("11=c|54=1|41=o" + random.nextInt(i + 1));
                case 1 -> other.replace("11=r" + i + "|41=o" + random.nextInt(i + 1) + terms);
                default -> other.order("5701=1|11=o" + i + terms);
            }
            if (i % 10 == 9) {
                traded += other.rest().stream()
                        .filter(each -> each.contains("|150=F|") && each.contains("|54=1|"))
                        .mapToLong(each -> Long.parseLong(field(each, 32)))
                        .sum();
            }
        }
        Map<String, Long> listed = new TreeMap<>();
        for (String order : other.send("AF", "584=m|585=7").rest()) {
            listed.merge(
                    ("1".equals(field(order, 54)) ? "0 " : "1 ") + field(order, 44),
                    Long.valueOf(field(order, 151)),
                    Long::sum);
        }
        // A stop shows nothing, and an iceberg its slice. The last level shows that everything has arrived.
        other.order("11=stop|54=1|38=9|40=4|99=500|44=50").order("11=ice|54=1|38=90|111=2|40=2|44=1");
        listed.put("0 1.00", 2L);

        Map<String, ClientBook> books =
                new HashMap<>(Map.of("all", new ClientBook(), "top", new ClientBook(), "full", new ClientBook()));
        while (!books.get("all").levels.containsKey("0 1.00")) {
            String message = firm.read();
            books.get(field(message, 262)).apply(message);
        }
        firm.rest().forEach(message -> books.get(field(message, 262)).apply(message));

        assertTrue(traded > 0 && listed.size() > 8, listed::toString);
        assertEquals(listed, books.get("all").levels);
        assertEquals(best(listed, 3), books.get("top").levels);
        assertEquals(best(listed, 2), books.get("full").levels);
        assertEquals(traded, books.get("top").traded);
    }

    private static Map<String, Long> best(Map<String, Long> levels, int depth) {
        Comparator<String> byPrice = Comparator.comparing(level -> new BigDecimal(level.substring(2)));
        Map<String, Long> best = new TreeMap<>();
        for (String type : List.of("0", "1")) {
            levels.keySet().stream()
                    .filter(level -> level.startsWith(type))
                    .sorted("0".equals(type) ? byPrice.reversed() : byPrice)
                    .limit(depth)
                    .forEach(level -> best.put(level, levels.get(level)));
        }
        return best;
    }

    @Test
    void aGatewayThatStartsLateHasTheStatisticsOfTheDay() throws IOException {
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        tradeAt("10");
        tradeAt("8");
        tradeAt("12");
        other.place("high", 1, 1, "90");
        String mistake = field(firm.order("11=h|54=2|38=1|40=1").rest().get(1), 527);
        other.order("11=all|54=1|38=297|111=1|40=2|44=11").rest();
        firm.order("11=many|54=2|38=297|40=1").rest();
        try (FixPeer late = FixPeer.of(venue.client(firmName + ".late").logOn(venue.start()), symbol)) {
            late.order("11=sync|54=1|38=1|40=2|44=1").rest();
            ClientStatistics seen = new ClientStatistics(late, today);
            late.send("V", "262=s|263=1|264=1|267=7|269=4|269=5|269=7|269=8|269=9|269=B|269=C|146=1|55=$S");
            seen.await("{4=10.00, 7=90.00, 8=8.00, 9=11.25249169, B=301}");
            commandForInstrument(OperatorCommand.of("TradeBustRequest").set("tradeId", Long.parseLong(mistake)));
            seen.await("{4=10.00, 7=12.00, 8=8.00, 9=10.99, B=300}");
            venue.setUp(market -> market.phase(symbol, TradingPhase.CLOSED));
            seen.await("{4=10.00, 5=11.00, 7=12.00, 8=8.00, 9=10.99, B=300}");
        }
    }

    /** The statistics as a client keeps them. A test that runs across midnight is skipped. */
    private record ClientStatistics(FixPeer peer, LocalDate day, Map<String, String> values) {
        ClientStatistics(FixPeer peer, LocalDate day) {
            this(peer, day, new TreeMap<>());
        }

        void await(String expected) throws IOException {
            while (!expected.equals(values.toString())) {
                String message = peer.read();
                assertNotEquals("Y", field(message, 35), message);
                Pattern.compile("\\|269=(.)(?:\\|55=[^|]*)?\\|27[01]=([^|]*)")
                        .matcher(message)
                        .results()
                        .forEach(entry -> values.put(entry.group(1), entry.group(2)));
                assumeTrue(day.equals(LocalDate.now(ZoneOffset.UTC)));
            }
        }
    }

    @Test
    void followsMarkIndexAndImbalance() throws IOException {
        venue.definePerpetual("PERP");
        ClientStatistics seen = new ClientStatistics(firm, LocalDate.now(ZoneOffset.UTC));
        firm.send("V", "262=p|263=1|264=1|267=2|269=3|269=6|146=1|55=PERP");
        seen.await("{6=100}");
        venue.setUp(market -> market.treasury().index("PERP", BigDecimal.valueOf(101)));
        seen.await("{3=101, 6=100}");

        firm.send("V", "262=a|263=1|264=1|267=1|269=A|146=1|55=$S").expect("35=W|268=0");
        venue.setUp(market -> market.phase(symbol, TradingPhase.CLOSING_AUCTION));
        other.order("11=b|54=1|38=5|40=2|44=10|5701=1").order("11=s|54=2|38=2|40=2|44=10|5701=1");
        firm.expect("35=X|279=0|269=A|270=10.00|271=3|277=P");
        other.cancel("11=c|41=s|54=2");
        firm.expect("35=X|279=2|269=A");
    }

    @Test
    void refusesWhatItCannotServe() throws IOException {
        firm.send("V", REQUEST + "262=a|264=1001").expect("35=Y|262=a|281=5");
        firm.send("V", REQUEST + "262=a|264=-1").expect("35=Y|281=5");
        firm.send("V", REQUEST + "262=a|264=0|266=N").expect("35=Y|281=7");
        firm.send("V", "267=1|269=C|146=1|55=$S|263=1|262=a|264=0").expect("35=Y|281=8");
        firm.send("V", REQUEST.replace("263=1", "263=2") + "262=a|264=0").expect("35=Y|262=a|!281");
        firm.expectNoMore();
    }

    @Test
    void boundsTheLevelsOfASessionEvenWhileItsBooksAreEmpty() throws IOException {
        for (int i = 0; i < 50; i++) {
            firm.send("V", REQUEST + "262=d" + i + "|264=1000").expect("35=W");
        }
        firm.send("V", REQUEST + "262=more|264=1").expect("35=Y|262=more|281=2");
        other.send("V", REQUEST + "262=more|264=1").expect("35=W");

        firm.send("V", REQUEST.replace("263=1", "263=2") + "262=d0|264=0");
        firm.send("V", REQUEST + "262=more|264=1").expect("35=W|262=more");
    }

    @Test
    void boundsTheInstrumentsOfASession() throws IOException {
        for (int i = 0; i < 1000; i++) {
            firm.send("e", "324=s" + i + "|55=$S|263=1");
        }
        assertEquals(
                1000,
                firm.rest().stream().filter(each -> each.contains("|35=f|")).count());

        firm.send("e", "324=more|55=$S|263=1").expect("35=j|58=BOUND_REACHED*");
        firm.send("V", REQUEST + "262=more|264=1").expect("35=Y|281=2");
    }

    @Test
    void servesManyInstrumentsThatAreNew() throws IOException {
        List<String> symbols =
                IntStream.range(0, 101).mapToObj(i -> symbol + "N" + i).toList();
        firm.send("e", "324=s|55=$S|263=0").expect("35=f");
        venue.setUp(market -> symbols.forEach(market::instrument));

        firm.send("V", "262=v|263=0|264=1|267=1|269=0|146=2|55=$SN100|55=$SN0").expect("35=W|55=$SN100");
        firm.expect("35=W|55=$SN0");
        String first = firm.send("x", "320=l|559=4").expect("35=y|893=N|146=100");
        firm.expect("35=y|893=Y|146=" + (Integer.parseInt(field(first, 393)) - 100));
    }
}
