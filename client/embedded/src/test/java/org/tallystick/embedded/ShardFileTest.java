package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.node.Member;

class ShardFileTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldReadTheShardsInTheOrderOfTheirNumbers(String encoding) throws IOException {
        Files.writeString(
                folder.resolve(ShardFile.NAME),
                "\uFEFF# two\r\nshard.10.cluster = local \r\n\r\nshard.2.members=a:20000, b:20000\r\nshard.2.feeds=f:1, g:2",
                Charset.forName(encoding));

        assertEquals(
                List.of(
                        new ShardFile.Entry(2, Member.parse("a:20000,b:20000"), null, List.of("f:1", "g:2")),
                        new ShardFile.Entry(10, null, folder.resolve("local"), null)),
                ShardFile.read(folder).entries());
        assertEquals(Optional.of(10), ShardFile.numberOf(folder.resolve("local")));
        assertEquals(Optional.empty(), ShardFile.numberOf(folder.resolve("other")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | names no shard",
                "shard1.feed=a:1 | (did you mean shard.1.feeds?)",
                "shard.0.member=a:1 | line 1: expected shard.N.members",
                "shard.0.members=a:1;shard.0.members=b:1 | line 2: shard.0.members appears twice",
                "shard.4096.members=a:1 | number is 0 to 4095",
                "shard.0.feeds=a:1 | shard 0: needs either members or cluster",
                "shard.0.members=a:1;shard.0.cluster=b | shard 0: needs either members or cluster",
                "shard.1.members=a | shard 1: 'a' is not host:port",
                "shard.0.members=a:1,b:1;shard.1.members=b:1 | b:1 is named for shard 0 and again for shard 1",
                "shard.0.cluster=a;shard.1.cluster=./a | is named for shard 0 and again for shard 1"
            })
    void shouldSayWhatIsWrong(String lines, String problem) throws IOException {
        Path file = Files.writeString(folder.resolve("shards"), lines.replace(';', '\n'));

        String message = assertThrows(IllegalArgumentException.class, () -> ShardFile.read(file))
                .getMessage();

        assertTrue(message.startsWith(file.toString()) && message.contains(problem), message);
    }
}
