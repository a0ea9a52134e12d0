package org.tallystick.node.internal;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaStaticInitializer;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.aeron.cluster.ConsensusModule;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every reflective lookup of the node is in a static initializer of this package, and resolves. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InternalsTest {
    private static final String INTERNAL = Lookups.class.getPackageName();
    private static final String BY_NAME =
            "Class[.](forName|newInstance|getDeclared|getField|getMethod|getConstructor)|ClassLoader[.]loadClass"
                    + "|invoke[.]MethodHandles";
    private static final Pattern LOOKUP = Pattern.compile("java[.]lang[.](" + BY_NAME + ")");
    private static final Pattern REFLECTION = Pattern.compile("java[.]lang[.](" + BY_NAME
            + "|reflect[.]|invoke[.]|StackWalker|StackTraceElement[.]get(Class|Method)Name)"
            + "|org[.]agrona[.]UnsafeApi|sun[.]|jdk[.]internal[.]");

    private final JavaClasses node = ArchConfiguration.withThreadLocalScope(configuration -> {
        configuration.setResolveMissingDependenciesFromClassPath(false);
        return new ClassFileImporter()
                .importUrl(Lookups.class.getProtectionDomain().getCodeSource().getLocation());
    });

    Stream<Class<?>> accessors() {
        return node.stream()
                .filter(type -> type.getPackageName().equals(INTERNAL))
                .filter(type -> type.getStaticInitializer().isPresent())
                .map(JavaClass::reflect);
    }

    @ParameterizedTest
    @MethodSource("accessors")
    void shouldResolveEveryLookup(Class<?> accessor) throws IllegalAccessException {
        assumeTrue(accessor != JdkDatagrams.class
                || JdkDatagrams.CHECKED_JAVAS.contains(Runtime.version().feature()));
        MethodHandles.Lookup inside = MethodHandles.privateLookupIn(accessor, MethodHandles.lookup());
        for (Field field : accessor.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers())) {
                Object value = inside.unreflectVarHandle(field).get();
                assertNotNull(value, field.toString());
                if (value instanceof Lookups lookups) {
                    lookups.require();
                }
            }
        }
    }

    @Test
    void shouldExpectTheAeronOfTheBuild() {
        assertEquals(
                ElectionInternals.AERON_VERSION,
                ConsensusModule.class.getPackage().getImplementationVersion());
    }

    @Test
    void shouldNameEveryFailedLookup() {
        Lookups lookups = new Lookups();
        lookups.field("io.aeron.Removed", "id", long.class);
        lookups.field("io.aeron.Image", "correlationId", int.class);
        lookups.method("io.aeron.Image", "position", String.class);
        lookups.constant("io.aeron.cluster.ElectionState", "REMOVED");

        String message =
                assertThrows(IllegalStateException.class, lookups::require).getMessage();

        for (String name : List.of("Removed.id", "Image.correlationId", "Image.position", "ElectionState.REMOVED")) {
            assertTrue(message.contains(name), message);
        }
    }

    @Test
    void shouldUseNoReflectionElsewhere() {
        noClasses()
                .that()
                .resideOutsideOfPackage(INTERNAL)
                .should()
                .accessTargetWhere(describe("it is reflection", access -> targets(access, REFLECTION)))
                .check(node);
    }

    /** A later lookup would escape {@link #shouldResolveEveryLookup}. */
    @Test
    void shouldLookUpOnlyInStaticInitializers() {
        noClasses()
                .should()
                .accessTargetWhere(describe("it is a late lookup", access -> targets(access, LOOKUP) && isLate(access)))
                .check(node);
    }

    private static boolean targets(JavaAccess<?> access, Pattern members) {
        return members.matcher(access.getTarget().getFullName()).lookingAt();
    }

    /** Whether any chain of calls that leads here begins outside a static initializer of this package. */
    private static boolean isLate(JavaAccess<?> access) {
        if (access.getOrigin() instanceof JavaStaticInitializer) {
            return !access.getOriginOwner().getPackageName().equals(INTERNAL);
        }
        var callers = access.getOrigin().getAccessesToSelf();
        return callers.isEmpty() || callers.stream().anyMatch(InternalsTest::isLate);
    }
}
