package org.tallystick.archive.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.archive.scenario.OrderTypesDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.OrderField;

/** Orders with terms, pairs and brackets in dumps. */
final class OrderTypeRowsTest {
    private final Scenario day = new OrderTypesDay(ClockMode.LOG).node;

    @Test
    void shouldFindABracketByEachOfItsOrders() {
        List<String> bracket = commands(new DumpFilter().clOrdText("entry"));
        assertEquals(1, bracket.size());
        assertEquals(bracket, commands(new DumpFilter().clOrdId(5)));
        assertEquals(bracket, commands(new DumpFilter().clOrdText("loss")));
    }

    @Test
    void shouldFindAPairByWhatWasWrongWithItsSecondOrder() {
        List<String> pair = commands(new DumpFilter().rejectReason("LINK_ACROSS_INSTRUMENTS"));
        assertEquals(1, pair.size());
        assertEquals(
                pair, commands(new DumpFilter().symbol("XYZ").topic("orders")).subList(0, 1));
    }

    @Test
    void shouldGiveTermsOnlyToEventsThatHaveThem() {
        List<String> rows = DumpedDay.events(day, DumpFormat.JSONL, new DumpFilter().type("OrderAccepted"));
        assertFalse(rows.get(0).contains("terms"), rows.get(0));
        assertTrue(rows.get(1).contains("\"terms\":{\"stopPx\":null,\"displayQty\":\"10\""), rows.get(1));
    }

    @Test
    void shouldGiveEveryRowAllColumns() {
        for (List<String> rows : List.of(
                DumpedDay.events(day, DumpFormat.CSV, new DumpFilter()),
                DumpedDay.commands(day, DumpFormat.CSV, new DumpFilter()))) {
            rows.forEach(row -> assertEquals(rows.get(0).split(",").length, row.split(",", -1).length, row));
        }
    }

    @Test
    void shouldShowATaggedTermOnlyWithTheOrderThatHasIt() {
        Scenario node = new Scenario(ClockMode.LOG).open(genesis -> genesis.rulesVersion = 3);
        node.client(Scenario.OPERATOR, "main")
                .order(1)
                .account(1)
                .buy(5)
                .limit(900)
                .or()
                .stop(950)
                .term(OrderField.ALGO_ID, 7)
                .send();
        DumpFilter pair = new DumpFilter().type("NewOrderPair");

        String json = DumpedDay.commands(node, DumpFormat.JSONL, pair).get(0);
        List<String> csv = DumpedDay.commands(node, DumpFormat.CSV, pair);

        assertEquals(json.indexOf("algoId"), json.lastIndexOf("algoId"), json);
        assertTrue(json.matches(".*\"second\":\\{[^}]*,\"algoId\":7}.*"), json);
        List<String> heading = List.of(csv.get(0).split(","));
        String[] row = csv.get(1).split(",", -1);
        assertEquals(
                List.of("", "7"), List.of(row[heading.indexOf("algo_id")], row[heading.indexOf("second_algo_id")]));
    }

    private List<String> commands(DumpFilter filter) {
        return DumpedDay.commands(day, DumpFormat.TEXT, filter);
    }
}
