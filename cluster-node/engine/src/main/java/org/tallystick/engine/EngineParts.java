package org.tallystick.engine;

import org.tallystick.engine.block.Blocks;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.event.FrameEncoder;
import org.tallystick.engine.session.Connections;
import org.tallystick.engine.session.SessionReplies;

/** The parts that live as long as the engine. The {@link TradingVenue} and its command handlers are replaced around them. */
record EngineParts(
        Transaction transaction,
        Orders orders,
        Connections connections,
        Blocks blocks,
        FrameEncoder events,
        SessionReplies replies,
        EgressSink egress,
        EngineCounts counts,
        long indexSeed) {
    TradingVenue newVenue(Genesis genesis) {
        return TradingVenue.of(
                genesis, connections, orders, indexSeed, events, replies, egress, () -> transaction.engineTimeNs);
    }
}
