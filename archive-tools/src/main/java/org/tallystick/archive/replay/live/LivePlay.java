package org.tallystick.archive.replay.live;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.replay.ReplayPlan;
import org.tallystick.archive.source.DeletedOnExit;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.node.storage.StorageException;

/**
 * Plays the commands of a log, up to the plan's end, into a new exchange of one node in this process, and compares trades and
 * market. The exchange keeps its data in a new or empty folder; null for a temporary one. Not played: connections,
 * cancel-on-disconnect, firings of the timer, and messages that the original did not apply.
 */
public record LivePlay(NodeSource node, ReplayPlan plan, Speed speed, Path into, JobProgress progress) {
    private static final int ENTRIES_BETWEEN = 256;

    /** Plays and compares; a {@link StorageException} if the log begins later or the exchange fails. */
    public PlayResult run() throws IOException {
        if (into != null) {
            checkEmpty(into);
            return run(into);
        }
        Path folder = Files.createTempDirectory("tallystick-play-");
        DeletedOnExit onExit = new DeletedOnExit(folder.toFile());
        try {
            return run(folder);
        } finally {
            onExit.close();
            IoUtil.delete(folder.toFile(), true);
        }
    }

    private static void checkEmpty(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> content = Files.list(folder)) {
                if (content.findAny().isPresent()) {
                    throw new StorageException(folder + " is not empty: expected a folder for a new exchange");
                }
            }
        }
    }

    private PlayResult run(Path folder) {
        long committed = node.committed();
        long limit = plan.end(node, committed);
        CommandPlayer player = new CommandPlayer(speed, folder);
        try (player;
                LogReplay replay =
                        LogReplay.fromBeginning(node, limit, FrameHandler.NONE).tellingEvents(player::onEvent)) {
            while (replay.next()) {
                replay.tellHeldEvents();
                player.play(replay.entry(), replay.engine());
                if (replay.entries() % ENTRIES_BETWEEN == 0) {
                    progress.onProgress("playing", "bytes", replay.logPosition(), Math.min(limit, committed));
                }
            }
            player.exchange.drain();
            long wallNs = player.clock.playedNs();
            player.close();
            return result(player, replay, limit, wallNs, folder);
        }
    }

    private PlayResult result(CommandPlayer player, LogReplay replay, long limit, long wallNs, Path folder) {
        PlayResult.Market original = player.trades.market(replay.engine().marketHash());
        try (NodeFolder played = NodeFolder.open(folder)) {
            PlayResult.Market market = market(played);
            boolean isSame = original.tradeHash() == market.tradeHash() && original.trades() == market.trades();
            return new PlayResult(
                    node.name(),
                    into == null ? null : into.toString(),
                    replay.engine().venue().genesis().clockMode() == ClockMode.FLOW,
                    replay.logPosition(),
                    player.exchange.sessionCount,
                    player.exchange.connections.size() + player.exchange.closedConnections,
                    player.commands,
                    player.notPlayed(),
                    wallNs,
                    player.clock.originalNs(),
                    player.clock.greatestDelayNs,
                    original,
                    market,
                    isSame ? null : TradeComparison.firstDifference(node, limit, played));
        }
    }

    private static PlayResult.Market market(NodeFolder played) {
        TradeHash trades = new TradeHash();
        try (LogReplay replay = LogReplay.fromBeginning(played, played.committed(), FrameHandler.NONE)
                .tellingEvents(trades::onEvent)) {
            while (replay.next()) {
                // To the end.
            }
            return trades.market(replay.engine().marketHash());
        }
    }
}
