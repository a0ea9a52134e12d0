package org.tallystick.terminal;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The modules' one-way arrows: what each module's pom may declare, and what its classes may use. */
class ModuleArrowsTest {
    private static final String JACKSON = " com.fasterxml.jackson";

    /** From the bottom up. Nothing may use the command line. */
    private static final List<Arrows> MODULES = List.of(
            new Arrows("base", "base", "", ""),
            new Arrows("metrics", "metrics", "", "io.prometheus"),
            new Arrows("codecs", "codecs", "", ""),
            new Arrows("cluster-node/engine", "engine", "codecs", ""),
            new Arrows(
                    "cluster-node/node",
                    "node",
                    "metrics codecs engine",
                    "io.aeron org.mozilla.universalchardet ch.qos.logback.core com.sun.net.httpserver com.sun.management"),
            new Arrows("client/api", "client-api", "codecs", "io.aeron"),
            new Arrows("client/admin", "admin", "codecs client-api", ""),
            new Arrows("client/embedded", "embedded", "codecs engine node client-api", "io.aeron"),
            new Arrows(
                    "research",
                    "flow",
                    "codecs engine node client-api embedded",
                    "org.HdrHistogram com.github.luben.zstd org.apache.commons.compress de.siegmar.fastcsv" + JACKSON),
            new Arrows("client/connector", "connector", "codecs client-api", JACKSON),
            new Arrows("client/examples", "examples", "codecs client-api embedded", ""),
            new Arrows(
                    "archive-tools/store",
                    "store",
                    "codecs client-api",
                    "org.duckdb org.postgresql jdk.net org.apache.parquet com.github.luben.zstd com.fasterxml.jackson"),
            new Arrows(
                    "archive-tools",
                    "archive-tools",
                    "codecs engine node client-api embedded store",
                    "io.aeron" + JACKSON),
            new Arrows("gateway/common", "gateway-common", "metrics codecs client-api", "org.slf4j" + JACKSON),
            new Arrows("gateway/feed", "feed", "metrics codecs client-api gateway-common", ""),
            new Arrows(
                    "gateway/binary",
                    "binary",
                    "metrics codecs client-api gateway-common",
                    "io.aeron io.netty org.slf4j"),
            new Arrows(
                    "gateway/fix",
                    "fix",
                    "metrics codecs client-api gateway-common",
                    "quickfix org.apache.mina org.slf4j"),
            new Arrows(
                    "gateway/http",
                    "gateway",
                    "metrics codecs client-api admin store gateway-common",
                    "org.eclipse.jetty com.sun.management" + JACKSON),
            new Arrows(
                    "supervisor",
                    "supervisor",
                    "codecs node client-api admin embedded store archive-tools gateway-common",
                    JACKSON),
            new Arrows(
                    "perf",
                    "perf",
                    "codecs engine node client-api embedded flow store archive-tools gateway-common feed gateway fix binary",
                    "io.aeron org.HdrHistogram com.sun.management com.sun.tools.attach org.openjdk.jmh exchange.core2"
                            + " org.eclipse.collections net.openhft quickfix org.apache.mina io.netty" + JACKSON),
            new Arrows(
                    "cli",
                    "terminal",
                    "metrics codecs engine node client-api embedded flow connector store archive-tools feed gateway fix perf"
                            + " admin gateway-common binary supervisor",
                    "org.HdrHistogram picocli org.jline me.tongfei.progressbar ch.qos.logback quickfix" + JACKSON));

    private static final String FOR_ALL = "java javax org.w3c.dom org.xml.sax org.agrona ";
    private static final Pattern DEPENDENCY = Pattern.compile(
            "(?s)<dependency>\\s*<groupId>org.tallystick</groupId>\\s*<artifactId>tallystick-([^<]*)<(.*?)</dependency>");

    /** The packages of the generated codecs, which have no source in the repository. */
    private static final Set<String> GENERATED = Set.of(
            "org.tallystick.codecs.entry",
            "org.tallystick.codecs.events",
            "org.tallystick.codecs.feed",
            "org.tallystick.codecs.gateway",
            "org.tallystick.codecs.snapshot",
            "org.tallystick.codecs.types");

    private static final Map<String, String> MODULE_OF_FILE = new HashMap<>();
    private static JavaClasses all;

