package org.tallystick.perf.fix;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.collections.LongArrayQueue;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.FixFrames;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.PeerLostException;
import quickfix.field.ClOrdID;
import quickfix.field.EncryptMethod;
import quickfix.field.ExecType;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrdType;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Password;
import quickfix.field.Price;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.TargetCompID;
import quickfix.field.TimeInForce;
import quickfix.field.TransactTime;

/**
 * A FIX client whose sessions send in turn. The response to a message is the first report with its ClOrdID(11). It is
 * no full engine, whose cost would hide the difference between two acceptors.
 */
final class FixLoadClient implements Peer {
    private static final long LOGON_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MOST_MESSAGE_BYTES = 512;

    // The book is that of the binary client's mix 'orders', and trades take place within its spread.
    private static final int RESTING = 1_000;
    private static final int PRICES = 100;
    private static final int STRIDE = 37;
    private static final long BEST_BID = 100_000;
    private static final long SPREAD = 10;
    private static final long QUANTITY = 100;

    private final Selector selector = Selector.open();
    private final List<Lane> lanes = new ArrayList<>();
    private final Deque<Lane> unwritten = new ArrayDeque<>();
    private final ByteBuffer input = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final boolean trades;
    private Answers answers;

    /** Logs the sessions on. Either all their orders trade, or they rest and are cancelled. */
    FixLoadClient(URI acceptor, List<String> compIds, String password, boolean trades) throws IOException {
        this.trades = trades;
        boolean isOpen = false;
        try {
            for (String compId : compIds) {
                Lane lane = new Lane(lanes.size(), compId);
                lanes.add(lane);
                lane.logOn(new InetSocketAddress(acceptor.getHost(), acceptor.getPort()), password);
            }
            awaitLogons();
            isOpen = true;
        } finally {
            if (!isOpen) {
                close();
            }
        }
    }

    private void awaitLogons() throws IOException {
        long beganNs = System.nanoTime();
        while (lanes.stream().anyMatch(lane -> lane.received == 0)) {
            if (System.nanoTime() - beganNs > LOGON_NS) {
                throw new IOException("not all FIX sessions were logged on within a minute");
            }
            poll();
            selector.select(Lane::read, 1);
        }
    }

    @Override
    public void begin(Answers next, long count) {
        answers = next;
        for (Lane lane : lanes) {
            lane.first = lane.sent + 1;
            lane.hasFill = false;
        }
    }

    @Override
    public boolean send(long number, long dueNs) {
        Lane lane = lanes.get((int) (number % lanes.size()));
        if (lane.output.remaining() < MOST_MESSAGE_BYTES) {
            return false;
        }
        lane.sendNext();
        return true;
    }

    /** Messages that were due together leave in one write. */
    @Override
    public int poll() {
        try {
            for (int left = unwritten.size(); left > 0; left--) {
                unwritten.remove().write();
            }
            return selector.selectNow(Lane::read);
        } catch (IOException e) {
            throw new PeerLostException("a FIX connection has ended: " + e.getMessage(), e);
        }
    }

    /** The sessions that have had a fill since the round began. */
    long sessionsWithFills() {
        return lanes.stream().filter(lane -> lane.hasFill).count();
    }

    @Override
    public void close() {
        lanes.forEach(lane -> CloseHelper.quietClose(lane.channel));
        CloseHelper.quietClose(selector);
    }

    /** One session. A ClOrdID(11) is its name and the MsgSeqNum(34) of the message. */
    private final class Lane {
        private final int index;
        private final String compId;
        private final String idPrefix;
        private final SocketChannel channel = SocketChannel.open();
        private final ByteBuffer output = ByteBuffer.allocate(BUFFER_BYTES);
        private final FixFrames frames = new FixFrames();
        private final LongArrayQueue resting = new LongArrayQueue();
        private long sent;
        private long received;
        private long answered;
        private long first;
        private boolean hasFill;

        Lane(int index, String compId) throws IOException {
            this.index = index;
            this.compId = compId;
            idPrefix = compId + "-";
        }

