package org.tallystick.gateway.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.client.FrameReader;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.transport.ReaderLink;
import org.tallystick.codecs.EntryIds;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.ExecutionReportEncoder;
import org.tallystick.codecs.entry.MmpReportEncoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MarkSetEncoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.events.MmpResetEncoder;
import org.tallystick.codecs.events.ReferencePriceSetDecoder;
import org.tallystick.codecs.feed.FeedPacketDecoder;
import org.tallystick.codecs.feed.NewerEventDecoder;
import org.tallystick.codecs.feed.OwnRecordEncoder;
import org.tallystick.codecs.feed.OwnTransactionEncoder;
import org.tallystick.codecs.feed.ReaderFrame;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.EngineSession;

/** What a reader of schema version 2 or 3 finds on the public feed and in a participant's view. */
final class OlderReadersTest {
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

    @Test
    void shouldEndAViewOnlyWhenItWouldBeWrong() {
        EngineSession session = publish(4);
        state.onPacket(packet -> {});
        items.clear();
        OlderView view = new OlderView(state, 1);
        state.feed().tap((seq, topic, templateId, buffer, offset, length) -> {
            if (view.isWrongAfter(templateId, buffer, offset)) {
                items.add(WireSchema.events().nameOf(templateId));
            }
        });
        session.defineAccount(1, 1, "a");
        session.command(OperatorCommand.of("DepositRequest")
                .set("assetId", 2)
                .set("accountId", 1)
                .set("amount", 1_000));
        session.command(
                OperatorCommand.of("AmendRequest").set("instrumentId", 1).set("tickSize", 2));
        session.command(
                OperatorCommand.of("AmendRequest").set("instrumentId", 1).set("tickSize", 1));
        session.command(
                OperatorCommand.of("RenameRequest").set("instrumentId", 1).set("newSymbol", "NEW"));
        session.tradingPhase(1, TradingPhase.CONTINUOUS);
        assertEquals(List.of(), items);

        session.order(1).account(1).buy(1).limit(101).send();
        session.defineInstrument(3, "PERP", "", InstrumentKind.SPOT, 0, 1, 0, 1, 1, 100);

        assertEquals(List.of("OrderAccepted", "InstrumentDefined"), items);
    }

    @Test
    void shouldMoveAnchoredBandsBackAndSaveNoNewWorkingState() {
        EngineSession session = publish(5);
        state.onPacket(packet -> {});
        session.command(
                OperatorCommand.of("ProtectionRequest").set("instrumentId", 1).set("dynamicBand", "5"));
        session.tradingPhase(1, TradingPhase.CONTINUOUS);
        for (int id = 1; id <= 2; id++) {
            session.defineAccount(id, 1, "a" + id);
            session.command(OperatorCommand.of("DepositRequest")
                    .set("assetId", 2)
                    .set("accountId", id)
                    .set("amount", 1_000));
        }
        session.order(1).account(1).sell(1).stop(108).reduceOnly().send();
        session.order(1).account(1).buy(1).limit(108).send();
        session.order(1).account(2).sell(1).limit(108).send();

        int entriesEnd = state.changedEntries().capacity();
        DirectBuffer older = state.changedEntries(3);
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        assertEquals(
                NewerEventDecoder.TEMPLATE_ID,
                header.wrap(older, entriesEnd + 2).templateId());
        int substitute = entriesEnd + 2 + older.getChar(entriesEnd) + 2;
        assertEquals(
                110,
                new ReferencePriceSetDecoder()
                        .wrapAndApplyHeader(older, substitute, header)
                        .price());
        assertEquals(List.of(Standing.ELECTED, Standing.AT_BAND), List.of(savedStanding(3), savedStanding(4)));
    }

