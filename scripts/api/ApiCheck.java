import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiHasAccessModifier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.NotFoundException;

/** Runs japicmp for {@code scripts/check-api.sh}. The arguments are the jars of the releases, oldest first. */
public final class ApiCheck {
    private static final String ROOT = "org.tallystick.";
    private static final Path PAGE = Path.of("docs/compatibility.md");
    private static final Path EXCEPTIONS = Path.of("scripts/api/exceptions.txt");
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");

    private final Set<String> supported = new TreeSet<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> exceptions = Files.readAllLines(EXCEPTIONS);
    private final List<Path> jars;

    private ApiCheck() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("cli/target/lib"))) {
            jars = files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    public static void main(String[] releases) throws IOException, NotFoundException, CannotCompileException {
        ApiCheck check = new ApiCheck();
        check.readPage();
        for (String release : releases) {
            check.problems.addAll(check.compare(Path.of(release), check.jars));
        }
        if (check.problems.isEmpty()) {
            check.removeMethod(Path.of(releases[releases.length - 1]));
        }
        if (!check.problems.isEmpty()) {
            check.problems.forEach(System.err::println);
            System.err.println("check-api: failed. Restore what a release had, or explain the break in " + EXCEPTIONS);
            System.exit(1);
        }
        System.out.println("check-api: passed, and detected the removal");
    }

    /** Takes the supported names from the page's tables, and compares them with what the jars contain. */
    private void readPage() throws IOException {
        boolean isLibrary = false;
        for (String line : Files.readAllLines(PAGE)) {
            if (line.startsWith("#")) {
                isLibrary = line.equals("### Libraries");
            } else if (line.startsWith("| `tallystick-")) {
                List<String> row =
                        NAME.matcher(line).results().map(name -> name.group(1)).toList();
                readRow(row.get(0), row.subList(1, row.size()), isLibrary);
            }
        }
    }

    private void readRow(String artifact, List<String> names, boolean isLibrary) throws IOException {
        supported.addAll(names);
        try (ZipFile jar = new ZipFile(jarOf(artifact).toFile())) {
            List<String> classes = jar.stream()
                    .map(ZipEntry::getName)
                    .filter(file -> file.endsWith(".class"))
                    .map(file -> file.substring(ROOT.length(), file.lastIndexOf('.')))
                    .map(file -> file.replace('/', '.'))
                    .toList();
            Set<String> packages = classes.stream().map(ApiCheck::packageOf).collect(Collectors.toSet());
            names.stream()
                    .filter(name -> !classes.contains(name) && !packages.contains(name))
                    .forEach(name -> problems.add(PAGE + " lists " + name + ", which is not in " + artifact));
            packages.stream()
                    .filter(name -> isLibrary && !names.contains(name) && !name.matches(".*\\binternal\\b.*"))
                    .forEach(name -> problems.add(PAGE + " does not list the package " + name + " of " + artifact));
        }
    }

    /** The incompatibilities that have no exception, and the exceptions that match none. */
    private List<String> compare(Path release, List<Path> build) {
        String commit = release.getFileName().toString().replace(".jar", "");
        Map<String, JApiClass> types = new TreeMap<>();
        japicmp(release, build).forEach(type -> types.put(type.getFullyQualifiedName(), type));
        List<JApiClass> released =
                types.values().stream().filter(type -> wasVisible(type, types)).toList();
        Set<String> found = new TreeSet<>();
        for (JApiClass type : released) {
            String name = commit + " " + type.getFullyQualifiedName().substring(ROOT.length());
            forEachPart(type, (member, part) -> part.getCompatibilityChanges().stream()
                    .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                    .forEach(change -> found.add(name + member + " " + change.getType())));
        }
        List<String> unexpected = new ArrayList<>(found);
        unexpected.removeAll(exceptions);
        System.out.printf(
                "japicmp against %s: %d types, %d known exceptions, %d incompatible%n",
                commit, released.size(), found.size() - unexpected.size(), unexpected.size());
        exceptions.stream()
                .filter(line -> line.startsWith(commit) && !found.contains(line))
                .forEach(line -> unexpected.add(EXCEPTIONS + " no longer needs: " + line));
        return unexpected;
    }

    /** Throws if a class that either side needs is missing. */
    private List<JApiClass> japicmp(Path release, List<Path> build) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.getFilters().getIncludes().add((ClassFilter) this::isSupported);
        options.getOldClassPath().add(release.toString());
        List<JApiCmpArchive> ours = new ArrayList<>();
        for (Path jar : build) {
            options.getNewClassPath().add(jar.toString());
            if (jar.getFileName().toString().startsWith("tallystick-")) {
                ours.add(new JApiCmpArchive(jar.toFile(), "build"));
            } else {
                options.getOldClassPath().add(jar.toString());
            }
        }
        JApiCmpArchive old = new JApiCmpArchive(release.toFile(), "release");
        return new JarArchiveComparator(options).compare(List.of(old), ours);
    }

    private boolean isSupported(CtClass type) {
        String outer = type.getName().substring(ROOT.length()).split("\\$")[0];
        return supported.contains(outer) || supported.contains(packageOf(outer));
    }

    /** Visits all that japicmp can report on. A class that is gone counts once, not with each member. */
    private static void forEachPart(JApiClass type, BiConsumer<String, JApiCompatibility> visitor) {
        visitor.accept("", type);
        if (type.getNewClass().isEmpty()) {
            return;
        }
        visitor.accept("", type.getSuperclass());
        type.getGenericTemplates().forEach(template -> visitor.accept("", template));
        type.getInterfaces().forEach(face -> visitor.accept(":" + simple(face.getFullyQualifiedName()), face));
        type.getFields().stream()
                .filter(ApiCheck::isVisible)
                .forEach(field -> visitor.accept("#" + field.getName(), field));
        type.getMethods().stream()
                .filter(ApiCheck::isVisible)
                .forEach(method -> visitor.accept(signature(method), method.getReturnType()));
        Stream.concat(type.getConstructors().stream(), type.getMethods().stream())
                .filter(ApiCheck::isVisible)
                .forEach(member -> {
                    String signature = signature(member);
                    visitor.accept(signature, member);
                    member.getParameters().forEach(parameter -> visitor.accept(signature, parameter));
                    member.getGenericTemplates().forEach(template -> visitor.accept(signature, template));
                });
    }

    private static boolean wasVisible(JApiClass type, Map<String, JApiClass> types) {
        String name = type.getFullyQualifiedName();
        int nested = name.lastIndexOf('$');
        JApiClass outer = nested < 0 ? null : types.get(name.substring(0, nested));
        return type.getOldClass().isPresent()
                && isVisible(type)
                && (nested < 0 || outer != null && wasVisible(outer, types));
    }

    /** A new member counts too: an abstract method breaks existing implementations. */
    private static boolean isVisible(JApiHasAccessModifier part) {
        AccessModifier access = part.getAccessModifier().getOldModifier().orElse(AccessModifier.PUBLIC);
        return access == AccessModifier.PUBLIC || access == AccessModifier.PROTECTED;
    }

    /** Proves that the check can fail. */
    private void removeMethod(Path release) throws IOException, NotFoundException, CannotCompileException {
        System.out.println("check-api: once more, with Trader.poll removed on purpose");
        Path original = jarOf("tallystick-client-api");
        Path copy = release.resolveSibling("tallystick-without-poll.jar");
        Files.copy(original, copy, StandardCopyOption.REPLACE_EXISTING);
        try (FileSystem jar = FileSystems.newFileSystem(copy)) {
            Path file = jar.getPath("org/tallystick/client/trading/Trader.class");
            CtClass trader;
            try (InputStream in = Files.newInputStream(file)) {
                trader = new ClassPool(true).makeClass(in);
            }
            trader.removeMethod(trader.getDeclaredMethod("poll"));
            Files.write(file, trader.toBytecode());
        }
        List<Path> build = new ArrayList<>(jars);
        build.set(build.indexOf(original), copy);
        if (compare(release, build).stream().noneMatch(line -> line.endsWith("Trader#poll() METHOD_REMOVED"))) {
            problems.add("the check did not detect the removal of Trader.poll");
        }
    }

    private Path jarOf(String artifact) {
        return jars.stream()
                .filter(jar -> jar.getFileName().toString().matches(artifact + "-\\d.*"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("cli/target/lib has no jar of " + artifact));
    }

    private static String signature(JApiBehavior member) {
        return member.getParameters().stream()
                .map(parameter -> simple(parameter.getType()))
                .collect(Collectors.joining(",", "#" + simple(member.getName()) + "(", ")"));
    }

    private static String simple(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }
}
