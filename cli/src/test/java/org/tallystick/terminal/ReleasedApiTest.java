package org.tallystick.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.export.EventRows;
import org.tallystick.archive.export.ExportFeed;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.query.Reasons;
import org.tallystick.archive.source.EngineTime;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportOptions;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.archive.table.RowSink;
import org.tallystick.client.EventHandler;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.embedded.EmbeddedConfig;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.FlowWriter;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.run.EmbeddedAccess;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.node.Durability;
import org.tallystick.node.NodeConfig;

/** A program written against release bff2a80. It uses nothing that came later. */
@SuppressWarnings("deprecation")
final class ReleasedApiTest {
    @TempDir
    private Path folder;

    @Test
    void shouldUseFlowColumnsAsAnEnum() {
        assertEquals(
                List.of("min_qty", "trail_offset", "trail_unit"),
                FlowColumn.headers(EnumSet.range(FlowColumn.valueOf("MIN_QTY"), FlowColumn.TRAIL_UNIT)));
    }

    @Test
    void shouldWriteAndReadTheFieldsOfARow() throws IOException {
        Instruments instruments = new Instruments(List.of(new InstrumentSpec("ABC", 2, 1, 0, 1)));
        Path file = folder.resolve("flow.csv");
        FlowRow row = new FlowRow();
        row.action = FlowAction.NEW;
        row.clOrdId = 1;
        row.side = Side.BUY;
        row.price = 10_00;
        row.qty = 10;
        row.expireNs = 99;
        row.minQty = 2;
        row.trailOffset = 3;
        row.trailUnit = TrailUnit.TICKS;
        row.pegType = PegType.MID;
        row.pegOffset = -4;
        row.selfTrade = SelfTradePrevention.DECREMENT;
        row.selfTradeGroup = 5;
        try (FlowWriter writer = FlowWriter.create(file, instruments, FlowColumn.values())) {
            writer.write(row);
        }
        FlowRow read = new FlowRow();
        try (FlowReader reader = FlowReader.open(file, instruments)) {
            assertTrue(reader.read(read));
        }

        assertTrue(Files.readString(file).contains(",99,2,3,TICKS,MID,-4,DECREMENT,5,"));
        assertEquals(
                List.of(99L, 2L, 3L, -4L, 5L),
                List.of(read.expireNs, read.minQty, read.trailOffset, read.pegOffset, read.selfTradeGroup));
        assertEquals("TICKS MID DECREMENT", read.trailUnit + " " + read.pegType + " " + read.selfTrade);
        read.minQty = FlowRow.TOO_MANY_DECIMALS;
        assertTrue(read.hasTooManyDecimals());
        read.clear();
        assertFalse(read.isExtended());
    }

    @Test
    void shouldConstructANodeConfigWithTheDefaultsOfLaterSettings() {
        NodeConfig built = NodeConfig.builder(folder).build();

        assertEquals(
                built,
                new NodeConfig(
                        built.folder(),
                        built.aeronFolder(),
                        built.memberId(),
                        built.members(),
                        built.isOpenNetwork(),
                        built.durability(),
                        built.threading(),
                        built.cpus(),
                        built.buffers(),
                        built.maxConnections(),
                        built.connectionTimeout(),
                        built.heartbeatTimeout(),
                        built.stallTimeout(),
                        built.snapshots(),
                        built.diskWarning(),
                        built.diskReserve(),
                        built.acceptLoss(),
                        built.metricsAddress(),
                        built.logFile(),
                        built.access()));
    }

    @Test
    void shouldConstructAGatewayConfigWithTheDefaultsOfLaterSettings() {
        GatewayConfig built = GatewayConfig.ofRecorded(folder, folder).build();

        assertEquals(
                built,
                new GatewayConfig(
                        built.exchange(),
                        built.principal(),
                        built.recorded(),
                        built.folder(),
                        built.host(),
                        built.port(),
                        built.url(),
                        built.peers(),
                        built.cookieDomain(),
                        built.tls(),
                        built.allowPlain(),
                        built.rateLimit(),
                        built.maxConnections(),
                        built.timeout(),
                        built.demoUsers(),
                        built.clock(),
                        built.log(),
                        built.window(),
                        built.socketLimits()));
    }

    @Test
    void shouldExplainReasonsAndTimes() {
        Reasons.Reason reason = Reasons.of("Trade", "BUY");

        assertEquals("docs/reference/matching-rules.md", reason.rules().get(0).page());
        assertEquals("at 7", new Reasons.Reason(reason.rules(), "at {price}").text(name -> "7"));
        assertEquals("2024-03-01T09:00:00Z", EngineTime.text(EngineTime.parse("2024-03-01T10:00:00+01:00")));
    }

    @Test
    @Tag("slow")
    void shouldExportARecording() throws IOException {
        EmbeddedConfig config = EmbeddedConfig.defaults().durability(Durability.MEMORY);
        try (MarketClient client = new MarketClient(new EmbeddedAccess(config.folder(folder.resolve("node"))))) {
            client.open("desk", 2, new SessionListener() {});
            assertTrue(client.isOpen());
        }
        int[] instruments = {0};
        RowSink sink = batch -> {
            instruments[0] += batch.rows(ExportTable.INSTRUMENTS).count();
        };
        try (NodeFolder node = NodeFolder.open(folder.resolve("node"));
                ExportFeed feed = new ExportFeed(ExportOptions.ALL, new Names(), ExportCheckpoint.START, sink);
                EventReader reader = new EventReader(node, feed)) {
            while (reader.next()) {
                feed.onCheckpoint(reader.place());
            }
            List<ExportTable> tables = tablesOfEvents(node);

            assertEquals(tables.size(), feed.finish().lastSeq());
            assertEquals(2, instruments[0]);
            assertTrue(tables.contains(ExportTable.INSTRUMENTS));
            assertEquals(folder.resolve("node.index"), CheckpointIndex.beside(node));
        }
    }

    private static List<ExportTable> tablesOfEvents(NodeFolder node) {
        List<ExportTable> tables = new ArrayList<>();
        EventRows rows = new EventRows();
        EventHandler handler = new EventHandler() {
            @Override
            public void onBegin(FrameHeaderDecoder frame) {
                rows.onBegin(frame);
            }

            @Override
            public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
                tables.add(rows.of(seq, templateId, buffer, offset, length).table());
            }
        };
        try (EventReader reader = new EventReader(node, handler)) {
            while (reader.next()) {
                assertEquals(reader.nextSeq() - 1, tables.size());
            }
        }
        return tables;
    }
}
