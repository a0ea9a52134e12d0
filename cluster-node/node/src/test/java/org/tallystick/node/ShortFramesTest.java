package org.tallystick.node;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.client.AeronCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.testing.TestNode;

/** A client whose channel has frames shorter than an answer gets its answers, and does no harm. */
@Timeout(60)
class ShortFramesTest {
    @TempDir
    Path folder;

    @Test
    void shouldSendReportsInSeveralFrames() {
        try (TestNode node = TestNode.start(folder)) {
            node.egressChannel("aeron:ipc?term-length=1m|mtu=192|alias=egress")
                    .open()
                    .bid(1, 10);
            assertNull(node.node.failure());
        }
    }

    @Test
    void shouldBearTheShortestFramesOverTheNetwork() {
        String endpoint = PeerArchive.freeEndpoint();
        List<Member> members = Member.parse(endpoint);
        NodeConfig config = NodeConfig.builder(folder)
                .durability(Durability.MEMORY)
                .member(0, members)
                .build();
        try (RunningNode node = new RunningNode(config).start();
                ClientDriver driver = ClientDriver.launch(Threading.AUTO);
                AeronCluster client = AeronCluster.connect(new AeronCluster.Context()
                        .aeronDirectoryName(driver.folder())
                        .ingressChannel("aeron:udp")
                        .ingressEndpoints(Member.ingressEndpoints(members))
                        .egressChannel(StatedSchema.addTo("aeron:udp?endpoint=localhost:0|mtu=64"))
                        .egressListener((session, timestamp, buffer, offset, length, header) -> {}))) {
            UnsafeBuffer nonsense = new UnsafeBuffer("nonsense".getBytes(StandardCharsets.US_ASCII));
            node.await(() -> client.offer(nonsense, 0, nonsense.capacity()) > 0);
            node.await(() -> client.pollEgress() > 0);
            assertTrue(node.node.isLeader());
        }
    }
}
