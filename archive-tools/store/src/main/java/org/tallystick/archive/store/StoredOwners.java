package org.tallystick.archive.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;

/** Reads who owns accounts and sessions. It must forget the same sessions as {@link Names#follow}, or a resumed export would write other rows. */
final class StoredOwners {
    /** Without joins: on tables that have no statistics yet, PostgreSQL would run them as nested loops. */
    private static final String QUERY = """
            WITH closed AS (SELECT seq, participant_id, account_id FROM %s),
            ended AS (SELECT participant_id, row_number() OVER (ORDER BY seq DESC) AS age FROM closed WHERE account_id IS NULL),
            lives AS (
                SELECT session_id, max(participant_id) AS participant_id, max(removed) AS removed FROM (
                    SELECT session_id, participant_id, 0 AS removed FROM sessions
                    UNION ALL SELECT session_id, NULL, seq FROM session_events WHERE kind = 'REMOVED') s
                GROUP BY session_id),
            owned AS (
                SELECT *, max(age) OVER (PARTITION BY participant_id) AS owner_age FROM (
                    SELECT *, 0 AS age FROM lives UNION ALL SELECT NULL, participant_id, 0, age FROM ended) s),
            known AS (
                SELECT session_id, participant_id,
                    CASE removed WHEN 0 THEN 0 ELSE row_number() OVER (ORDER BY removed DESC) END AS age
                FROM owned WHERE session_id IS NOT NULL AND participant_id IS NOT NULL AND owner_age <= %s)
            SELECT 1, account_id, participant_id, NULL, 0 AS age FROM (
                SELECT account_id, participant_id FROM accounts EXCEPT SELECT account_id, participant_id FROM closed) a
            UNION ALL SELECT 2, session_id, participant_id, NULL, age FROM known WHERE age <= %s
            UNION ALL SELECT 3, 0, participant_id, NULL, age FROM ended WHERE age <= %2$s
            UNION ALL SELECT 4, 0, 0, cluster_id, 0 FROM controls WHERE kind = 'GENESIS'
            ORDER BY age DESC
            """;

    private StoredOwners() {}

    static void read(Connection connection, boolean hasClosures, Names names) throws SQLException {
        String query = QUERY.formatted(
                hasClosures ? "closures" : "accounts WHERE false", Names.MOST_ENDED, Names.MOST_REMOVED_SESSIONS);
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                switch (row.getInt(1)) {
                    case 1 -> names.own(FieldKind.ACCOUNT, row.getInt(2), row.getInt(3));
                    case 2 -> {
                        names.own(FieldKind.SESSION, row.getInt(2), row.getInt(3));
                        if (row.getLong("age") > 0) {
                            names.onSessionRemoved(row.getInt(2));
                        }
                    }
                    case 3 -> names.end(FieldKind.PARTICIPANT, row.getInt(3));
                    default -> names.clusterId(HexFormat.fromHexDigitsToLong(row.getString(4)));
                }
            }
        }
    }
}
