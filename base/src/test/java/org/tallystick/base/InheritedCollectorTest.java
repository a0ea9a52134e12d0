package org.tallystick.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class InheritedCollectorTest {
    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void shouldFindAndRemoveOnlyTheCollector(String variable) {
        ProcessBuilder builder = new ProcessBuilder();
        builder.environment().clear();
        builder.environment().put(variable, "-XX:+UseMaximumCompactionOnSystemGC\t'-XX:+UseG1GC'");
        assertEquals(Optional.of("-XX:+UseG1GC"), InheritedCollector.in(builder.environment()));
        assertEquals(
                Map.of(variable, "-XX:+UseMaximumCompactionOnSystemGC\t"),
                InheritedCollector.removeFrom(builder).environment());
    }
}
