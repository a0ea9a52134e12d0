package org.tallystick.terminal.log;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.archive.internal.FolderEvents;
import org.tallystick.archive.internal.JoinedSource;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.node.storage.StorageException;
import org.tallystick.terminal.console.SharedOptions;
import org.tallystick.venue.VenueBackup;
import org.tallystick.venue.VenueFolder;
import picocli.CommandLine.Option;

/**
 * Where a command finds the events that the nodes have purged. A wrong backup ends the command only if the user has named it: a
 * default may not exist yet, and must not keep a venue from trading.
 */
public final class PurgedEventsOption extends SharedOptions {
    private static final String SHARD = "{shard}";

    @Option(
            names = "--backup",
            paramLabel = "DIR",
            description =
                    "A backup, or a node's folder, with the events that the nodes have purged; default: that of the venue,"
                            + " else TALLY_BACKUP. With shards, DIR has a folder shard-N for each, or {shard} stands for N.")
    private Path named;

    public boolean isGiven() {
        return named != null;
    }

    /** The backup's directory, or null. The cluster's directory may be null, and the shard negative for none. */
    public Path folder(Path cluster, int shard) {
        int number = Math.max(0, shard);
        Path home = cluster == null ? VenueFolder.nearby() : cluster;
        Path ofVenue = isGiven() || home == null ? null : VenueBackup.of(home, number);
        String text = isGiven() ? named.toString() : System.getenv().getOrDefault("TALLY_BACKUP", "");
        if (ofVenue != null || text.isEmpty()) {
            return ofVenue;
        }
        Path folder = Path.of(text.replace(SHARD, Integer.toString(number)));
        Path own = folder.resolve("shard-" + number);
        return Files.isDirectory(own) ? own : folder;
    }

    /** Its events, or null. Nothing is opened yet. */
    public EventRecord events(Path cluster, int shard) {
        Path folder = folder(cluster, shard);
        return folder == null ? null : new FolderEvents(folder);
    }

    /** The same for an exchange, after {@link #verify}. */
    public EventRecord verified(Path cluster, ExchangeEndpoint exchange, Consumer<String> warn) {
        verify(exchange, warn);
        return events(cluster, exchange.shard());
    }

    /** Rejects a named backup that is none, or not of this exchange's history, and warns of a gap. */
    public void verify(ExchangeEndpoint exchange, Consumer<String> warn) {
        if (isGiven()) {
            EventStreamConfig config = exchange.eventStreamConfig();
            check(!config.isThroughGateway(), "--backup needs the event stream, which a binary gateway does not serve");
            verify(
                    config.archives().stream()
                            .map(channel -> ArchiveAddress.ofChannel(channel, config.key()))
                            .toList(),
                    exchange.shard(),
                    warn);
        }
    }

    void verify(List<ArchiveAddress> archives, int shard, Consumer<String> warn) {
        if (!isGiven()) {
            return;
        }
        NodeSource backup = new FolderEvents(folder(null, shard)).open();
        for (ArchiveAddress address : archives) {
            try (NodeSource node = NodeArchive.connect(address)) {
                if (node.events() != null) {
                    Optional.ofNullable(JoinedSource.compare(backup, node)).ifPresent(warn);
                    return;
                }
            } catch (NodeLostException e) {
                // If no node responds now, the backup is still compared before any of its events is used.
            }
        }
    }

    /** A node with its purged events. It is closed if that fails. */
    NodeSource join(NodeSource node, Path cluster, int shard, Consumer<String> warn) {
        Path folder = folder(cluster, shard);
        if (folder == null
                || node.events() == null
                || !isGiven() && node.events().startPosition() == 0) {
            return node;
        }
        try {
            NodeSource backup = new FolderEvents(folder).open();
            String gap = JoinedSource.compare(backup, node);
            if (gap == null) {
                return new JoinedSource(backup, node);
            }
            warn.accept(gap);
        } catch (StorageException e) {
            if (isGiven()) {
                node.close();
                throw e;
            }
            warn.accept(e.getMessage());
        }
        return node;
    }
}
