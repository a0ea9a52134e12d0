package org.tallystick.archive.store;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.tallystick.archive.table.ExportException;

/**
 * A PostgreSQL database and a schema in it. The driver reads hosts, ports, services and password files. This record
 * cuts off what the driver does not know: the user and password before the hosts, and the schema.
 *
 * @param parameters under the driver's names, with the user and the password
 */
record PostgresAddress(List<String> hosts, String database, Map<String, String> parameters, String schema) {
    private static final String DEFAULT_SCHEMA = "tallystick";
    private static final String EXPECTED = "expected postgres://USER@HOST:PORT/DATABASE?schema=NAME";

    /** Not {@code java.net.URI}: it knows no list of hosts, and no host with an underscore, as containers have. */
    private static final String HOST = "(?:\\[[\\w:.%]+]|[\\w.-]+)(?::\\d{0,5})?";

    private static final String PLACE =
            "(?<hosts>" + HOST + "(?:," + HOST + ")*)/(?<database>[^/?]+)(?:\\?(?![^=]*@)(?<query>.*))?";

    private static final Pattern ADDRESS =
            Pattern.compile("postgres(?:ql)?://(?:(?<user>[^/?]*)@)?" + PLACE, Pattern.DOTALL);

    /** The second try, for a password with a slash or a question mark that is not percent-encoded. */
    private static final Pattern WITH_ANY_PASSWORD =
            Pattern.compile("postgres(?:ql)?://(?<user>[^:/?]*:.*)@" + PLACE, Pattern.DOTALL);

    /** Reads an address, and rejects a parameter that the driver would ignore. No message repeats a password. */
    static PostgresAddress parse(String text) {
        Matcher address = ADDRESS.matcher(text);
        if (!address.matches() && !address.usePattern(WITH_ANY_PASSWORD).matches()) {
            throw new ExportException(
                    "the address of the PostgreSQL database names no host or no database: " + EXPECTED);
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        if (address.group("user") != null) {
            String[] user = address.group("user").split(":", 2);
            parameters.put("user", decode(user[0]));
            if (user.length > 1) {
                parameters.put("password", decode(user[1]));
            }
        }
        String schema = DEFAULT_SCHEMA;
        boolean followsPassword = false;
        String query = address.group("query");
        for (String parameter : query == null ? new String[0] : query.split("&")) {
            String[] parts = parameter.split("=", 2);
            // In the driver's addresses, a plus sign is a space.
            String value =
                    parts.length < 2 ? "" : decode("options".equals(parts[0]) ? parts[1].replace('+', ' ') : parts[1]);
            if (parts[0].matches("(?i)schema|current_?schema")) {
                schema = value;
            } else if (!parameter.isEmpty()) {
                // A password with an unencoded & continues in the next name.
                String subject = followsPassword ? "a parameter after the password" : "the parameter " + parts[0];
                PostgresSettings.put(parameters, parts[0], value, subject + " of the PostgreSQL address");
            }
            followsPassword |= parts[0].matches("(?i).*password");
        }
        return new PostgresAddress(
                List.of(address.group("hosts").replaceAll(":(?=,|$)", "").split(",")),
                decode(address.group("database")),
                parameters,
                schema);
    }

    /** Another schema of the same database. */
    PostgresAddress withSchema(String other) {
        return new PostgresAddress(hosts, database, parameters, other);
    }

    /**
     * The driver's settings for each host. As in libpq, the address takes precedence over a service's file, and that over
     * the variables.
     */
    List<Properties> servers(Map<String, String> variables) {
        Properties given = new Properties(PostgresSettings.ofVariables(variables));
        given.putAll(parameters);
        given.putIfAbsent(PGProperty.PG_DBNAME.getName(), database);
        String service = PGProperty.SERVICE.getOrDefault(given);
        String query = service == null ? "" : "?service=" + encode(service);
        List<Properties> servers = new ArrayList<>();
        for (String host : hosts) {
            // In its address, the driver would give a host without a port 5432, whatever the service or PGPORT say.
            boolean hasPort = host.matches(".*:\\d+");
            PGProperty.PG_HOST.set(given, host);
            Properties server = Driver.parseURL("jdbc:postgresql://" + (hasPort ? host + "/" : "") + query, given);
            if (server == null) {
                throw new ExportException(this + ": the port is not a number from 1 to 65535"
                        + (service == null
                                ? ""
                                : ", or the service " + service + " is missing in pg_service.conf, or has a setting"
                                        + " that the JDBC driver does not know"));
            }
            servers.add(server);
        }
        return servers;
    }

    /** The address without its password. */
    @Override
    public String toString() {
        String user = parameters.get("user");
        return "postgres://" + (user == null ? "" : user + "@") + String.join(",", hosts) + "/" + encode(database)
                + "?schema=" + schema;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** A plus sign stands for itself, and so does a percent sign without two hexadecimal digits. */
    private static String decode(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
