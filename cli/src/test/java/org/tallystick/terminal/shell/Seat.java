package org.tallystick.terminal.shell;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.jline.reader.Candidate;
import org.jline.reader.Parser;
import org.jline.reader.impl.DefaultParser;
import org.tallystick.node.Durability;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.terminal.Tally;
import org.tallystick.testing.Polling;

/** A node in a process of its own, and a shell at it. */
final class Seat implements AutoCloseable {
    final LocalCluster cluster;
    final TradingShell shell;

    private final Path dir;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    Seat(Path dir) {
        this(dir, LocalClusterConfig.builder(dir));
    }

    Seat(Path dir, LocalClusterConfig.Builder config) {
        this(LocalCluster.start(config.nodes(1).durability(Durability.MEMORY).build()), dir);
    }

    /** At a cluster that runs; the folder is its own, or that of all shards. */
    Seat(LocalCluster cluster, Path dir) {
        this.cluster = cluster;
        this.dir = dir;
        shell = new TradingShell(
                Tally.COMMANDS,
                Map.of("--cluster", dir.toString(), "--timeout", "60"),
                false,
                null,
                new PrintWriter(out),
                new PrintWriter(err));
    }

    Typed type(String... lines) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return new Typed(shell.runScript(String.join("\n", lines)), out.toString(), err.toString());
    }

    /** In another terminal. */
    Typed alone(String line) {
        return Typed.alone(line + " --timeout 60 --cluster " + dir);
    }

    /** Begins a view in the shell, and waits until it has said so much. */
    CompletableFuture<Typed> begin(String line, String said) {
        type("");
        CompletableFuture<Typed> view =
                CompletableFuture.supplyAsync(() -> type(line), task -> new Thread(task).start());
        awaitSaid(said);
        return view;
    }

    void assertCompletes(String line, String wanted) {
        List<Candidate> found = new ArrayList<>();
        new ShellCompleter(shell)
                .complete(null, new DefaultParser().parse(line, line.length(), Parser.ParseContext.COMPLETE), found);
        assertTrue(found.stream().map(Candidate::value).anyMatch(wanted::equals), () -> line + ": " + found);
    }

    void awaitSaid(String said) {
        Polling.await(() -> (out.toString() + err).contains(said));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(shell, cluster);
    }
}
