package org.tallystick.venue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.base.Failures;

/** The only reader of {@code secrets.env}, for {@code venue up} and for the units. No message repeats a value. */
public final class SecretsFile {
    /** Names the file to the launcher. */
    public static final String VARIABLE = "TALLY_SECRETS";

    private static final int WRONG_USAGE = 2;
    private static final Pattern NAME = Pattern.compile("(?:export\\s+)?([A-Za-z_]\\w*)");

    /** Lines in which a shell or systemd would see an escape, a variable or quoting. */
    private static final Pattern AMBIGUOUS = Pattern.compile("[^=]*=\\s*+(?!'[^']*'\\s*(#.*)?$)"
            + "(.*(\\\\|\\$[{(]).*|\"?\\$[A-Z_]+\"?|[^\"].*\\s#.*|(?!\"[^\"]*\"\\s*(#.*)?$)[\"'\u201C\u2018].*)");

    public final Map<String, String> variables = new LinkedHashMap<>();
    final List<String> warnings = new ArrayList<>();

    /** A file that does not exist is empty. */
    public SecretsFile(Path path) throws IOException {
        ConfFile conf = Files.notExists(path) ? new ConfFile(path, "") : ConfFile.read(path);
        List<String> lines = conf.text().lines().toList();
        conf.values().forEach((key, value) -> {
            String place = path + ", line " + conf.line(key);
            Matcher name = NAME.matcher(key);
            if (!name.matches()) {
                warnings.add(place + " is ignored: expected NAME=VALUE, or a comment that begins with #");
            } else if (!key.equals(name.group(1)) && conf.line(name.group(1)) > 0) {
                warnings.add(place + " is ignored: line " + conf.line(name.group(1)) + " sets the same variable");
            } else {
                variables.put(name.group(1), value);
                if (AMBIGUOUS.matcher(lines.get(conf.line(key) - 1)).matches()) {
                    warnings.add(place + ": nothing is escaped or expanded here, and a space and # begin a comment."
                            + " Put the exact value in single quotes");
                }
            }
        });
    }

    /** For the launcher: writes each NAME=VALUE of a file and a zero byte, and another zero byte at the end. */
    public static void main(String[] arguments) {
        try {
            StringBuilder text = new StringBuilder();
            new SecretsFile(Path.of(arguments[0]))
                    .variables.forEach((name, value) ->
                            text.append(name).append('=').append(value).append('\0'));
            System.out.writeBytes(text.append('\0').toString().getBytes(StandardCharsets.UTF_8));
            System.out.flush();
        } catch (IOException | IllegalArgumentException e) {
            System.err.println("tally: " + Failures.messageOf(e));
            System.exit(WRONG_USAGE);
        }
    }
}
