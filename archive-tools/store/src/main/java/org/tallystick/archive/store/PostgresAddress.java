package org.tallystick.archive.store;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.archive.table.ExportException;

/** A PostgreSQL database and a schema in it. Only the properties have the password; {@code shown} is for people. */
record PostgresAddress(String jdbcUrl, Properties properties, String schema, String shown) {
    private static final String DEFAULT_SCHEMA = "tallystick";
    private static final String EXPECTED = "expected postgres://USER@HOST:PORT/DATABASE?schema=NAME";

    /** Not {@code java.net.URI}: it knows no host with an underscore, which is the usual name of a container. */
    private static final String PLACE =
            "(?<host>(?:\\[[\\w:.%]+]|[\\w.-]+)(?::\\d{0,5})?)/(?<database>[^/?]+)(?:\\?(?![^=]*@)(?<query>.*))?";

    private static final Pattern ADDRESS =
            Pattern.compile("postgres(?:ql)?://(?:(?<user>[^/?]*)@)?" + PLACE, Pattern.DOTALL);

    /** The second try, for a password with a slash or a question mark that is not percent-encoded. */
    private static final Pattern WITH_ANY_PASSWORD =
            Pattern.compile("postgres(?:ql)?://(?<user>[^:/?]*:.*)@" + PLACE, Pattern.DOTALL);

    /** Reads an address; other parameters are the driver's, and a missing password is that of PGPASSWORD. */
    static PostgresAddress parse(String text) {
        Matcher address = ADDRESS.matcher(text);
        if (!address.matches() && !address.usePattern(WITH_ANY_PASSWORD).matches()) {
            // The text may hold a password, so it is not repeated.
            throw new ExportException(
                    "the address of the PostgreSQL database names no host or no database: " + EXPECTED);
        }
        Properties properties = new Properties();
        user(properties, address.group("user"));
        String schema = DEFAULT_SCHEMA;
        List<String> others = new ArrayList<>();
        String query = address.group("query");
        for (String parameter : query == null ? new String[0] : query.split("&")) {
            String[] parts = parameter.split("=", 2);
            String value = parts.length < 2 ? "" : decode(parts[1]);
            switch (parts[0]) {
                case "schema", "currentSchema" -> schema = value;
                case "user", "password" -> properties.setProperty(parts[0], value);
                default -> others.add(parameter);
            }
        }
        String password = System.getenv("PGPASSWORD");
        if (!properties.containsKey("password") && password != null) {
            properties.setProperty("password", password);
        }
        String place = address.group("host").replaceFirst(":$", "") + "/"
                + URLEncoder.encode(decode(address.group("database")), StandardCharsets.UTF_8)
                        .replace("+", "%20");
        String user = properties.getProperty("user");
        return new PostgresAddress(
                "jdbc:postgresql://" + place + (others.isEmpty() ? "" : "?" + String.join("&", others)),
                properties,
                schema,
                "postgres://" + (user == null ? "" : user + "@") + place + "?schema=" + schema);
    }

    /** Another schema of the same database. */
    PostgresAddress withSchema(String other) {
        return new PostgresAddress(
                jdbcUrl, properties, other, shown.substring(0, shown.length() - schema.length()) + other);
    }

    private static void user(Properties properties, String info) {
        if (info != null) {
            int colon = info.indexOf(':');
            properties.setProperty("user", decode(colon < 0 ? info : info.substring(0, colon)));
            if (colon >= 0) {
                properties.setProperty("password", decode(info.substring(colon + 1)));
            }
        }
    }

    /** A plus sign stands for itself, and so does a percent sign without two hexadecimal digits. */
    private static String decode(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