    private Standing savedStanding(int schemaVersion) {
        return MarketFeed.restore(state.saveViewOf(1, schemaVersion))
                .market()
                .book(1)
                .waitingOrders()
                .get(0)
                .standing();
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

    @ParameterizedTest
    @EnumSource(names = {"PAST", "TRANSACTION"})
    void shouldReplaceNewValuesInEveryFrameOfAView(ReaderFrame kind) {
        ByteBuffer sent = frames(kind, MarkKind.TERMS, MarkKind.FUNDING, MarkKind.UPGRADE);

        new OlderFrames(2, false).downgrade(sent);

        assertEquals(frames(kind, MarkKind.COMPUTED, MarkKind.FUNDING, MarkKind.COMPUTED), sent);
    }

    @Test
    void shouldSaveNoNewFlags() {
        EngineSession session = publish(5);
        state.onPacket(packet -> {});
        session.defineAccount(1, 1, "a");
        session.defineInstrument(3, "ABC", "", InstrumentKind.SPOT, 0, 1, 0, 1, 1, 100);
        session.tradingPhase(3, TradingPhase.CONTINUOUS);
        session.order(3)
                .account(1)
                .buy(1)
                .limit(9)
                .postOnly()
                .mmp()
                .keepOnDisconnect()
                .send();

        for (int version = 2; version <= 4; version++) {
            var order = MarketFeed.restore(state.saveViewOf(1, version))
                    .book("ABC")
                    .bestBid()
                    .first();
            assertEquals(version < 4 ? 0b1 : 0b110_0001, order.flags());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PAST", "TRANSACTION"})
    void shouldRemoveEntryIdsNewFlagsAndNewMessages(ReaderFrame kind) {
        byte[] trigger =
                record(new MmpReportEncoder(), MmpReportEncoder.BLOCK_LENGTH).byteArray();
        byte[] reset =
                record(new MmpResetEncoder(), MmpResetEncoder.BLOCK_LENGTH).byteArray();
        ByteBuffer sent = twoFrames(kind, execution(true), trigger, execution(false), execution(true), reset);

        new OlderFrames(3, false).downgrade(sent);

        assertEquals(twoFrames(kind, execution(false), execution(false), execution(false)), sent);
    }

    private static byte[] execution(boolean isNew) {
        ExecutionReportEncoder report = new ExecutionReportEncoder();
        UnsafeBuffer bytes = record(report, EntryIds.offset(0) + (isNew ? EntryIds.LENGTH : 0));
        report.orderId(7).cancelReason(isNew ? CancelReason.MMP_TRIGGERED : CancelReason.MASS_CANCEL);
        report.flags().postOnly(true).mmp(isNew).keepOnDisconnect(isNew);
        return bytes.byteArray();
    }

    private static UnsafeBuffer record(MessageEncoderFlyweight message, int blockLength) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[OwnRecordEncoder.BLOCK_LENGTH + HEADER + blockLength]);
        int at = new OwnRecordEncoder().wrap(bytes, 0).length(bytes.capacity()).limit();
        new MessageHeaderEncoder()
                .wrap(bytes, at)
                .blockLength(blockLength)
                .templateId(message.sbeTemplateId())
                .schemaId(message.sbeSchemaId());
        message.wrap(bytes, at + HEADER);
        return bytes;
    }

    private static ByteBuffer twoFrames(ReaderFrame kind, byte[]... records) {
        int begin = kind == ReaderFrame.PAST ? 0 : OwnTransactionEncoder.BLOCK_LENGTH;
        ByteBuffer content = ByteBuffer.allocate(1024).position(begin);
        List.of(records).forEach(content::put);
        if (begin > 0) {
            new OwnTransactionEncoder().wrap(new UnsafeBuffer(content), 0).recordsLength(content.position() - begin);
            // In place of the items.
            content.putLong(42);
        }
        byte[] bytes = Arrays.copyOf(content.array(), content.position());
        return ByteBuffer.allocate(4096)
                .put(ReaderLink.frame(kind, bytes))
                .put(ReaderLink.frame(kind, bytes))
                .flip();
    }

    private static ByteBuffer frames(ReaderFrame kind, MarkKind... marks) {
        int begin = kind == ReaderFrame.PAST ? 0 : OwnTransactionEncoder.BLOCK_LENGTH;
        int length = OwnRecordEncoder.BLOCK_LENGTH + HEADER + MarkSetEncoder.BLOCK_LENGTH;
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[begin + length]);
        if (begin > 0) {
            new OwnTransactionEncoder().wrap(bytes, 0).recordsLength(length);
        }
        int event = new OwnRecordEncoder().wrap(bytes, begin).length(length).limit();
        ByteBuffer frames = ByteBuffer.allocate(1024);
        for (MarkKind mark : marks) {
            new MarkSetEncoder()
                    .wrapAndApplyHeader(bytes, event, new MessageHeaderEncoder())
                    .markKind(mark);
            frames.put(ReaderLink.frame(kind, bytes.byteArray()));
        }
        return frames.flip();
    }
}
