package org.tallystick.archive.store;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.PGProperty;
import org.postgresql.jdbc.GSSEncMode;
import org.postgresql.jdbc.SslMode;
import org.postgresql.ssl.DefaultJavaSSLFactory;
import org.tallystick.archive.table.ExportException;

/**
 * Translates libpq's parameters and variables for the JDBC driver, which silently ignores all that it does not know.
 * Each is honoured or rejected.
 */
public final class PostgresSettings {
    /** The variables of libpq that apply to an address with a host and a database, but for the driver's own. */
    private static final Pattern VARIABLE = Pattern.compile("PG((SSL|GSS|REQUIRE).*|USER|PASSWORD|PORT|HOSTADDR|SERVICE"
            + "|OPTIONS|APPNAME|CONNECT_TIMEOUT|CHANNELBINDING|KRBSRVNAME|TARGETSESSIONATTRS|LOADBALANCEHOSTS"
            + "|M(IN|AX)PROTOCOLVERSION)");

    /** The variables that name a file of settings, and that the driver reads. */
    private static final Pattern DRIVER_VARIABLE = Pattern.compile("PG(PASSFILE|SERVICEFILE|SYSCONFDIR)");

    /** The names that differ in more than case and underscores. */
    private static final Map<String, PGProperty> RENAMED = Map.of(
            "port", PGProperty.PG_PORT,
            "dbname", PGProperty.PG_DBNAME,
            "appname", PGProperty.APPLICATION_NAME,
            "krbsrvname", PGProperty.KERBEROS_SERVER_NAME,
            "targetsessionattrs", PGProperty.TARGET_SERVER_TYPE);

    /** Settings that the driver lacks, with the values that describe what the connection does anyway. */
    private static final Map<String, String> FIXED = Map.of(
            "sslminprotocolversion", "TLSv1(\\.[12])?",
            "sslmaxprotocolversion", "TLSv1\\.3",
            "sslcompression", "0",
            "sslsni", "1",
            "sslcertmode", "allow",
            "gssdelegation", "0",
            "keepalives", "1",
            "clientencoding", "utf-?8|auto",
            "loadbalancehosts", "disable|false");

    /** Settings that are kept for {@link #secure} and {@link KeepAliveSockets}, with their values. */
    private static final Map<String, String> OWN = Map.of(
            "ssl", "|true|false",
            "requiressl", "[01]",
            "keepalivesidle", "[1-9]\\d{0,3}",
            "keepalivesinterval", "[1-9]\\d{0,3}",
            "keepalivescount", "[1-9]\\d?");

    private static final Map<String, String> SERVER_TYPES = Map.of(
            "any", "any",
            "primary", "primary",
            "master", "primary",
            "read-write", "primary",
            "secondary", "secondary",
            "standby", "secondary",
            "read-only", "secondary");

    private PostgresSettings() {}

    /** The variables that change a connection, for a process that does not inherit them. Anybody may read the result. */
    public static Map<String, String> withoutPasswords(Map<String, String> variables) {
        Map<String, String> settings = new TreeMap<>(variables);
        settings.keySet()
                .removeIf(name -> name.contains("PASSWORD")
                        || !VARIABLE.matcher(name).matches()
                                && !DRIVER_VARIABLE.matcher(name).matches());
        return settings;
    }

    /** The settings of libpq's variables. An empty variable counts as not set. */
    static Properties ofVariables(Map<String, String> variables) {
        Map<String, String> settings = new HashMap<>();
        variables.forEach((name, value) -> {
            if (VARIABLE.matcher(name).matches() && !value.isEmpty()) {
                put(settings, name.substring("PG".length()), value, "the variable " + name);
            }
        });
        Properties properties = new Properties();
        properties.putAll(settings);
        return properties;
    }

    /** Adds a setting of libpq or the driver under the driver's name. The subject names the setting in a rejection. */
    static void put(Map<String, String> settings, String name, String value, String subject) {
        String key = name.replace("_", "").toLowerCase(Locale.ROOT);
        String values = FIXED.getOrDefault(key, OWN.get(key));
        if (values != null) {
            require(value.matches("(?i)" + values), subject + " has a value that the JDBC driver cannot honour");
            if (OWN.containsKey(key)) {
                settings.put(key, value);
            }
            return;
        }
        PGProperty property = Stream.of(PGProperty.values())
                .filter(known -> known.getName().equalsIgnoreCase(key) && known != PGProperty.PG_HOST)
                .findAny()
                .orElse(RENAMED.get(key));
        require(
                property != null,
                subject + " is unknown to the JDBC driver, which would ignore it: correct or remove it");
        if (property == PGProperty.TARGET_SERVER_TYPE) {
            require(SERVER_TYPES.containsKey(value), subject + " must be any, primary or standby");
            settings.put(property.getName(), SERVER_TYPES.get(value));
        } else {
            settings.put(property.getName(), value);
        }
    }

    /**
     * Sets the {@code sslmode} of one server. Beyond loopback the default is TLS. A root certificate is checked as in
     * libpq, which the driver does only for the modes {@code verify-ca} and {@code verify-full}.
     *
     * @param ownFolder the user's {@code .postgresql}
     */
    static void secure(Properties server, Path ownFolder) throws SQLException {
        String root = PGProperty.SSL_ROOT_CERT.getOrDefault(server);
        boolean hasRoot = root != null && !root.isEmpty();
        boolean trustsSystem = "system".equals(root);
        String ssl = PGProperty.SSL.getOrDefault(server);
        boolean demandsTls = "1".equals(server.getProperty("requiressl")) || ssl != null && !ssl.matches("(?i)false");
        SslMode mode = SslMode.of(server);
        if (!PGProperty.SSL_MODE.isPresent(server) && mode == SslMode.PREFER) {
            if (trustsSystem) {
                mode = SslMode.VERIFY_FULL;
            } else if (demandsTls || hasRoot || ssl == null && !isLoopback(PGProperty.PG_HOST.getOrDefault(server))) {
                mode = SslMode.REQUIRE;
            }
        }
        if (mode == SslMode.REQUIRE && (hasRoot || Files.exists(ownFolder.resolve("root.crt")))) {
            mode = SslMode.VERIFY_CA;
        }
        require(
                mode.requireEncryption() || !demandsTls,
                "sslmode=" + mode.value + " allows plain text, but ssl or requiressl forbids it: remove one");
        require(
                mode.verifyCertificate() || mode == SslMode.DISABLE || !hasRoot,
                "with sslmode=" + mode.value + ", the JDBC driver would ignore sslrootcert: set sslmode=verify-full");
        require(
                !mode.verifyCertificate() || !Files.exists(ownFolder.resolve("root.crl")),
                "the JDBC driver would ignore the revoked certificates in " + ownFolder.resolve("root.crl"));
        if (trustsSystem) {
            require(
                    mode == SslMode.VERIFY_FULL && !PGProperty.SSL_CERT.isPresent(server),
                    "sslrootcert=system needs sslmode=verify-full, and the JDBC driver cannot combine it with sslcert");
            PGProperty.SSL_FACTORY.set(server, DefaultJavaSSLFactory.class.getName());
        }
        PGProperty.SSL_MODE.set(server, mode.value);
        // While it connects, the driver would report a wrong value like a server that is down.
        PGProperty.GSS_ENC_MODE.set(server, GSSEncMode.of(server).value);
    }

    private static boolean isLoopback(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host)).allMatch(InetAddress::isLoopbackAddress);
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new ExportException(problem);
        }
    }
}
