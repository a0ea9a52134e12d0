package org.tallystick.archive.store;

import java.io.IOException;
import java.sql.SQLException;
import org.tallystick.archive.table.ExportException;

/** Renames a store, with all its shards, so that a new one can take its address. */
public final class OldStores {
    private OldStores() {}

    /** Appends a suffix to the name of its file, or of its schemas, and returns the new name. Nothing is overwritten. */
    public static String setAside(String address, boolean hasShards, String suffix) {
        try (RowStore store = RowStore.at(address)) {
            store.hasShards = hasShards;
            return store.rename(suffix);
        } catch (SQLException | IOException e) {
            throw new ExportException("cannot rename the store: " + e, e);
        }
    }
}