        /** Without heartbeats, because the session is not served in the turns of others. */
        void logOn(InetSocketAddress acceptor, String password) throws IOException {
            channel.connect(acceptor);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ, this);
            add(new FixBody(MsgType.LOGON)
                    .add(EncryptMethod.FIELD, 0)
                    .add(HeartBtInt.FIELD, 0)
                    .add(Password.FIELD, password));
            poll();
        }

        void sendNext() {
            long id = sent + 1;
            boolean cancels = resting.size() > RESTING;
            long order = cancels ? resting.pollLong() : id;
            // Every second message is a cancel, so the side changes after two.
            boolean isBuy = (order / 2 + index) % 2 == 0;
            FixBody message = new FixBody(cancels ? MsgType.ORDER_CANCEL_REQUEST : MsgType.ORDER_SINGLE)
                    .add(ClOrdID.FIELD, idPrefix + id)
                    .add(Symbol.FIELD, "BENCH")
                    .add(Side.FIELD, isBuy ? Side.BUY : Side.SELL)
                    .add(OrderQty.FIELD, QUANTITY)
                    .time(TransactTime.FIELD, System.currentTimeMillis());
            if (cancels) {
                add(message.add(OrigClOrdID.FIELD, idPrefix + order));
                return;
            }
            long away = trades ? -SPREAD / 2 : id / 4 * STRIDE % PRICES;
            add(message.add(OrdType.FIELD, OrdType.LIMIT)
                    .decimal(Price.FIELD, isBuy ? BEST_BID - away : BEST_BID + SPREAD + away, 2)
                    .add(TimeInForce.FIELD, TimeInForce.GOOD_TILL_CANCEL));
            if (!trades) {
                resting.addLong(id);
            }
        }

        private void add(FixBody message) {
            if (output.position() == 0) {
                unwritten.add(this);
            }
            sent++;
            output.put(message.frame(new FixBody("")
                    .add(SenderCompID.FIELD, compId)
                    .add(TargetCompID.FIELD, FixFields.COMP_ID)
                    .add(MsgSeqNum.FIELD, sent)
                    .time(SendingTime.FIELD, System.currentTimeMillis())));
        }

        void write() throws IOException {
            channel.write(output.flip());
            if (output.compact().position() > 0) {
                unwritten.add(this);
            }
        }

        static void read(SelectionKey key) {
            Lane lane = (Lane) key.attachment();
            try {
                lane.read();
            } catch (IOException | FixFrames.GarbledException e) {
                throw new PeerLostException("the FIX session " + lane.compId + " has ended: " + e.getMessage(), e);
            }
        }

        private void read() throws IOException, FixFrames.GarbledException {
            if (channel.read(input.clear()) < 0) {
                throw new IOException("its connection was closed");
            }
            byte[] bytes = new byte[input.flip().remaining()];
            input.get(bytes);
            frames.add(bytes);
            for (String message = frames.next(); message != null; message = frames.next()) {
                received++;
                boolean isExpected = received == 1
                        ? message.contains("\u000135=A\u0001")
                        : message.contains("\u000135=8\u0001") || message.contains("\u000135=9\u0001");
                if (!isExpected || number(message, "\u000134=", 0) != received) {
                    throw new IOException("message " + received + " was " + message.replace(FixBody.SOH, '|'));
                }
                if (received > 1) {
                    onReport(message);
                }
            }
        }

        private void onReport(String report) {
            long id = number(report, "\u000111=", idPrefix.length());
            int at = report.indexOf("\u0001150=");
            char execType = at < 0 ? ExecType.REJECTED : report.charAt(report.indexOf('=', at) + 1);
            hasFill |= execType == ExecType.TRADE;
            if (id >= first && (execType != ExecType.TRADE || id > answered)) {
                answered = id;
                long number = (id - first) * lanes.size() + index;
                answers.onAnswer(number, Answers.NOT_KNOWN);
                if (execType == ExecType.REJECTED) {
                    answers.onRefused(number);
                }
            }
        }

        private static long number(String message, String tag, int skipped) {
            int begin = message.indexOf(tag) + tag.length() + skipped;
            return Long.parseLong(message, begin, message.indexOf(FixBody.SOH, begin), 10);
        }
    }
}
