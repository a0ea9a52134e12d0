package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that connects and names no channel for its answers gets none, and does no harm. */
@Timeout(60)
@Tag("slow")
class ResponseChannelTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nonsense",
                "aeron:udp",
                "aeron:udp?endpoint=",
                "aeron:ipc",
                "aeron:udp?endpoint=127.0.0.1:1|mtu=x"
            })
    void shouldRunOn(String responseChannel) {
        List<Member> members = Member.parse(PeerArchive.freeEndpoint());
        NodeConfig config = NodeConfig.builder(folder)
                .durability(Durability.MEMORY)
                .member(0, members)
                .build();
        try (RunningNode node = new RunningNode(config).start();
                ClientDriver driver = ClientDriver.launch(Threading.AUTO);
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.folder()));
                Publication ingress = aeron.addExclusivePublication(
                        "aeron:udp?endpoint=" + members.get(0).ingress(),
                        AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT)) {
            UnsafeBuffer request = new UnsafeBuffer(new byte[1024]);
            SessionConnectRequestEncoder encoder = new SessionConnectRequestEncoder()
                    .wrapAndApplyHeader(request, 0, new MessageHeaderEncoder())
                    .correlationId(1)
                    .responseStreamId(102)
                    .version(AeronCluster.Configuration.PROTOCOL_SEMANTIC_VERSION)
                    .responseChannel(responseChannel)
                    .putEncodedCredentials(new byte[0], 0, 0)
                    .clientInfo("");
            int length = MessageHeaderEncoder.ENCODED_LENGTH + encoder.encodedLength();
            node.await(() -> ingress.offer(request, 0, length) > 0);

            long commands = node.node.commitPosition();
            node.await(() -> node.node.commitPosition() > commands + 500);

            assertNull(node.node.failure());
        }
    }
}
