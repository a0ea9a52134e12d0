package org.tallystick.simulation.readers;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.tallystick.archive.store.Timescale;
import org.tallystick.archive.table.ExportColumn;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.Channel;
import org.tallystick.gateway.market.ChannelKind;
import org.tallystick.gateway.market.MarketStart;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.OrderInfo;
import org.tallystick.gateway.market.OwnFill;
import org.tallystick.gateway.market.Party;
import org.tallystick.gateway.market.SavedMarket;
import org.tallystick.gateway.market.Sparse;
import org.tallystick.simulation.record.Promise;
import org.tallystick.simulation.record.Scratch;
import org.tallystick.simulation.record.Swarm;
import org.tallystick.simulation.venue.Dice;

/**
 * The market of an HTTP gateway. If it states no {@code keptFrom}, all its channels must equal those of a gateway that never
 * stopped; otherwise those that show the present.
 */
final class Gateway implements Reader {
    private final Source source;
    private final int window;
    private final boolean hasBackup;
    private final List<String> complaints = new ArrayList<>();
    private Following served;
    private Following steady;
    private int restores;

    private record Following(MarketState market, EventHandler input) {
        Following(MarketState market) {
            this(market, market.input(EventRecord.NO_HANDLER));
        }
    }

    Gateway(Source source) {
        this.source = source;
        Dice dice = Swarm.dice(source.record.venue, source.record.shard, "gateway's settings");
        window = dice.of(8, 40, 300);
        hasBackup = !dice.oneIn(3);
    }

    private SavedMarket file() {
        return new SavedMarket(
                Scratch.io(() -> Files.createDirectories(source.record.folder("gateway"))), complaints::add);
    }

    private boolean readsBackup() {
        return hasBackup && source.readsBackup();
    }

    @Override
    public void read(Dice dice) {
        try {
            if (served == null) {
                start();
            }
            source.record.read(served.market.checkpoint(), served.input, readsBackup());
        } catch (ContradictingNodesException e) {
            source.onContradiction("gateway", restores, e);
            start();
        } catch (EventsPurgedException e) {
            start();
        }
        if (steady == null || restores != source.record.restores()) {
            steady = new Following(new MarketState(window));
        }
        restores = source.record.restores();
        if (dice.oneIn(2)) {
            file().save(served.market);
        }
    }

    private void start() {
        complaints.clear();
        file().load(window);
        Promise.READER_EQUALS_ENGINE.require(complaints.isEmpty(), complaints::toString);
        MarketState market = new MarketState(window);
        MarketStart start = new MarketStart(
                market,
                file(),
                source.record.events(readsBackup()),
                source.engine().eventSeq(),
                this::feedSnapshot);
        served = new Following(market);
        source.record.read(market.checkpoint(), served.input, readsBackup());
        start.readPast();
    }

    @Override
    public void kill() {
        served = null;
    }

    @Override
    public void loseFolder() {
        Scratch.delete(source.record.folder("gateway"));
    }

    @Override
    public void check(Dice dice) {
        MarketState market = served.market;
        source.record.read(steady.market.checkpoint(), steady.input, true);
        source.witness().checkWhole("the gateway", MarketStart.feedOf(market), source.engine());
        if (!market.start().isWhole()) {
            Promise.READER_IS_WHOLE_OR_SAYS_SO.require(
                    !hasBackup,
                    () -> "the gateway lacks the events up to " + market.start().afterSeq() + ", which its backup has");
            source.counts.outcome("gateway said that it is incomplete");
        }
        Promise.READER_EQUALS_ENGINE.sameLines("the gateway", steady.market.definitions(), market.definitions());
        Promise.READER_EQUALS_ENGINE.sameLines("the gateway", steady.market.participants(), market.participants());
        Promise.READER_EQUALS_ENGINE.sameLines(
                "the gateway's participants",
                source.participants(),
                market.participants().stream().map(Party::id).toList());
        Asset asset = dice.pick(market.assets(), Asset::id);
        int viewer = dice.pick(source.participants(), id -> id);
        checkOrders(viewer);
        Timescale interval = dice.of(Timescale.values());
        for (ChannelKind kind : ChannelKind.values()) {
            if (asset != null && (market.start().isWhole() || !kind.showsPast())) {
                checkChannel(
                        kind,
                        kind.isPrivate() ? viewer : Secrecy.NOBODY,
                        each -> kind.of(each, each.asset(asset.id()), interval, viewer));
            }
        }
    }

    private void checkChannel(ChannelKind kind, int viewer, Function<MarketState, Channel> channel) {
        ObjectNode expected = Sparse.object();
        ObjectNode found = Sparse.object();
        channel.apply(steady.market).snapshot(expected);
        channel.apply(served.market).snapshot(found);
        Promise.READER_EQUALS_ENGINE.same("the channel " + kind, expected.toString(), found.toString());
        source.witness().secrecy.checkJson(viewer, found);
    }

    /** The fills of an order are all there, or the market says that it lacks some. */
    private void checkOrders(int viewer) {
        Witness witness = source.witness();
        List<OrderInfo> open = served.market.openOrders(viewer, 0, Integer.MAX_VALUE, order -> true);
        Promise.READER_EQUALS_ENGINE.sameLines(
                "the gateway's open orders",
                MarketText.orders(witness.feed).stream()
                        .filter(order -> witness.secrecy.ownerOf(order.accountId()) == viewer)
                        .sorted(Comparator.comparingLong(ReplicaOrder::orderId))
                        .map(order -> List.of(order.orderId(), order.leavesQty(), order.cumQty()))
                        .toList(),
                open.stream()
                        .map(order -> List.of(order.orderId(), order.openQty(), order.filledQty()))
                        .toList());
        for (OrderInfo order : open) {
            List<OwnFill> fills = served.market.fills(order);
            if (fills.size() == order.trades()) {
                Promise.READER_IS_WHOLE_OR_SAYS_SO.same(
                        "the fills of order " + order.orderId(),
                        order.filledQty(),
                        fills.stream()
                                .mapToLong(fill -> fill.trade().get(ExportColumn.Numeric.QTY))
                                .sum());
            }
        }
    }

    private byte[] feedSnapshot() {
        return source.witness().state.save();
    }
}
