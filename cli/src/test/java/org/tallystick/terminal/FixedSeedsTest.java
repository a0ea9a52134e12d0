package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests take their seeds from {@code Seeded}, or in Python from {@code conftest.SEED}. */
class FixedSeedsTest {
    private static final Pattern CANDIDATE = Pattern.compile("andom|[sS]eed|SEED|shuffle");
    private static final Pattern JAVA = Pattern.compile(String.join(
            "|",
            "new (Splittable)?Random\\([\\d_L]*\\)",
            "ThreadLocalRandom|Math\\.random|RandomGenerator\\.(getDefault|of)",
            "Collections\\.shuffle\\([^,]*\\);",
            "((?i:seed) =|Random\\(|Seeded\\.seed\\().*(nanoTime|currentTimeMillis|\\.now)\\(",
            "get(Long|Integer|Property)\\(\"[\\w.]*seed\""));
    private static final Pattern PYTHON = Pattern.compile("(?<![\\w.])random\\.([a-z]\\w*\\(|Random\\((?!.*SEED))");

    /** Two tests hold forbidden code as samples. {@code Morning} is the fixed market of the screenshots. */
    private static final Set<String> EXEMPT = Set.of("FixedSeedsTest.java", "EngineRulesTest.java", "Morning.java");

    @Test
    void shouldFindNoOtherSourceOfRandomness() throws IOException {
        List<String> found = find(MainSource.ROOT.resolve("client/python/tests"), ".py", PYTHON);
        for (String module : MainSource.modulesFrom(Path.of(""))) {
            Path tests = MainSource.ROOT.resolve(module).resolve("src/test/java");
            if (Files.isDirectory(tests)) {
                found.addAll(find(tests, ".java", JAVA));
            }
        }
        assertEquals(List.of(), found, "take the seed from Seeded, as in new Random(Seeded.seed(1))");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new Random()",
                "new SplittableRandom(7)",
                "long seed = System.nanoTime();",
                "Collections.shuffle(orders);",
                "Long.getLong(\"seed\", 1)"
            })
    void shouldRecogniseAnotherSource(String line) {
        assertTrue(matches(line, JAVA));
    }

    private static boolean matches(String line, Pattern forbidden) {
        return CANDIDATE.matcher(line).find() && forbidden.matcher(line).find();
    }

    private static List<String> find(Path folder, String suffix, Pattern forbidden) throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(suffix) && !EXEMPT.contains(name)) {
                    Files.readAllLines(file).stream()
                            .filter(line -> matches(line, forbidden))
                            .forEach(line -> found.add(name + ": " + line.strip()));
                }
            }
        }
        return found;
    }
}
