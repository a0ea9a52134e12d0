package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every link in the manual, and every reference to the manual in the sources, leads to something that exists. */
final class ManualLinksTest {
    private static final Path ROOT = Path.of(System.getProperty("tallystick.root"));
    private static final Path README = ROOT.resolve("README.md");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?!https?:)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern PAGE_NAME = Pattern.compile("docs/[\\w/-]+\\.md");
    private static final Pattern CITED_RULE = Pattern.compile("(?m)^rule \\w+ (\\S+) (.*)$");
    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|xml|json|js|html|txt|py|sh|sql)|[^.]+");

    @Test
    void shouldResolveEveryLinkAndAnchor() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(README, ROOT.resolve("CHANGELOG.md"), ROOT.resolve("SECURITY.md")));
        pages.addAll(files(ROOT.resolve("docs"), Pattern.compile(".*\\.md")));
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            for (MatchResult link : find(RELATIVE_LINK, prose(page))) {
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                String anchor = link.group(2);
                if (!Files.exists(target) || isMissing(anchor, target)) {
                    broken.add(ROOT.relativize(page) + ": " + link.group());
                }
            }
        }
        assertEquals(List.of(), broken);
    }

    @Test
    void shouldListEveryPageInTheReadme() throws IOException {
        String index = Files.readString(README).split("\n## The manual\n")[1];
        List<String> missing = files(ROOT.resolve("docs"), Pattern.compile(".*\\.md")).stream()
                .map(page -> "(docs/" + page.getFileName() + ")")
                .filter(link -> !index.contains(link))
                .toList();
        assertEquals(List.of(), missing);
    }

    @Test
    void shouldHaveEveryPageThatTheSourcesName() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path source : files(ROOT, SOURCE)) {
            for (MatchResult name : find(PAGE_NAME, Files.readString(source, StandardCharsets.ISO_8859_1))) {
                if (!Files.exists(ROOT.resolve(name.group()))) {
                    broken.add(ROOT.relativize(source) + ": " + name.group());
                }
            }
        }
        assertEquals(List.of(), broken);
    }

    @Test
    void shouldHaveEveryHeadingThatAnExplanationCites() throws IOException {
        Path explanations = files(ROOT, Pattern.compile("explanations\\.txt")).get(0);
        List<MatchResult> rules = find(CITED_RULE, Files.readString(explanations));
        List<String> broken = new ArrayList<>();
        for (MatchResult rule : rules) {
            if (isMissing(anchor(rule.group(2)), ROOT.resolve(rule.group(1)))) {
                broken.add(rule.group());
            }
        }
        assertFalse(rules.isEmpty());
        assertEquals(List.of(), broken);
    }

    /** A renamed heading keeps its former id as an explicit anchor. */
    @Test
    void shouldKeepEveryAnchorThatAReleaseCites() throws IOException {
        List<String> broken = new ArrayList<>();
        for (String link : Files.readAllLines(ROOT.resolve("cli/src/test/resources/released-anchors.txt"))) {
            String[] parts = link.split("#");
            Path page = ROOT.resolve(parts[0]);
            if (isMissing(parts[1], page) && !prose(page).contains("\n\n<a id=\"" + parts[1] + "\"></a>\n\n#")) {
                broken.add(link);
            }
        }
        assertEquals(List.of(), broken);
    }

    /** The files below a folder whose names match, without build output and hidden folders. */
    private static List<Path> files(Path folder, Pattern names) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> children = Files.list(folder)) {
            for (Path child : children.toList()) {
                String name = child.getFileName().toString();
                if (Files.isDirectory(child) && !name.matches("target|node_modules|\\..*")) {
                    found.addAll(files(child, names));
                } else if (Files.isRegularFile(child) && names.matcher(name).matches()) {
                    found.add(child);
                }
            }
        }
        return found;
    }

    private static boolean isMissing(String anchor, Path page) throws IOException {
        return anchor != null && !anchors(page).contains(anchor);
    }

    private static String prose(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?s)```.*?```", "");
    }

    private static List<String> anchors(Path page) throws IOException {
        return find(HEADING, prose(page)).stream()
                .map(heading -> anchor(heading.group(1)))
                .toList();
    }

    /** The anchor that GitHub gives a heading. */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static List<MatchResult> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}
