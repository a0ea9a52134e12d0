package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.testing.Fuzzing;

/** Any bytes as a shard file. {@code scripts/fuzz.sh} searches on. */
class ShardFileFuzzTest {
    static Stream<byte[]> samples() {
        return Stream.of("""
                        # two shards
                        shard.0.members=a0:20000,a1:20000,[::1]:20100
                        shard.0.feeds=a-feed:20009, b-feed:20009
                        shard.1.cluster : shard-1
                        """, "shard.7.cluster=../x\r\n").map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("samples")
    @FuzzTest
    void shouldReadOrRefuseAnyShardFile(byte[] bytes) throws IOException {
        Path file = Fuzzing.file(ShardFile.NAME, bytes);
        try {
            assertFalse(ShardFile.read(file).entries().isEmpty());
        } catch (IllegalArgumentException e) {
            Fuzzing.assertNamesCause(e, file);
        }
    }

    @Test
    void shouldReadOrRefuseMutatedSamples() {
        Fuzzing.mutate(1000, samples(), this::shouldReadOrRefuseAnyShardFile);
    }
}
