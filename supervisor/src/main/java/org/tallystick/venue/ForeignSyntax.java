package org.tallystick.venue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.base.PathSyntax;

/**
 * Recognizes the syntax of shells, YAML, TOML and INI in values that would otherwise pass for a name. Each method returns the
 * problem with its remedy, or null.
 */
public final class ForeignSyntax {
    static final String SWITCHES = "(?i)on|off|yes|no|true|false|none|null|nil|never|unset|n/a|(en|dis)abled?";

    private static final List<Rule> OF_ANY_VALUE = List.of(
            new Rule(
                    "(?<!\\s)\\$[A-Za-z_]|\\$[{(]|\\{\\{|%[A-Za-z_]{3,}%|%\\(|`",
                    "variables and commands are not expanded. Write the value itself"),
            new Rule(
                    "\\s(;|//|/\\*|--\\s)|^#|\\S#\\s|['\"].*\\s#.*['\"]",
                    "a comment begins with a space and #, outside quotes"),
            new Rule("[,;\\\\]$", "a value ends with its line. Remove the last character"),
            new Rule("^[\\[{(<]|[{}]", "write it without brackets or braces"),
            new Rule("^'|[\"\u201C\u201D\u201E\u2018\u00AB]", "use straight quotes around the whole value, or none"),
            new Rule("^[=>|]", "write KEY = VALUE, with nothing else between them"),
            new Rule("\\p{Cf}|^\\s|\\s$", "it has an invisible character. Type it again"));

    private static final List<Rule> OF_PATHS = List.of(
            new Rule("\\\\", "a backslash neither separates nor escapes. Write / between directories"),
            new Rule("[,;|]|[\\s:]\\.{0,2}/|\\s--?[a-z]|\\?\\w+=", "expected one path, and nothing after it"),
            new Rule("\\*|%[YymdFH]|<.*>", "patterns and placeholders are not expanded. Write the name itself"));

    private static final List<Rule> OF_SYMBOLS = List.of(
            new Rule("[;|]", "commas separate the symbols"),
            new Rule("#[a-z]|//", "a comment begins with a space and #"),
            // ON, ALL and TRUE are listed shares.
            new Rule("^(?=.*[a-z*~])(?i:" + SWITCHES + "|all|[*~])$", "expected symbols, or off"));

    private ForeignSyntax() {}

    private record Rule(Pattern sign, String remedy) {
        Rule(String sign, String remedy) {
            this(Pattern.compile(sign), remedy);
        }
    }

    public static String inValue(String text) {
        return first(OF_ANY_VALUE, text, null);
    }

    public static String inSymbol(String text) {
        return first(OF_ANY_VALUE, text, first(OF_SYMBOLS, text, null));
    }

    /** In a path that begins with a slash or a dot, the directories that exist may have any name. */
    public static String inPath(Path base, String text) {
        if (text.matches("(?i)(" + SWITCHES + "|[01yn-])(#.*)?")) {
            return "expected a path, but '" + text + "' reads as a switch. Remove it, or write ./" + text
                    + " if that name is meant";
        }
        String remote = PathSyntax.problemOfTarget(text);
        if (remote != null) {
            return remote;
        }
        int known = 0;
        if (text.matches("\\.{0,2}/.*")) {
            known = text.length();
            while (known > 0 && !Files.exists(base.resolve(text.substring(0, known)))) {
                known = text.lastIndexOf('/', known - 1);
            }
        }
        if (text.startsWith("//") && known < 2) {
            return "expected a local path, but // begins the name of a host. Write one slash, or none for a relative path";
        }
        String rest = text.substring(known);
        String problem = first(OF_ANY_VALUE, rest, first(OF_PATHS, rest, null));
        return problem == null ? null : problem + ". If that name is meant, create it, and begin the path with / or ./";
    }

    private static String first(List<Rule> rules, String text, String otherwise) {
        return rules.stream()
                .filter(rule -> rule.sign.matcher(text).find())
                .map(Rule::remedy)
                .findFirst()
                .orElse(otherwise);
    }
}
