package org.tallystick.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;
import org.tallystick.flow.run.EngineRunner;
import org.tallystick.flow.run.FlowRun;
import org.tallystick.flow.run.RunSummary;
import org.tallystick.flow.run.SessionRunner;

/** A generated flow: what the engine alone makes of it, and what a cluster does. */
final class TestFlow {
    private static final FlowRun.Listener SILENT = (stage, done, total) -> {};

    private final Path folder;
    private final Path flow;
    private final Path instruments;

    private TestFlow(Path folder) {
        this.folder = folder;
        this.flow = folder.resolve("flow.csv");
        this.instruments = folder.resolve("flow.instruments.csv");
    }

    /** Writes a flow. */
    static TestFlow generate(Path folder, FlowProfile profile, long rows, long seed) throws IOException {
        TestFlow made = new TestFlow(folder);
        new FlowGenerator(profile, rows, seed).write(made.flow);
        return made;
    }

    /** Copies a golden case of clearing into a new folder. */
    static TestFlow cleared(Path folder, String name) throws IOException {
        Path golden = Path.of("../../research/src/test/resources/golden/clearing");
        TestFlow made = new TestFlow(Files.createDirectories(folder));
        Files.copy(golden.resolve(name + ".flow.csv"), made.flow);
        Files.copy(golden.resolve("instruments.csv"), made.instruments);
        return made;
    }

    void assertMoneyAsByTheEngine(TestCluster cluster) throws IOException {
        assertSame(cluster, "balances.csv", "positions.csv", "refusals.csv");
    }

    /** The flow with another folder for what comes of it. */
    FlowRun to(String name) {
        return new FlowRun(flow, instruments, folder.resolve(name), 0);
    }

    RunSummary runEngine() throws IOException {
        return new EngineRunner(to("engine"), SILENT).run();
    }

    RunSummary run(TestCluster cluster) throws IOException {
        return new SessionRunner(to(name(cluster)), cluster::access, 0, SILENT).run();
    }

    /** Holds what a cluster made of it against the engine alone. */
    void assertAsByTheEngine(RunSummary engine, RunSummary found, TestCluster cluster) throws IOException {
        assertEquals(engine.marketHash(), found.marketHash());
        assertEquals(engine.rows(), found.rows());
        assertEquals(engine.accepted(), found.accepted());
        assertSame(cluster, "trades.csv", "book.csv");
    }

    private void assertSame(TestCluster cluster, String... files) throws IOException {
        for (String file : files) {
            assertEquals(
                    -1,
                    Files.mismatch(
                            folder.resolve("engine").resolve(file),
                            folder.resolve(name(cluster)).resolve(file)),
                    file);
        }
    }

    private static String name(TestCluster cluster) {
        return "run-" + cluster.size();
    }
}
