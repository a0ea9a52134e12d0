package org.tallystick.flow.paper;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.run.FlowGenesis;

/** Keeps each recorded order from having more open quantity than it had in the recording. Price levels never have. */
final class RecordedEnds {
    private static final long NONE = Long.MIN_VALUE;

    private final MarketFeed recorded;
    private final MarketFeed traded;

    /** From an order's id in the recording to its id in the backtest, where a strategy's orders take ids too. */
    private final Long2LongHashMap twins = new Long2LongHashMap(NONE);

    /** The orders that the present row has entered in the recording. */
    private final List<Entered> entered = new ArrayList<>();

    private final LongArrayList changed = new LongArrayList();

    /** The recording has rejected these orders, but the backtest has accepted them. */
    private final LongArrayList unrecorded = new LongArrayList();

    private record Entered(long orderId, long clOrdId, int instrumentId, Side side) {}

    RecordedEnds(MarketFeed recorded, MarketFeed traded, int flowSessionId, PaperFlow flow) {
        this.recorded = recorded;
        this.traded = traded;
        recorded.dropCopy().subscribe(FlowGenesis.OPERATOR, (participantId, report) -> {
            if (report.execType() == ExecType.NEW) {
                entered.add(new Entered(report.orderId(), report.clOrdId(), report.instrumentId(), report.side()));
            }
            if (report.execType() != ExecType.REJECTED) {
                changed.addLong(report.orderId());
            }
        });
        traded.dropCopy().subscribe(FlowGenesis.OPERATOR, (participantId, report) -> {
            if (report.execType() == ExecType.NEW
                    && report.header().sessionId() == flowSessionId
                    && !flow.hasLevels(report.instrumentId())) {
                pair(report);
            }
        });
    }

    private void pair(ExecutionReportDecoder report) {
        for (int i = 0; i < entered.size(); i++) {
            Entered twin = entered.get(i);
            if (twin.clOrdId == report.clOrdId()
                    && twin.instrumentId == report.instrumentId()
                    && twin.side == report.side()) {
                twins.put(entered.remove(i).orderId, report.orderId());
                return;
            }
        }
        unrecorded.addLong(report.orderId());
    }

    /** To be called when both feeds have a row. {@code sync} brings the feed of the backtest up to date. */
    void correct(FlowPlayer player, Runnable sync) throws IOException {
        entered.clear();
        for (int i = 0; i < changed.size(); i++) {
            long id = changed.getLong(i);
            ReplicaOrder real = recorded.market().order(id);
            if (real == null) {
                shrink(twins.remove(id), 0, player, sync);
            } else {
                shrink(twins.get(id), real.leavesQty(), player, sync);
            }
        }
        for (int i = 0; i < unrecorded.size(); i++) {
            shrink(unrecorded.getLong(i), 0, player, sync);
        }
        changed.clear();
        unrecorded.clear();
    }

    private void shrink(long orderId, long openQty, FlowPlayer player, Runnable sync) throws IOException {
        ReplicaOrder order = traded.market().order(orderId);
        if (order != null && order.leavesQty() > openQty) {
            player.resize(order, openQty);
            sync.run();
        }
    }
}
