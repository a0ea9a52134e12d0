package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Every link in the manual, and every reference to it in the sources, leads somewhere. The manual keeps its layout. */
final class ManualLinksTest {
    private static final Path ROOT =
            Path.of(System.getProperty("tallystick.root")).normalize();
    private static final Path DOCS = ROOT.resolve("docs");
    private static final Path INDEX = DOCS.resolve("README.md");
    private static final Path README = ROOT.resolve("README.md");
    private static final Path CHANGELOG = ROOT.resolve("CHANGELOG.md");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?!https?:)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern CITED_FILE =
            Pattern.compile("(?:'([A-Z][^'\n]*)' in )?(docs/[\\w/-]+\\.(?:md|calendar))(?:#([\\w-]+))?");
    private static final Pattern SERVED_PAGE = Pattern.compile("[\"'`]manual/([\\w/-]+)\\.html(?:#([\\w-]+))?");
    private static final Pattern CITED_RULE = Pattern.compile("(?m)^rule \\w+ (\\S+) (.*)$");
    private static final Pattern SOURCE = Pattern.compile(".*(?<!\\.log|\\.pyc)");
    private static final long MAX_SOURCE_BYTES = 1 << 20;

    private final Map<Path, List<String>> anchors = new HashMap<>();

    /** The anchor is null in a link to a whole file. */
    private record Link(Path from, Path target, String anchor) {}

    @Test
    void shouldResolveEveryLinkAndAnchor() throws IOException {
        assertResolved(links());
    }

    @Test
    void shouldPackEveryLinkedFileIntoTheArchive() throws IOException {
        List<PathMatcher> packed = packedInPlace();
        List<Link> missing = new ArrayList<>();
        for (Link link : links()) {
            List<Path> targets =
                    Files.isDirectory(link.target()) ? files(link.target(), SOURCE) : List.of(link.target());
            if (targets.stream()
                    .map(ROOT::relativize)
                    .noneMatch(file -> packed.stream().anyMatch(glob -> glob.matches(file)))) {
                missing.add(link);
            }
        }
        assertEquals(List.of(), missing);
    }

    @Test
    void shouldListEveryPageInTheIndex() throws IOException {
        List<Path> missing = pages();
        missing.remove(INDEX);
        links(INDEX).forEach(link -> missing.remove(link.target()));
        assertEquals(List.of(), missing);
    }

    @Test
    void shouldSortPagesIntoFolders() throws IOException {
        List<String> folders = pages().stream()
                .map(page -> DOCS.relativize(page.getParent()).toString())
                .toList();
        assertEquals(Set.of("", "trading", "clients", "operating", "reference", "internals"), Set.copyOf(folders));
        assertTrue(Collections.frequency(folders, "") <= 5, "at most five pages lie directly in docs");
    }

    @Test
    void shouldKeepAllButTheReferenceShort() throws IOException {
        List<Executable> limits = new ArrayList<>(List.of(atMost(700, Files.readString(README))));
        for (Path page : pages()) {
            if (!page.startsWith(DOCS.resolve("reference"))) {
                limits.add(atMost(3_500, Files.readString(page)));
            }
        }
        limits.add(atMost(3_500, Files.readString(DOCS.resolve("reference/performance.md"))));
        for (String release : Files.readString(CHANGELOG).split("\n(?=## )")) {
            limits.add(atMost(1_500, release));
        }
        assertAll(limits);
    }

    @Test
    void shouldHaveEveryPageAndHeadingThatTheSourcesName() throws IOException {
        Map<String, Path> served = pagesByName();
        List<Link> links = new ArrayList<>();
        for (Path source : files(ROOT, SOURCE)) {
            String text = Files.readString(source, StandardCharsets.ISO_8859_1);
            if (!text.contains("docs/") && !text.contains("manual/")) {
                continue;
            }
            // A heading in a message or a help text may span two string literals.
            for (MatchResult cited :
                    find(CITED_FILE, text.replaceAll("\"\\s+\\+ \"", "").replaceAll("\",\n +\"", " "))) {
                String anchor = cited.group(1) == null ? cited.group(3) : anchor(cited.group(1));
                links.add(new Link(source, ROOT.resolve(cited.group(2)), anchor));
            }
            for (MatchResult page : find(SERVED_PAGE, text)) {
                links.add(new Link(
                        source, served.getOrDefault(page.group(1) + ".md", ROOT.resolve(page.group())), page.group(2)));
            }
        }
        assertResolved(links);
    }

    @Test
    void shouldHaveEveryHeadingThatAnExplanationCites() throws IOException {
        Path explanations = files(ROOT, Pattern.compile("explanations\\.txt")).get(0);
        assertResolved(find(CITED_RULE, Files.readString(explanations)).stream()
                .map(rule -> new Link(explanations, ROOT.resolve(rule.group(1)), anchor(rule.group(2))))
                .toList());
    }

    private void assertResolved(List<Link> links) throws IOException {
        List<Link> broken = new ArrayList<>();
        for (Link link : links) {
            if (!Files.exists(link.target()) || isMissing(link.anchor(), link.target())) {
                broken.add(link);
            }
        }
        assertFalse(links.isEmpty());
        assertEquals(List.of(), broken);
    }

    /** Counts as {@code wc -w} does. */
    private static Executable atMost(int maxWords, String text) {
        int words = text.strip().split("\\s+").length;
        return () -> assertTrue(
                words <= maxWords, () -> text.split("\n", 2)[0] + " has " + words + " words, over " + maxWords);
    }

    /** What the archive holds at the same path as a checkout. */
    private static List<PathMatcher> packedInPlace() throws IOException {
        Pattern fileSet =
                Pattern.compile("(?s)\\{tallystick.root}/?([^<]*)</directory>\\s*<outputDirectory>\\1<(.*?)</fileSet>");
        return find(fileSet, Files.readString(ROOT.resolve("cli/src/assembly/archive.xml"))).stream()
                .flatMap(set -> find(Pattern.compile("<include>(.*)</include>"), set.group(2)).stream()
                        .map(include -> Path.of(set.group(1), include.group(1))))
                .map(glob -> ROOT.getFileSystem().getPathMatcher("glob:" + glob))
                .toList();
    }

    private static List<Path> pages() throws IOException {
        return files(DOCS, Pattern.compile(".*\\.md"));
    }

    /** Fails if two pages have the same name, because the gateway serves them without their folders. */
    private static Map<String, Path> pagesByName() throws IOException {
        return pages().stream()
                .collect(Collectors.toMap(page -> page.getFileName().toString(), page -> page));
    }

    private static List<Link> links() throws IOException {
        List<Path> pages = pages();
        pages.addAll(List.of(README, CHANGELOG, ROOT.resolve("SECURITY.md")));
        List<Link> links = new ArrayList<>();
        for (Path page : pages) {
            links.addAll(links(page));
        }
        return links;
    }

    private static List<Link> links(Path page) throws IOException {
        return find(RELATIVE_LINK, prose(page)).stream()
                .map(link -> new Link(
                        page,
                        link.group(1).isEmpty()
                                ? page
                                : page.resolveSibling(link.group(1)).normalize(),
                        link.group(2)))
                .toList();
    }

    /** The files below a folder whose names match, without build output, large data and hidden folders other than CI's. */
    private static List<Path> files(Path folder, Pattern names) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> children = Files.list(folder)) {
            for (Path child : children.toList()) {
                String name = child.getFileName().toString();
                if (Files.isDirectory(child) && !name.matches("target|node_modules|\\.(?!ci$).*")) {
                    found.addAll(files(child, names));
                } else if (Files.isRegularFile(child)
                        && names.matcher(name).matches()
                        && Files.size(child) < MAX_SOURCE_BYTES) {
                    found.add(child);
                }
            }
        }
        return found;
    }

    private boolean isMissing(String anchor, Path page) throws IOException {
        return anchor != null && !anchors(page).contains(anchor);
    }

    private static String prose(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?s)```.*?```", "");
    }

    private List<String> anchors(Path page) throws IOException {
        if (!anchors.containsKey(page)) {
            anchors.put(
                    page,
                    find(HEADING, prose(page)).stream()
                            .map(heading -> anchor(heading.group(1)))
                            .toList());
        }
        return anchors.get(page);
    }

    /** The anchor that GitHub gives a heading. */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    private static List<MatchResult> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}
