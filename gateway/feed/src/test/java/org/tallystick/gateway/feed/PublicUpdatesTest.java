package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.client.FrameReader;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.market.ReaderState;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.feed.NewerEventDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.EngineSession;

/** The bytes of the public feed's updates, on which all publishers must agree. */
final class PublicUpdatesTest {
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final List<String> items = new ArrayList<>();
    private final ReaderState state = new ReaderState();

    @Test
    void shouldPublishANewKindOfMarkWithASubstitute() {
        EngineSession session = publish(4);
        session.command(
                OperatorCommand.of("PriceGuardRequest").set("instrumentId", 1).set("maxJump", "10"));
        price(session, "IndexRequest", 1);

        assertEquals(
                "RulesUpgraded, AssetDefined, InstrumentDefined, ClearingSet, GIVEN 100, IndexSet, "
                        + "newer INDEX 109, COMPUTED 109, PriceGuardSet, PriceHeld",
                String.join(", ", items));
    }

    @Test
    void shouldPublishNoNewItemUnderVersion3() {
        publish(3);

        assertEquals("AssetDefined, InstrumentDefined, ClearingSet, GIVEN 100, IndexSet", String.join(", ", items));
    }

    /** The figures are those of release 0.5.0. Its snapshots hold packet numbers, which this build continues. */
    @Test
    void shouldKeepTheBytesAndNumbersOfUpdates() {
        EngineSession session = publish(6);
        CRC32 crc = new CRC32();
        state.onPacket(packet -> {
            crc.update(packet.byteArray(), packet.wrapAdjustment(), packet.capacity());
        });
        session.command(
                OperatorCommand.of("ProtectionRequest").set("instrumentId", 1).set("dynamicBand", "5"));
        session.tradingPhase(1, TradingPhase.CONTINUOUS);
        for (int id = 1; id <= 2; id++) {
            session.defineAccount(id, 1, "a" + id);
            session.command(OperatorCommand.of("DepositRequest")
                    .set("assetId", 2)
                    .set("accountId", id)
                    .set("amount", 1_000_000));
        }
        // Some of these sweeps need another packet only because of their substitute.
        for (int orders = 1; orders <= 60; orders++) {
            for (int i = 0; i < orders; i++) {
                session.order(1).account(1).buy(1).limit(108).send();
            }
            session.order(1).account(2).sell(orders).limit(108).send();
        }
        session.command(
                OperatorCommand.of("RenameRequest").set("instrumentId", 1).set("newSymbol", "NEW"));
        price(session, "IndexRequest", 111);
        session.command(
                OperatorCommand.of("PriceGuardRequest").set("instrumentId", 1).set("maxJump", "10"));
        price(session, "IndexRequest", 1);
        price(session, "FinalPriceRequest", 1);

        assertEquals("1987 e6405531", state.packetSeq() + " " + Long.toHexString(crc.getValue()));
    }

    private EngineSession publish(int rulesVersion) {

        state.onPacket(this::onPacket);
        EngineSession session = new EngineSession(new FrameReader(state.feed().input())::onFrame);
        session.open(GenesisParameters.of(7, ClockMode.FLOW, "OPERATOR").rulesVersion(rulesVersion));
        session.transactTimeNs(0);
        session.command(OperatorCommand.of("AssetDefinition")
                .set("newId", 2)
                .set("symbol", "USD")
                .set("decimals", 0));
        var tiers = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));
        session.defineClearedInstrument(
                1, "PERP", "", 0, 1, 0, 1, 1, 100, ClearingTerms.derivative(ClearingKind.PERPETUAL, 2, 0, 0, tiers));
        price(session, "MarkRequest", 100);
        price(session, "IndexRequest", 110);
        return session;
    }

    private static void price(EngineSession session, String command, long price) {
        session.command(OperatorCommand.of(command).set("instrumentId", 1).set("price", price));
    }

    private void onPacket(DirectBuffer packet) {
        for (int at = HEADER + FeedPacketDecoder.BLOCK_LENGTH; at < packet.capacity(); at += 2 + packet.getChar(at)) {
            items.add(text(packet, at + 2));
        }
    }

    private static String text(DirectBuffer item, int offset) {
        MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(item, offset);
        if (header.schemaId() == NewerEventDecoder.SCHEMA_ID) {
            assertEquals(NewerEventDecoder.TEMPLATE_ID, header.templateId());
            return "newer " + text(item, offset + HEADER + header.blockLength());
        }
        if (header.templateId() != MarkSetDecoder.TEMPLATE_ID) {
            return WireSchema.events().nameOf(header.templateId());
        }
        MarkSetDecoder mark = new MarkSetDecoder().wrapAndApplyHeader(item, offset, header);
        return mark.markKind() + " " + mark.price();
    }
}
