package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.embedded.EmbeddedConfig.Threading;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowWriter;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.EmbeddedAccess;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.SessionRunner;
import org.tallystick.node.Durability;

/** Whatever an exchange recorded in a day can be explained. */
@Tag("slow")
class ExplainAnythingTest {
    private static final int TRADES = 25;
    private static final int OTHERS = 40;

    @TempDir
    private Path temp;

    private Path run(int rows) throws IOException {
        FlowGenerator generator = new FlowGenerator(FlowProfile.EQUITY, rows, 9);
        Path flow = temp.resolve("flow.csv");
        Path instruments = temp.resolve("flow.instruments.csv");
        InstrumentsFile.write(instruments, generator.instruments());
        FlowRow row = new FlowRow();
        try (FlowWriter writer = FlowWriter.create(flow, generator.instruments(), generator.columns())) {
            while (generator.next(row)) {
                writer.write(row);
            }
        }
        Path node = temp.resolve("node");
        EmbeddedConfig config = EmbeddedConfig.defaults()
                .folder(node)
                .durability(Durability.MEMORY)
                .threading(Threading.CALLER);
        new SessionRunner(
                        new FlowRun(flow, instruments, temp.resolve("run"), 0),
                        () -> new EmbeddedAccess(config),
                        0,
                        (stage, done, total) -> {})
                .run();
        return node;
    }

    @Test
    void shouldExplainADayAndTellTheBestPriceOfEveryTrade() throws IOException {
        try (NodeFolder node = NodeFolder.open(run(2_000))) {
            CheckpointIndex index = CheckpointIndex.open(
                    node, temp.resolve("index"), node.committed(), true, new CheckpointIndex.Spacing(50, 0));
            assertTrue(index.build(JobProgress.NONE));
            Past past = new Past(node, index, index.committed);
            List<FoundEvent> all = new ArrayList<>();
            EventScan.of(node, -1L, event -> all.add(event.copy()), JobProgress.NONE);
            int trades = 0;
            for (int i = 0; i < all.size(); i++) {
                boolean isTrade = all.get(i).message().templateId() == TradeDecoder.TEMPLATE_ID;
                if (isTrade ? trades < TRADES : i % OTHERS == 0) {
                    Explanation explanation =
                            Explanation.of(past, all.get(i).at().seq(), JobProgress.NONE);
                    assertTrue(
                            !explanation.why().isEmpty() && !explanation.rules().isEmpty(), explanation::line);
                    trades += isTrade ? checkTrade(all.get(i), explanation) : 0;
                }
            }
            assertTrue(trades >= 10, trades + " trades");
        }
    }

    /** The first trade of a transaction has the price that was the best before it. */
    private static int checkTrade(FoundEvent event, Explanation explanation) {
        TradeDecoder trade = new TradeDecoder().wrapAndApplyHeader(event.bytes(), 0, new MessageHeaderDecoder());
        if (trade.aggressor() == AggressorSide.NONE || explanation.placeInTransaction() != 2) {
            return 0;
        }
        String line = explanation.line();
        String price = line.substring(line.indexOf(" @ ") + 3, line.indexOf(" buy="));
        String side = trade.aggressor() == AggressorSide.BUY ? "offer " : "bid ";
        String book = explanation.before().get(0);
        assertTrue(
                book.substring(book.indexOf(side)).matches(side + "[\\d,.]+ @ " + Pattern.quote(price) + " in .*"),
                () -> line + ": " + book);
        return 1;
    }
}
