import java.nio.file.Path;
import java.util.List;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.BackupWriter;
import org.tallystick.archive.export.StoreExport;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.store.ShardedStore;
import org.tallystick.archive.table.ExportOptions;

/**
 * Continues a backup or a store with the classes of a release. The arguments are a folder with the nodes of the shards 0 and 7,
 * and then "backup FOLDER" or "store ADDRESS".
 */
public final class RecordKeeper {
    public static void main(String[] arguments) throws Exception {
        Path nodes = Path.of(arguments[0]);
        if ("backup".equals(arguments[1])) {
            try (BackupWriter writer = BackupWriter.open(Path.of(arguments[2]))) {
                writer.add(NodeFolder.open(nodes.resolve("0")), JobProgress.NONE);
            }
            Backup.open(Path.of(arguments[2])).verify(JobProgress.NONE);
            return;
        }
        try (ShardedStore whole = new ShardedStore(arguments[2])) {
            whole.open(List.of(0, 7), ExportOptions.ALL, notice -> {})
                    .forEach((shard, store) -> new StoreExport(store, ExportOptions.ALL, JobProgress.NONE)
                            .recorded(NodeFolder.open(nodes.resolve(shard.toString())), Long.MAX_VALUE, () -> false));
        }
    }
}
