package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** CI runs a case of every test class. This reads the sources, because no class path has the tests of all modules. */
class TestTiersTest {
    private static final int MAX_METHODS_OUTSIDE = 25;
    private static final String PAGE = "docs/internals/testing.md";
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| `(should\\w+)` \\| `(should\\w+)` \\|");
    private static final Pattern TEST = Pattern.compile("^@[\\w.]*Test(Factory|Template)?\\b");
    private static final Pattern OUTSIDE =
            Pattern.compile("^@([\\w.]+\\.)?(Tags?\\(.*\"campaign\"|Disabled(?!OnOs)|Enabled(?!OnOs))");

    private static final List<TestClass> CLASSES = new ArrayList<>();

    /** A concrete class. Its methods, also inherited and nested ones, map to whether CI runs them. */
    private record TestClass(String name, Map<String, Boolean> methods) {}

    @BeforeAll
    static void readAllModules() throws IOException {
        for (String module : MainSource.modulesFrom(Path.of(""))) {
            Path tests = MainSource.ROOT.resolve(module).resolve("src/test/java");
            if (Files.isDirectory(tests)) {
                CLASSES.addAll(read(tests));
            }
        }
    }

    @Test
    void shouldRunACaseOfEveryClassInCi() {
        assertEquals(List.of(), withoutCase(CLASSES), "CI runs no case of these classes; see " + PAGE);
    }

    @Test
    void shouldLeaveOutOnlyLargerSizesOfWhatCiRuns() throws IOException {
        Map<String, String> smaller = ROW.matcher(Files.readString(MainSource.ROOT.resolve(PAGE)))
                .results()
                .collect(Collectors.toMap(
                        row -> row.group(1) + "#" + row.group(2), row -> row.group(1) + "#" + row.group(3)));
        assertEquals(smaller.keySet().stream().sorted().toList(), methods(false), PAGE + " lists what CI leaves out");
        List<String> inCi = methods(true);
        smaller.values().forEach(method -> assertTrue(inCi.contains(method), "CI does not run " + method));
        assertTrue(smaller.size() <= MAX_METHODS_OUTSIDE, smaller.size() + " methods are outside CI");
    }

    /** Maven would pass a part whose class was renamed, and run nothing. */
    @Test
    void shouldNameOnlyExistingClassesInTheLongTests() throws IOException {
        List<String> names = CLASSES.stream().map(TestClass::name).toList();
        Pattern.compile("\\w+Test\\b")
                .matcher(Files.readString(MainSource.ROOT.resolve("scripts/long-tests.sh")))
                .results()
                .forEach(named -> assertTrue(names.contains(named.group()), named.group()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@Tag(\"campaign\") class ATest { @Test void a() {} }",
                "class ATest { @Test @Disabled void a() {} @ParameterizedTest @Tag(\"campaign\") void b() {} }",
                "class ATest { @Nested @EnabledIfSystemProperty(named = \"x\") class B { @Test void a() {} } }",
                "@Tag(\"campaign\") abstract class B {} class ATest extends B { @Test void a() {} }",
                "abstract class B { @Test void a() {} } class Misnamed extends B {}"
            })
    void shouldFindAClassThatCiLeavesOut(String source, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("Sample.java"), source + " class RunningTest { @Test void a() {} }");
        assertEquals(1, withoutCase(read(folder)).size());
    }

    private static List<String> withoutCase(List<TestClass> classes) {
        return classes.stream()
                .filter(type -> !type.methods.containsValue(true))
                .map(TestClass::name)
                .toList();
    }

    private static List<String> methods(boolean areInCi) {
        return CLASSES.stream()
                .flatMap(type -> type.methods.keySet().stream()
                        .filter(method -> type.methods.get(method) == areInCi)
                        .map(method -> type.name + "#" + method))
                .sorted()
                .toList();
    }

    private static List<TestClass> read(Path folder) throws IOException {
        List<ClassTree> types = parse(folder);
        List<TestClass> classes = new ArrayList<>();
        for (ClassTree type : types) {
            String name = type.getSimpleName().toString();
            Map<String, Boolean> methods = new TreeMap<>();
            collect(type, name.endsWith("Test"), types, methods);
            if (!methods.isEmpty() && !type.getModifiers().getFlags().contains(Modifier.ABSTRACT)) {
                classes.add(new TestClass(name, methods));
            }
        }
        return classes;
    }

    /** Returns whether CI runs the class, whose parents pass their tags on. */
    private static boolean collect(
            ClassTree type, boolean mayRun, List<ClassTree> types, Map<String, Boolean> methods) {
        boolean runs = mayRun && !has(type.getModifiers(), OUTSIDE);
        String parentName = String.valueOf(type.getExtendsClause()).replaceFirst("<.*", "");
        for (ClassTree parent : types) {
            if (parent.getSimpleName().contentEquals(parentName)) {
                runs = collect(parent, runs, types, methods);
            }
        }
        for (Tree member : type.getMembers()) {
            if (member instanceof MethodTree method && has(method.getModifiers(), TEST)) {
                methods.merge(
                        method.getName().toString(), runs && !has(method.getModifiers(), OUTSIDE), Boolean::logicalAnd);
            } else if (member instanceof VariableTree rule && has(rule.getModifiers(), TEST)) {
                methods.put(rule.getName().toString(), runs);
            } else if (member instanceof ClassTree nested
                    && nested.getModifiers().toString().contains("Nested")) {
                collect(nested, runs, types, methods);
            }
        }
        return runs;
    }

    private static boolean has(ModifiersTree modifiers, Pattern annotation) {
        return modifiers.getAnnotations().stream().map(Object::toString).anyMatch(annotation.asPredicate());
    }

    private static List<ClassTree> parse(Path folder) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (Stream<Path> paths = Files.walk(folder);
                StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            List<Path> sources =
                    paths.filter(path -> path.toString().endsWith(".java")).toList();
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            List<ClassTree> types = new ArrayList<>();
            for (CompilationUnitTree unit : task.parse()) {
                unit.getTypeDecls().forEach(type -> types.add((ClassTree) type));
            }
            return types;
        }
    }
}
