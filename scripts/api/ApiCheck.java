import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
import javassist.CtConstructor;
import javassist.CtMember;
import javassist.Modifier;
import javassist.NotFoundException;

/**
 * Runs japicmp for {@code scripts/check-api.sh}, on the names that a release teaches. The arguments are the release's jar, the text
 * of its user docs, and the source of its examples.
 *
 * <p>A member is taught if its type is, and its name occurs in an example, a Java block or a code span. A constructor must follow
 * {@code new}. A type is taught if its name occurs there, if a taught type extends it, or if a taught member hands it to a program.
 */
public final class ApiCheck {
    private static final String ROOT = "org.tallystick.";
    private static final String INTERNAL = ROOT + "codecs.InternalApi";
    private static final Path EXCEPTIONS = Path.of("scripts/api/exceptions.txt");

    /** The libraries, and the classes that start a node or a gateway. Elsewhere, a name such as {@code Session} matches by chance. */
    private static final Pattern LIBRARY = Pattern.compile("(?!.*\\binternal\\.|flow\\.fault\\.)"
            + "(codecs|client|admin|embedded|connector|flow)\\..*|(node|node\\.local|gateway)\\.[^.]*");

    private static final Pattern CODE = Pattern.compile("(?s)```java(.*?)```|```.*?```|`([^`]+)`");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*");
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Pattern NEW = Pattern.compile("new (?:\\w+\\.)*(\\w+)");
    private static final Pattern TYPE_IN_SIGNATURE = Pattern.compile("L(org/tallystick/[^;<]+)");

    private final Path release;
    private final ClassPool released = new ClassPool(true);
    private final Set<String> words;
    private final Set<String> constructed;
    private final Set<String> taughtTypes = new TreeSet<>();

    private ApiCheck(Path release, String docs, String examples) throws IOException, NotFoundException {
        this.release = release;
        String code = COMMENT.matcher(examples).replaceAll("")
                + CODE.matcher(docs)
                        .results()
                        .map(span -> span.group(1) + " " + span.group(2))
                        .collect(Collectors.joining("\n"));
        words = WORD.matcher(code).results().map(word -> word.group()).collect(Collectors.toSet());
        constructed = NEW.matcher(code).results().map(call -> call.group(1)).collect(Collectors.toSet());
        released.appendClassPath(release.toString());
        try (ZipFile jar = new ZipFile(release.toFile())) {
            List<String> files = jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .toList();
            for (String file : files) {
                String name = file.substring(0, file.lastIndexOf('.')).replace('/', '.');
                if (Stream.of(simple(name).split("\\$")).allMatch(words::contains)) {
                    teach(name);
                }
            }
        }
    }

    public static void main(String[] args) throws IOException, NotFoundException, CannotCompileException {
        ApiCheck check =
                new ApiCheck(Path.of(args[0]), Files.readString(Path.of(args[1])), Files.readString(Path.of(args[2])));
        List<Path> build;
        try (Stream<Path> files = Files.list(Path.of("cli/target/lib"))) {
            build = files.filter(Files::isRegularFile).sorted().toList();
        }
        Set<String> problems = check.compare(build);
        problems.removeAll(Files.readAllLines(EXCEPTIONS));
        if (!problems.isEmpty()) {
            problems.forEach(System.err::println);
            fail("restore what the release teaches, or explain the break in " + EXCEPTIONS);
        }
        if (!check.compare(check.withoutPoll(build)).contains("client.trading.Trader#poll() METHOD_REMOVED")) {
            fail("the check did not detect the removal of Trader.poll");
        }
        System.out.println(
                "check-api: passed for " + check.taughtTypes.size() + " types, and detected a removal made on purpose");
    }

    private static void fail(String message) {
        System.err.println("check-api: " + message);
        System.exit(1);
    }

