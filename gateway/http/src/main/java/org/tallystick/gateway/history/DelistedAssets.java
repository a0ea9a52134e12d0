package org.tallystick.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Sparse;

/** The delisted instruments of the store. A page of history may name hundreds, so they are read in blocks of ids. */
final class DelistedAssets {
    private static final int IDS_A_BLOCK = 128;
    private static final int BLOCKS_KEPT = 8;

    private final MarketState market;
    private final HistoryStore store;
    private final AtomicReferenceArray<Block> blocks = new AtomicReferenceArray<>(BLOCKS_KEPT);

    /** Those that were delisted up to an event. */
    private record Block(int number, long seq, Map<Integer, Asset> byId) {}

    DelistedAssets(MarketState market, HistoryStore store) {
        this.market = market;
        this.store = store;
    }

    /** {@return a stand-in without ticker if no delisted instrument had the id} */
    Asset find(int id) {
        long seq = market.listings().delistedSeq();
        if (seq == 0 || id < 1 || id > MessageLimits.MAX_INSTRUMENTS) {
            return Asset.unknown(id);
        }
        int number = id / IDS_A_BLOCK;
        Block block = blocks.get(number % BLOCKS_KEPT);
        if (block == null || block.number != number || block.seq < seq && !block.byId.containsKey(id)) {
            block = new Block(
                    number,
                    seq,
                    read(
                            LongStream.range(0, IDS_A_BLOCK)
                                    .mapToObj(at -> at + id - id % IDS_A_BLOCK)
                                    .toList(),
                            seq));
            blocks.set(number % BLOCKS_KEPT, block);
        }
        return block.byId.getOrDefault(id, Asset.unknown(id));
    }

    private Map<Integer, Asset> read(List<Long> ids, long seq) {
        return store.ask(seq, queries -> queries.listingsOf(ids, seq)).stream()
                .collect(Collectors.groupingBy(row -> row.get(Id.INSTRUMENT_ID)))
                .values()
                .stream()
                .filter(rows -> rows.get(0).table() == ExportTable.INSTRUMENTS
                        && rows.get(rows.size() - 1).table() == ExportTable.DELISTINGS)
                .map(rows -> Asset.delisted(rows, market::currency))
                .collect(Collectors.toMap(Asset::id, asset -> asset));
    }

    ObjectNode list(Call call) {
        HistoryPage page = HistoryPage.ofEvents(call, market.listings().delistedSeq());
        long seq = page.range().lastSeq();
        List<EventRow> rows =
                store.ask(seq, queries -> queries.delistings(call.param("ticker"), page.kept(store.start())));
        Map<Integer, Asset> assets =
                read(rows.stream().map(row -> (long) row.get(Id.INSTRUMENT_ID)).toList(), seq);
        return page.put(
                Sparse.object(),
                "assets",
                rows,
                row -> Stream.ofNullable(assets.get(row.get(Id.INSTRUMENT_ID))).map(Asset::json));
    }
}