    /**
     * What a module may use.
     *
     * @param name of its artifact, after {@code tallystick-}
     * @param modules the names of ours, besides base
     * @param libraries the packages of others
     */
    private record Arrows(String folder, String name, String modules, String libraries) {
        @Override
        public String toString() {
            return folder;
        }
    }

    static List<Arrows> modules() {
        return MODULES;
    }

    /** Later tests of this process ask for full collections, which would walk all these classes each time. */
    @AfterAll
    static void forgetClasses() {
        all = null;
    }

    @BeforeAll
    static void importClasses() throws IOException {
        Map<String, String> names = MODULES.stream().collect(Collectors.toMap(Arrows::folder, Arrows::name));
        MainSource.all().forEach((file, source) -> MODULE_OF_FILE.put(file, names.get(source.module())));
        // Rules ask for names alone, so classes of others need not be read.
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
        all = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("org.tallystick")
                .that(DescribedPredicate.describe(
                        "product", type -> !moduleOf(type).isEmpty()));
    }

    @Test
    void shouldListEveryModule() throws IOException {
        assertEquals(
                new TreeSet<>(MainSource.modules()),
                MODULES.stream().map(Arrows::folder).collect(Collectors.toCollection(TreeSet::new)));
    }

    @ParameterizedTest
    @MethodSource("modules")
    void shouldDeclareOnlyWhatItMayUse(Arrows module) throws IOException {
        String pom = Files.readString(MainSource.ROOT.resolve(module.folder).resolve("pom.xml"));

        List<String> forbidden = DEPENDENCY
                .matcher(pom)
                .results()
                .filter(found -> !found.group(2).contains("<scope>test</scope>"))
                .map(found -> found.group(1))
                .filter(name -> !words("base " + module.modules).contains(name))
                // The gateway only loads a service from them.
                .filter(name -> !(module.name.equals("gateway") && name.equals("archive-tools")))
                .toList();

        assertEquals(List.of(), forbidden);
    }

    @ParameterizedTest
    @MethodSource("modules")
    void shouldUseOnlyWhatItMay(Arrows module) {
        Set<String> ours = words("base " + module.name + " " + module.modules);
        String[] libraries = words(FOR_ALL + module.libraries).stream()
                .map(name -> name + "..")
                .toArray(String[]::new);

        classes()
                .that(isIn(Set.of(module.name)))
                .should()
                .onlyDependOnClassesThat(isIn(ours).or(JavaClass.Predicates.resideInAnyPackage(libraries)))
                // The examples are not on this class path. Their pom limits what they can use.
                .allowEmptyShould(module.name.equals("examples"))
                .check(all);
    }

    @Test
    void shouldKeepDatabasesInThePackageOfStores() {
        classes()
                .that()
                .resideInAPackage("org.tallystick..")
                .and()
                .resideOutsideOfPackage("org.tallystick.archive.store..")
                .should()
                .onlyDependOnClassesThat()
                .resideOutsideOfPackages("org.duckdb..", "org.postgresql..")
                .check(all);
    }

    @Test
    void shouldKeepFixAndTheDemoOutOfTheHttpGatewaysLogin() {
        classes()
                .that()
                .haveNameMatching(".*(\\.fix\\.|\\.Fix[A-Z]|\\.perf\\.|Demo|GatewayOptions).*")
                .should()
                .onlyDependOnClassesThat()
                .resideOutsideOfPackage("org.tallystick.gateway.door..")
                .check(all);
    }

    @Test
    void shouldNotLetAClientSeeAServer() {
        classes()
                .that()
                .resideInAPackage("org.tallystick.client..")
                .should()
                .onlyDependOnClassesThat()
                .resideOutsideOfPackages("io.aeron.driver..", "io.aeron.cluster.service..")
                .check(all);
    }

    private static DescribedPredicate<JavaClass> isIn(Set<String> modules) {
        return DescribedPredicate.describe("are in " + modules, type -> modules.contains(moduleOf(type)));
    }

    /** The module that has the source of a class; empty if it is no class of the product. */
    private static String moduleOf(JavaClass type) {
        String name = type.getBaseComponentType().getName();
        int nested = name.indexOf('$');
        String file = nested < 0 ? name : name.substring(0, nested);
        return MODULE_OF_FILE.getOrDefault(
                file, GENERATED.contains(type.getBaseComponentType().getPackageName()) ? "codecs" : "");
    }

    private static Set<String> words(String text) {
        return Stream.of(text.split(" ")).filter(word -> !word.isEmpty()).collect(Collectors.toSet());
    }
}
