package org.tallystick.terminal;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The modules' one-way arrows: what each package may see of the others. Nothing sees the terminal. */
class ModuleArrowsTest {
    private static JavaClasses all;

    @BeforeAll
    static void importClasses() {
        // Rules ask for packages alone, so classes of others need not be read.
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
        all = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> !location.contains("-tests.jar"))
                .importPackages("org.tallystick");
    }

    @ParameterizedTest(name = "{0} sees of ours: {1}; of Aeron: {2}")
    @CsvSource({
        "codecs,   '',                                    false",
        "engine,   'codecs',                              false",
        "node,     'codecs engine',                       true",
        "client,   'codecs',                              true",
        "embedded, 'codecs engine node client',           true",
        "flow,     'codecs engine node client embedded',  false",
        "connector, 'codecs client',                      false",
        "archive,  'codecs engine node client embedded',  true",
        "gateway,  'codecs engine node client embedded archive', false",
        "perf,     'codecs engine node client embedded flow archive gateway', true",
        "terminal, 'codecs engine node client embedded flow perf archive gateway', false",
    })
    void shouldSeeOnlyWhatItMay(String module, String others, boolean aeron) {
        List<String> allowed = new ArrayList<>(List.of(
                "java..",
                "javax..",
                "org.w3c.dom..",
                "org.xml.sax..",
                "org.agrona..",
                "org.HdrHistogram..",
                "picocli..",
                "org.tallystick." + module + ".."));
        for (String other : others.split(" ")) {
            if (!other.isEmpty()) {
                allowed.add("org.tallystick." + other + "..");
            }
        }
        if (aeron) {
            allowed.add("io.aeron..");
        }
        if (module.equals("node")) {
            allowed.addAll(List.of("com.sun.net.httpserver..", "com.sun.management.."));
        }
        if (List.of("flow", "connector", "archive", "gateway", "perf", "terminal")
                .contains(module)) {
            allowed.add("com.fasterxml.jackson..");
        }
        if (module.equals("gateway")) {
            allowed.add("org.eclipse.jetty..");
        }
        if (module.equals("terminal")) {
            allowed.add("org.jline..");
        }
        if (module.equals("flow")) {
            allowed.add("com.github.luben.zstd..");
        }
        if (module.equals("archive")) {
            allowed.addAll(List.of("org.duckdb..", "org.postgresql.."));
        }
        if (module.equals("perf")) {
            allowed.addAll(
                    List.of("com.sun.management..", "com.sun.tools.attach..", "org.openjdk.jmh..", "exchange.core2.."));
        }
        classes()
                .that()
                .resideInAPackage("org.tallystick." + module + "..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(allowed.toArray(String[]::new))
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
    void shouldLetRowsAndStoresKnowNothingOfWhereEventsComeFrom() {
        classes()
                .that()
                .resideInAnyPackage("org.tallystick.archive.table..", "org.tallystick.archive.store..")
                .should()
                .onlyDependOnClassesThat()
                .resideOutsideOfPackages(
                        "org.tallystick.archive.export..",
                        "org.tallystick.archive.reconcile..",
                        "org.tallystick.archive.source..")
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
}
