package org.tallystick.terminal.venue;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.testing.Fuzzing;
import org.tallystick.venue.ConfFile;
import org.tallystick.venue.VenueFile;

/** Any bytes as a venue file. {@code scripts/fuzz.sh} searches on. */
class VenueFileFuzzTest {
    private static final Path FILE = Path.of("venue.conf");

    static Stream<byte[]> samples() {
        return Stream.of("""
                        nodes = 3 # a comment
                        shards = 2
                        ports = 21000
                        heap = 512m
                        http = 127.0.0.1:8080, [::1]:8081
                        http.options = --url "a b" 'c'
                        fix = 9878
                        binary = on
                        backup = "my backup"
                        retention = 30d
                        export = duckdb:store.db
                        instruments = ABC, XYZ
                        node.warmUp = off
                        """, "nodes=1\r\nfeeds=off\r\n").map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("samples")
    @FuzzTest
    void shouldReadOrRefuseAnyVenueFile(byte[] bytes) {
        try {
            ConfFile conf = new ConfFile(FILE, new String(bytes, StandardCharsets.UTF_8));
            assertTrue(new VenueFile(conf).nodes > 0);
            conf.values().keySet().forEach(conf::words);
        } catch (IllegalArgumentException e) {
            Fuzzing.assertNamesCause(e, FILE);
        }
    }

    @Test
    void shouldReadOrRefuseMutatedSamples() {
        Fuzzing.mutate(500, samples(), this::shouldReadOrRefuseAnyVenueFile);
    }
}
