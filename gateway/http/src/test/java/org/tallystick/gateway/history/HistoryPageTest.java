package org.tallystick.gateway.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.archive.store.RowRange;

/** A page searches a bounded number of events, and the next one continues exactly there. */
final class HistoryPageTest {
    @ParameterizedTest
    @CsvSource({
        "false, 25, 15 25 16",
        "false, 15, 5 15 6",
        "false, 5, 0 5 none",
        "true, 25, 0 10 10",
        "true, 10, 0 10 none"
    })
    void shouldSearchOnlyTheNearEnd(boolean isForward, long lastSeq, String expected) {
        StringBuilder searched = new StringBuilder();
        ObjectNode answer = new HistoryPage(RowRange.upTo(lastSeq, isForward, 3), false)
                .search(
                        10,
                        "rows",
                        range -> {
                            searched.append(range.afterSeq()).append(' ').append(range.lastSeq());
                            return List.of();
                        },
                        row -> Stream.of());
        assertEquals(expected, searched + " " + answer.path("next").asText("none"));
    }
}
