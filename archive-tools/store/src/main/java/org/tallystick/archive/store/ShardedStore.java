package org.tallystick.archive.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.tallystick.archive.table.ExportOptions;

/**
 * A store of several shards. Each has a schema with its own tables and checkpoint, and is a {@link RowStore} that one
 * thread may feed. The store's own schema has views of the same names that merge them. Close it after the stores of its
 * shards.
 */
public final class ShardedStore implements AutoCloseable {
    private final RowStore whole;
    private final List<RowStore> opened = new ArrayList<>();

    /** The store at {@code duckdb:FILE} or {@code postgres://...}, not yet open. */
    public ShardedStore(String address) {
        whole = RowStore.at(address);
        whole.hasShards = true;
    }

    /** Opens it for an export of some shards, creating what is missing. Shards that it has from before stay in the views. */
    public SortedMap<Integer, RowStore> open(
            Collection<Integer> shards, ExportOptions options, Consumer<String> notices) {
        SortedMap<Integer, RowStore> stores = new TreeMap<>();
        whole.tell(notices).working(() -> {
            whole.prepare(options);
            SortedSet<Integer> all = new TreeSet<>(whole.shards());
            // The views need the same columns in all shards.
            for (int other : all) {
                if (!shards.contains(other) && whole.hasOlderTables(whole.schemaOf(other))) {
                    try (RowStore older = whole.shard(other)) {
                        older.tell(notices).open(options);
                    }
                }
            }
            for (int number : shards) {
                RowStore shard = whole.shard(number).tell(notices);
                opened.add(shard);
                shard.openEarly(options);
                stores.put(number, shard);
                if (all.add(number)) {
                    whole.begin();
                    whole.run("INSERT INTO " + StoreTables.SHARDS + " VALUES (" + number + ")");
                    whole.commit();
                }
            }
            whole.unite(List.copyOf(all));
        });
        return stores;
    }

    /** Opens it for reading, and returns its shards, whose stores are not open yet. */
    public SortedMap<Integer, RowStore> openForReading() {
        SortedMap<Integer, RowStore> stores = new TreeMap<>();
        whole.working(() -> {
            whole.connectForReading();
            whole.shards().forEach(number -> stores.put(number, whole.shard(number)));
        });
        return stores;
    }

    @Override
    public void close() {
        try (whole) {
            CloseHelper.closeAll(opened);
        }
    }
}
