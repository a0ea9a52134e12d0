package org.tallystick.archive.store;

import java.io.EOFException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;

/** Tells the failures of PostgreSQL that pass by themselves from those that need an operator. */
public final class PostgresFailures {
    /** The state of a connection that the server, or our settings, will reject again. */
    static final String REJECTED = "08004";

    static final String READ_ONLY = "25006";

    /**
     * Class 08 is a lost connection, 57P a server that stops, starts or has ended the session, and 53 one without disk
     * space, memory or free connections.
     */
    private static final String OUTAGE = "08(?!004)...|57P0.|53[1-3]00|" + READ_ONLY;

    /** PgBouncer gives all its errors the state 08P01. These last. */
    private static final String POOLER_REJECTION =
            "(?is).*(authentication|no such|not allowed|unsupported|ssl required).*";

    private PostgresFailures() {}

    /** Whether the server cannot be reached or written now, as during a restart or a failover. */
    public static boolean isOutage(Throwable failure) {
        return stateOf(failure).matches(OUTAGE);
    }

    /** The state of a failed login. The driver reports a wrong certificate like a lost connection. */
    static String stateOfLogin(SQLException failure) {
        String state = stateOf(failure);
        boolean isRejected = "08006".equals(state) && !isOfNetwork(failure)
                || "08P01".equals(state) && failure.getMessage().matches(POOLER_REJECTION);
        return isRejected ? REJECTED : state;
    }

    /** Whether the server did not answer. */
    static boolean isOfNetwork(Throwable failure) {
        return causes(failure)
                .anyMatch(cause -> cause instanceof SocketException
                        || cause instanceof InterruptedIOException
                        || cause instanceof EOFException
                        || cause instanceof UnknownHostException);
    }

    static String stateOf(Throwable failure) {
        return causes(failure)
                .map(cause -> cause instanceof SQLException sql ? sql.getSQLState() : null)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("");
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
