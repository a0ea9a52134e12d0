package org.tallystick.flow.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.client.EventHandler;
import org.tallystick.client.FrameReader;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.OrderReducedDecoder;
import org.tallystick.codecs.events.OrderReplacedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;

/**
 * Records the continuous trading of a flow's first instrument as LOBSTER would: a message file and an orderbook file, with
 * only those events that change the best N levels of a side. Times count from midnight in UTC.
 */
public final class LobsterRecorder implements EventHandler, AutoCloseable {
    private static final int PRICE_DECIMALS = 4;
    private static final int INSTRUMENT_ID = 1;
    /** Numbers of a level: ask price, ask size, bid price, bid size. */
    private static final int FIELDS = 4;
    /** Stands where a side has no further level; the bids have it with a minus. */
    private static final long NO_PRICE = 9_999_999_999L;

    private static final int NEW = 1;
    private static final int PARTIAL_CANCEL = 2;
    private static final int DELETE = 3;
    private static final int EXECUTION = 4;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final OrderReplacedDecoder replaced = new OrderReplacedDecoder();
    private final OrderReducedDecoder reduced = new OrderReducedDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final TradeDecoder trade = new TradeDecoder();

    private final MarketReplica market = new MarketReplica(true);
    /** Recorded ids, which rise with the time at which an order comes to rest, by those of the exchange. */
    private final Long2LongHashMap recordedIds = new Long2LongHashMap(0);

    private final Writer messages;
    private final Writer orderbook;
    private final long[] now;
    private final long[] shown;
    private final StringBuilder line = new StringBuilder();
    private long timeNs;
    private long nextId = 1;

    /** An order that may come to rest when its transaction ends. */
    private long arriving;

    private Side arrivingSide;

    private LobsterRecorder(Path messages, Path orderbook, int levels) throws IOException {
        this.messages = Files.newBufferedWriter(messages);
        this.orderbook = Files.newBufferedWriter(orderbook);
        this.shown = new long[levels * FIELDS];
        this.now = new long[levels * FIELDS];
    }

    /** Runs a flow through the engine and writes both files. */
    public static void record(Path flow, Path instrumentsFile, int levels, Path messages, Path orderbook)
            throws IOException {
        Instruments instruments = InstrumentsFile.read(instrumentsFile);
        try (LobsterRecorder recorder = new LobsterRecorder(messages, orderbook, levels);
                FlowReader reader = FlowReader.open(flow, instruments)) {
            EngineSession session = new EngineSession(new FrameReader(recorder)::onFrame);
            session.open(FlowGenesis.parameters(0));
            session.transactTimeNs(0);
            RowSender sender = new RowSender(session);
            for (int i = 0; i < instruments.count(); i++) {
                sender.define(instruments, i);
            }
            int accounts = 0;
            for (FlowRow row = new FlowRow(); reader.read(row); ) {
                for (; accounts < reader.accounts().count(); accounts++) {
                    sender.defineAccount(accounts + 1, reader.accounts().name(accounts));
                }
                if (RowSender.whyNotSent(row) == RejectReason.NONE) {
                    sender.trySend(row);
                }
            }
        }
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        timeNs = frame.engineTime();
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        market.onEvent(templateId, buffer, offset);
        switch (templateId) {
            case OrderAcceptedDecoder.TEMPLATE_ID -> {
                accepted.wrapAndApplyHeader(buffer, offset, header);
                arriving = accepted.order().orderId();
                arrivingSide = accepted.order().side();
            }
            case OrderReplacedDecoder.TEMPLATE_ID -> onReplaced(replaced.wrapAndApplyHeader(buffer, offset, header));
            case OrderReducedDecoder.TEMPLATE_ID -> {
                reduced.wrapAndApplyHeader(buffer, offset, header);
                write(
                        PARTIAL_CANCEL,
                        reduced.order().orderId(),
                        reduced.reducedQty(),
                        reduced.order().price(),
                        reduced.order().side());
            }
            case OrderCancelledDecoder.TEMPLATE_ID -> {
                cancelled.wrapAndApplyHeader(buffer, offset, header);
                write(
                        DELETE,
                        cancelled.order().orderId(),
                        cancelled.cancelledQty(),
                        cancelled.order().price(),
                        cancelled.order().side());
            }
            case TradeDecoder.TEMPLATE_ID -> onTrade(trade.wrapAndApplyHeader(buffer, offset, header));
            default -> {
                // Changes no book.
            }
        }
    }

    /** An order that loses its place leaves the book, and comes back under another id. */
    private void onReplaced(OrderReplacedDecoder event) {
        long orderId = event.order().orderId();
        boolean isInPlace = event.priorityKept() != 0;
        write(
                isInPlace ? PARTIAL_CANCEL : DELETE,
                orderId,
                event.previousLeavesQty() - (isInPlace ? event.order().leavesQty() : 0),
                event.previousPrice(),
                event.order().side());
        if (!isInPlace) {
            arriving = orderId;
            arrivingSide = event.order().side();
        }
    }

    private void onTrade(TradeDecoder event) {
        boolean isBuy = event.aggressor() == AggressorSide.SELL;
        write(
                EXECUTION,
                (isBuy ? event.buy() : event.sell()).orderId(),
                event.quantity(),
                event.price(),
                isBuy ? Side.BUY : Side.SELL);
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        market.onCommit();
        ReplicaOrder order = market.order(arriving);
        if (order != null) {
            recordedIds.put(arriving, nextId++);
            write(NEW, arriving, order.leavesQty(), order.price(), arrivingSide);
        }
        arriving = 0;
    }

    /** Writes what has happened to an order, if it happened in continuous trading and the recorded levels show it. */
    private void write(int type, long orderId, long quantity, long price, Side side) {
        ReplicaBook book = market.book(INSTRUMENT_ID);
        fill(0, book.asksFromBest(), NO_PRICE);
        fill(2, book.bidsFromBest(), -NO_PRICE);
        boolean isSame = Arrays.equals(now, shown);
        System.arraycopy(now, 0, shown, 0, now.length);
        if (isSame || book.phase() != TradingPhase.CONTINUOUS) {
            return;
        }
        int decimals = PRICE_DECIMALS - book.priceDecimals();
        long scale = LongStream.range(0, decimals).reduce(1, (product, i) -> product * 10);
        line.setLength(0);
        line.append(DecimalText.toString(timeNs % TimeUnit.DAYS.toNanos(1), 9));
        append(type);
        append(recordedIds.get(orderId));
        append(quantity);
        append(price * scale);
        append(side == Side.BUY ? 1 : -1);
        writeLine(messages, 0);
        for (int i = 0; i < now.length; i++) {
            append(i % 2 == 0 && Math.abs(now[i]) != NO_PRICE ? now[i] * scale : now[i]);
        }
        writeLine(orderbook, 1);
    }

    private void fill(int first, Iterable<ReplicaLevel> fromBest, long noPrice) {
        Iterator<ReplicaLevel> levels = fromBest.iterator();
        for (int at = first; at < now.length; at += FIELDS) {
            ReplicaLevel level = levels.hasNext() ? levels.next() : null;
            now[at] = level == null ? noPrice : level.price();
            now[at + 1] = level == null ? 0 : level.quantity();
        }
    }

    private void append(long number) {
        line.append(',').append(number);
    }

    private void writeLine(Writer file, int from) {
        try {
            file.append(line, from, line.length()).append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        line.setLength(0);
    }

    @Override
    public void close() throws IOException {
        try (messages;
                orderbook) {
            // Closing is all there is.
        }
    }
}
