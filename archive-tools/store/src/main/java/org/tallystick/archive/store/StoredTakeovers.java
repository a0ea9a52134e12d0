package org.tallystick.archive.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.client.access.Takeovers;

/** The takeovers that the exports into a store have seen, so that an old site cannot feed or replace it. Its table exists only after one. */
public final class StoredTakeovers {
    static final String TABLE = "export_takeovers";

    private final Takeovers seen = new Takeovers();
    private final RowStore store;
    private Map<Long, Long> saved;

    /** Reads them from an open store. */
    public StoredTakeovers(RowStore store) {
        this.store = store;
        store.working(this::load);
        saved = seen.all();
    }

    private void load() throws SQLException {
        if (store.existing(List.of(TABLE)) != null) {
            try (Statement statement = store.connection().createStatement();
                    ResultSet row = statement.executeQuery("SELECT cluster_id, takeover_id FROM " + TABLE)) {
                while (row.next()) {
                    seen.add(HexFormat.fromHexDigitsToLong(row.getString(1)), row.getLong(2));
                }
            }
        }
    }

    public Takeovers seen() {
        return seen;
    }

    /** Writes those that are new, between two batches. */
    public void save() {
        Map<Long, Long> all = seen.all();
        if (!all.equals(saved)) {
            store.working(() -> {
                store.begin();
                store.run("CREATE TABLE IF NOT EXISTS " + TABLE
                        + " (cluster_id TEXT NOT NULL, takeover_id BIGINT NOT NULL)");
                for (Map.Entry<Long, Long> each : all.entrySet()) {
                    store.run("INSERT INTO " + TABLE + " VALUES ('" + ExportCheckpoint.hex(each.getKey()) + "', "
                            + each.getValue() + ")");
                }
                store.commit();
            });
            saved = all;
        }
    }
}
