package org.tallystick.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.transport.FeedQuestion;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.node.Member;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;
import org.tallystick.testing.TestJvm;

/** The clients of a shard start before its names resolve. They run in a JVM whose names stand in a file. */
@Timeout(120)
@Tag("process")
class UnknownNamesTest {
    @TempDir
    private Path folder;

    /** Its arguments are the file of names, and the first port of a member that does not run. */
    public static void main(String... arguments) throws IOException {
        List<Member> members = Member.parse("node.test:" + arguments[1]);
        try (RemoteExchange shard = RemoteExchange.at(members).shard(1).open();
                ExchangeConnection connection = shard.open("", new ConnectionListener() {});
                EventStreamReader reader = shard.events((seq, topic, templateId, buffer, offset, length) -> {});
                MarketFeed feed = new MarketFeed().connect(shard.publicFeedConfig())) {
            Runnable poll = () -> {
                connection.poll();
                reader.poll();
                feed.poll();
                Polling.pause();
            };
            Polling.await(() -> isUnknown(connection.lastFailure()) && isUnknown(reader.lastFailure()), poll);
            assertTrue(askFeed(shard).endsWith("its host is not known"));

            Files.writeString(Path.of(arguments[0]), "127.0.0.1 node.test\n");

            Polling.await(() -> !isUnknown(connection.lastFailure()) && !isUnknown(reader.lastFailure()), poll);
            String failure = connection.lastFailure().getMessage();
            assertTrue(failure.contains("endpoint=127.0.0.1:"), failure);
            assertFalse(askFeed(shard).endsWith("its host is not known"));
        }
    }

    private static boolean isUnknown(RuntimeException failure) {
        return failure != null && failure.getMessage().contains("none of the hosts");
    }

    private static String askFeed(RemoteExchange shard) {
        try (FeedQuestion question =
                new FeedQuestion(shard.eventStreamConfig(), ReaderLink.request(ReaderRequestKind.MARKET_STATE))) {
            question.await();
            return question.failures();
        }
    }

    @Test
    void shouldGoOnUntilTheNamesResolve() throws Exception {
        Path hosts = Files.writeString(folder.resolve("hosts"), "");
        Process process = TestJvm.of(
                        List.of("-Djdk.net.hosts.file=" + hosts),
                        UnknownNamesTest.class,
                        hosts.toString(),
                        Integer.toString(TestPorts.next()))
                .redirectErrorStream(true)
                .start();
        try {
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.waitFor(), said);
        } finally {
            process.destroyForcibly();
        }
    }
}
