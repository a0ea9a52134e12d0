package org.tallystick.client.market;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.client.FrameReader;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.EngineSession;

class PacketSequenceTest {
    private final ReaderState source = new ReaderState();
    private final EngineSession session =
            new EngineSession(new FrameReader(source.feed().input())::onFrame);
    private final PacketSequence reader = new PacketSequence(new MarketFeed().state(), () -> 0);

    @Test
    void shouldPassOverASnapshotThatNoUpdateContinues() {
        session.open(GenesisParameters.of(7, ClockMode.FLOW, "OPERATOR"));
        session.transactTimeNs(0);
        session.defineInstrument(1, "ABC", "", InstrumentKind.SPOT, 2, 1, 0, 1, 1, 1000);
        DirectBuffer leftOver = snapshot();
        session.tradingPhase(1, TradingPhase.CONTINUOUS);
        DirectBuffer older = snapshot();
        source.onPacket(packet -> reader.onUpdate(packet, 0, packet.capacity()));
        session.tradingPhase(1, TradingPhase.HALTED);

        reader.snapshots().onPacket(leftOver, 0, leftOver.capacity());
        assertFalse(reader.isInStep());
        reader.snapshots().onPacket(older, 0, older.capacity());
        assertTrue(reader.isInStep());
    }

    private DirectBuffer snapshot() {
        return source.packets.snapshot(source.kept()).nextPacket(source.packetSeq(), 0, 7);
    }
}
