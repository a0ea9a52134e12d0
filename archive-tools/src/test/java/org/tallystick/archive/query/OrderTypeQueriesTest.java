package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.replay.BookCsv;
import org.tallystick.archive.scenario.OrderTypesDay;
import org.tallystick.archive.scenario.ProtectedDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.testing.Golden;

/** Orders with terms in the answers to questions. */
final class OrderTypeQueriesTest {
    private final Scenario day = new OrderTypesDay(ClockMode.LOG).node;
    private final StringWriter text = new StringWriter();
    private final PrintWriter out = new PrintWriter(text);

    @Test
    void shouldTellLivesByAnyTextIdThatTheyHad() throws IOException {
        for (String name : List.of("stop", "peg", "profit", "refused")) {
            new OrderSearch(day, JobProgress.NONE).byClOrdText(name, "BOB/b").print(out);
        }
        Golden.check("orders/by-text.txt", text.toString());
    }

    @Test
    void shouldTellTheLifeOfADarkOrder() throws IOException {
        new OrderSearch(day, JobProgress.NONE).byClOrdText("dark", "ALICE/a").print(out);
        Golden.check("orders/dark.txt", text.toString());
    }

    @Test
    void shouldTellOfAVolatilityAuctionAndABust() throws IOException {
        new OrderSearch(new ProtectedDay(ClockMode.LOG).node, JobProgress.NONE)
                .byClOrdId(70, "BOB/b")
                .print(out);

        Golden.check("orders/busted.txt", text.toString());
    }

    @Test
    void shouldShowOnlyDisplayedQuantityAsDepth(@TempDir Path folder) throws IOException {
        try (StateAt state = StateAt.reach(Past.withoutIndex(day), Place.END, JobProgress.NONE)) {
            BookText.print(
                    BookAt.of(Place.END, state, new BookAt.Wish(List.of("ABC"), 0, true, "BOB", null, null)), out);
            BookCsv.write(state.engine(), List.of(), folder.resolve("book.csv"));
        }
        Golden.check("orders/book-with-terms.txt", text + Files.readString(folder.resolve("book.csv")));
    }

    @Test
    void shouldShowBracketsAndRestatementsInASession() {
        new SessionHistory(Past.withoutIndex(day), "b1", JobProgress.NONE)
                .print(new SessionHistory.Range(null, Place.END), false, out, JobProgress.NONE);
        for (String part : List.of(" THEN ABC S 10 @ 10.20 LIMIT", "why=ENTRY_FILLED", "was_text=\"stop\"")) {
            assertTrue(text.toString().contains(part), part);
        }
    }
}