    /** Adds a public type of a library, and the types that a program meets by using it. */
    private void teach(String name) throws NotFoundException {
        if (!name.startsWith(ROOT) || !LIBRARY.matcher(name.substring(ROOT.length())).matches()) {
            return;
        }
        CtClass type = released.get(name);
        if (!isPublic(type) || !taughtTypes.add(name)) {
            return;
        }
        List<String> met = new ArrayList<>(List.of(type.getClassFile2().getInterfaces()));
        met.add(type.getClassFile2().getSuperclass());
        Stream.<CtMember>concat(Stream.of(type.getDeclaredFields()), Stream.of(type.getDeclaredBehaviors()))
                .filter(this::isTaught)
                .map(member -> Objects.requireNonNullElse(member.getGenericSignature(), member.getSignature()))
                // A program receives results, and the arguments of the interfaces that it implements.
                .map(signature -> type.isInterface() ? signature : signature.substring(signature.indexOf(')') + 1))
                .flatMap(signature -> TYPE_IN_SIGNATURE.matcher(signature).results())
                .forEach(found -> met.add(found.group(1).replace('/', '.')));
        for (String other : met) {
            teach(other);
        }
    }

    private static boolean isPublic(CtClass type) throws NotFoundException {
        return Modifier.isPublic(type.getModifiers())
                && !type.hasAnnotation(INTERNAL)
                && (type.getDeclaringClass() == null || isPublic(type.getDeclaringClass()));
    }

    private boolean isTaught(CtMember member) {
        boolean isVisible = Modifier.isPublic(member.getModifiers()) || Modifier.isProtected(member.getModifiers());
        boolean isNamed = member instanceof CtConstructor
                ? constructed.contains(member.getName().replaceAll(".*\\$", ""))
                : words.contains(member.getName());
        return isVisible && isNamed && !member.hasAnnotation(INTERNAL);
    }

    /** The binary and source incompatibilities of a build. */
    private Set<String> compare(List<Path> build) {
        Set<String> found = new TreeSet<>();
        for (JApiClass type : japicmp(build)) {
            String name = type.getFullyQualifiedName().substring(ROOT.length());
            forEachPart(type, (member, part) -> part.getCompatibilityChanges().stream()
                    .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                    // A superclass is compared by itself, where only its taught members count.
                    .filter(change -> !change.getType().name().endsWith("_IN_SUPERCLASS"))
                    .forEach(change -> found.add(name + member + " " + change.getType())));
        }
        return found;
    }

    /** Throws if a class that either side needs is missing. */
    private List<JApiClass> japicmp(List<Path> build) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.getFilters().getIncludes().add((ClassFilter) type -> taughtTypes.contains(type.getName()));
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

    /** Visits what japicmp can report on a type and its taught members. A class that is gone counts once, not with each member. */
    private void forEachPart(JApiClass type, BiConsumer<String, JApiCompatibility> visitor) {
        visitor.accept("", type);
        if (type.getNewClass().isEmpty()) {
            return;
        }
        visitor.accept("", type.getSuperclass());
        type.getGenericTemplates().forEach(template -> visitor.accept("", template));
        type.getInterfaces().forEach(face -> visitor.accept(":" + simple(face.getFullyQualifiedName()), face));
        type.getFields().stream()
                .filter(field -> field.getOldFieldOptional().map(this::isTaught).orElse(false))
                .forEach(field -> visitor.accept("#" + field.getName(), field));
        List<JApiBehavior> members = new ArrayList<>();
        type.getConstructors().stream()
                .filter(constructor -> constructor.getOldConstructor().map(this::isTaught).orElse(false))
                .forEach(members::add);
        // A new method counts too: an abstract one breaks existing implementations.
        type.getMethods().stream()
                .filter(method -> method.getOldMethod().map(this::isTaught).orElse(true))
                .forEach(method -> {
                    members.add(method);
                    visitor.accept(signature(method), method.getReturnType());
                });
        for (JApiBehavior member : members) {
            String signature = signature(member);
            visitor.accept(signature, member);
            member.getParameters().forEach(parameter -> visitor.accept(signature, parameter));
            member.getGenericTemplates().forEach(template -> visitor.accept(signature, template));
        }
    }

    /** The build with {@code Trader.poll} removed, to prove that the check can fail. */
    private List<Path> withoutPoll(List<Path> build) throws IOException, NotFoundException, CannotCompileException {
        Path original = build.stream()
                .filter(jar -> jar.getFileName().toString().startsWith("tallystick-client-api-"))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("cli/target/lib has no jar of tallystick-client-api"));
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
        return build.stream().map(jar -> jar.equals(original) ? copy : jar).toList();
    }

    private static String signature(JApiBehavior member) {
        return member.getParameters().stream()
                .map(parameter -> simple(parameter.getType()))
                .collect(Collectors.joining(",", "#" + simple(member.getName()) + "(", ")"));
    }

    private static String simple(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
