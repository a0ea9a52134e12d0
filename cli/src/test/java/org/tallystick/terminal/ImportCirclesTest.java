package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** No files import each other in a circle. Files of one package may use each other where that needs no import. */
final class ImportCirclesTest {
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?((?:[a-z]\\w*\\.)+[A-Z]\\w*)");
    private static final Pattern TYPE = Pattern.compile("\\b[A-Z]\\w*");
    private static final Pattern NO_CODE = Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"");

    @Test
    void shouldFindNoCircleInTheProduct() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        MainSource.all().forEach((name, source) -> texts.put(name, source.text()));

        assertTrue(texts.containsKey(Tally.class.getName()), "the sources were found");
        assertEquals(List.of(), circles(texts));
    }

    @Test
    void shouldFindACircleOfNestedTypesAndConstants() {
        assertEquals(
                List.of("a.One -> a.Two -> a.One", "a.Two -> a.One -> a.Two"),
                circles(Map.of("a.One", "import a.Two.Inner;", "a.Two", "import static a.One.LIMIT;")));
    }

    @Test
    void shouldFindACircleThatPassesTwoFilesOfOnePackage() {
        assertEquals(
                List.of("a.One -> b.Two -> b.Three -> a.One", "b.Three -> a.One -> b.Two -> b.Three"),
                circles(Map.of("a.One", "import b.Two;", "b.Two", "Three three;", "b.Three", "import a.One;")));
    }

    @Test
    void shouldTakeNoCommentForAUse() {
        assertEquals(
                List.of(),
                circles(Map.of("a.One", "import b.Two;", "b.Two", "/** Three */", "b.Three", "import a.One;")));
    }

    /** For each import that lies on a circle, the shortest such circle. */
    private static List<String> circles(Map<String, String> texts) {
        Map<String, Set<String>> imports = new TreeMap<>();
        Map<String, Set<String>> uses = new HashMap<>();
        texts.forEach((name, text) -> {
            Set<String> imported = new TreeSet<>();
            IMPORT.matcher(text).results().forEach(found -> imported.add(found.group(1)));
            Set<String> used = new TreeSet<>(imported);
            String code = NO_CODE.matcher(text).replaceAll(" ");
            TYPE.matcher(code).results().forEach(found -> used.add(packageOf(name) + found.group()));
            imported.removeIf(other -> other.equals(name) || !texts.containsKey(other));
            used.retainAll(texts.keySet());
            imports.put(name, imported);
            uses.put(name, used);
        });
        List<String> circles = new ArrayList<>();
        imports.forEach((name, imported) -> imported.forEach(other -> {
            String back = path(other, name, packageOf(name).equals(packageOf(other)) ? imports : uses);
            if (back != null) {
                circles.add(name + " -> " + back);
            }
        }));
        return circles;
    }

    /** The shortest way from one file to another; null if there is none. */
    private static String path(String from, String to, Map<String, Set<String>> arrows) {
        Map<String, String> paths = new HashMap<>(Map.of(from, from));
        Deque<String> open = new ArrayDeque<>(List.of(from));
        while (!open.isEmpty()) {
            String name = open.remove();
            for (String next : arrows.get(name)) {
                if (!paths.containsKey(next)) {
                    paths.put(next, paths.get(name) + " -> " + next);
                    open.add(next);
                }
            }
        }
        return paths.get(to);
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('.') + 1);
    }
}
