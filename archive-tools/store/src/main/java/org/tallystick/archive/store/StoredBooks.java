package org.tallystick.archive.store;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * The table with the saved order books of an export. They are cut into parts, so that a database never needs much
 * memory for one value.
 */
record StoredBooks(RowStore store) {
    static final String TABLE = "export_books";
    private static final int PART_LENGTH = 1 << 20;

    void create() throws SQLException {
        if (store.existing(List.of(TABLE)) == null) {
            store.run("CREATE TABLE " + TABLE + " (part INTEGER NOT NULL, state BYTEA)");
        }
    }

    /** Changes rows in place, because DuckDB does not free the space of deleted rows in a small table. */
    void write(ByteBuffer books) throws SQLException {
        long rows = store.number("SELECT coalesce(max(part) + 1, 0) FROM " + TABLE);
        int part = 0;
        for (ByteBuffer rest = books.duplicate(); rest.hasRemaining(); part++) {
            byte[] bytes = new byte[Math.min(PART_LENGTH, rest.remaining())];
            rest.get(bytes);
            String sql = part < rows
                    ? "UPDATE %s SET state = ? WHERE part = ?"
                    : "INSERT INTO %s (state, part) VALUES (?, ?)";
            try (PreparedStatement statement = store.connection().prepareStatement(sql.formatted(TABLE))) {
                statement.setBytes(1, bytes);
                statement.setInt(2, part);
                statement.executeUpdate();
            }
        }
        store.run("UPDATE " + TABLE + " SET state = NULL WHERE part >= " + part);
    }

    byte[] read() throws SQLException {
        ByteArrayOutputStream books = new ByteArrayOutputStream();
        try (Statement statement = store.connection().createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT state FROM " + TABLE + " WHERE state IS NOT NULL ORDER BY part")) {
            while (row.next()) {
                books.writeBytes(row.getBytes(1));
            }
        }
        return books.size() == 0 ? null : books.toByteArray();
    }
}
