package org.tallystick.perf.web;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.tallystick.codecs.DecimalText;
import org.tallystick.perf.mix.ExpiringOrders;
import org.tallystick.perf.rig.Peer;
import org.tallystick.perf.rig.PeerLostException;

/** Posts {@link ExpiringOrders} over connections that stay open, each with one request under way. */
public final class OrderPoster implements Peer {
    public static final int CONNECTIONS = 256;

    private static final String LENGTH = "Content-Length: ";

    private final Selector selector = Selector.open();
    private final List<Lane> lanes = new ArrayList<>();
    private final InetSocketAddress gateway;
    private final String head;
    private Answers answers;
    private long sent;
    private String refusal;

    public OrderPoster(InetSocketAddress gateway, String token) throws IOException {
        head = "POST /api/v1/assets/BENCH/orders/makeOrder HTTP/1.1\r\nHost: " + gateway.getHostString() + ":"
                + gateway.getPort() + "\r\nAuthorization: Bearer " + token + "\r\nContent-Type: application/json\r\n"
                + LENGTH;
        this.gateway = gateway;
    }

    /** Connects anew, since the gateway closes connections that were idle for a long round. */
    @Override
    public void begin(Answers next, long count) {
        answers = next;
        lanes.forEach(lane -> CloseHelper.quietClose(lane.channel));
        lanes.clear();
        try {
            while (lanes.size() < CONNECTIONS) {
                Lane lane = new Lane(SocketChannel.open(gateway));
                lanes.add(lane);
                lane.channel
                        .setOption(StandardSocketOptions.TCP_NODELAY, true)
                        .configureBlocking(false)
                        .register(selector, SelectionKey.OP_READ, lane);
            }
        } catch (IOException e) {
            throw lost(e);
        }
    }

    @Override
    public boolean send(long number, long dueNs) {
        Lane lane = lanes.get((int) (number % CONNECTIONS));
        if (lane.number >= 0) {
            return false;
        }
        ExpiringOrders.Terms order = ExpiringOrders.order(sent++);
        String body = "{\"clientOrderID\":\"web-" + sent + "\",\"type\":\"limit\",\"side\":\""
                + (order.isBuy() ? "buy" : "sell")
                + "\",\"qty\":" + ExpiringOrders.QUANTITY + ",\"limit\":\"" + DecimalText.toString(order.price(), 2)
                + "\",\"time_in_force\":\""
                + (order.expiryNs() == 0
                        ? "ioc"
                        : "gtd\",\"expireTime\":\"" + Instant.EPOCH.plusNanos(order.expiryNs()))
                + "\"}";
        ByteBuffer request = StandardCharsets.US_ASCII.encode(head + body.length() + "\r\n\r\n" + body);
        try {
            while (request.hasRemaining()) {
                lane.channel.write(request);
            }
        } catch (IOException e) {
            throw lost(e);
        }
        lane.number = number;
        return true;
    }

    @Override
    public int poll() {
        try {
            return selector.selectNow(key -> ((Lane) key.attachment()).read());
        } catch (IOException e) {
            throw lost(e);
        }
    }

    /** The body of the first answer that was no success; null if there was none. */
    public String refusal() {
        return refusal;
    }

    private static PeerLostException lost(IOException cause) {
        return new PeerLostException("a connection to the gateway ended: " + cause.getMessage());
    }

    @Override
    public void close() {
        lanes.forEach(lane -> CloseHelper.quietClose(lane.channel));
        CloseHelper.quietClose(selector);
    }

    private final class Lane {
        private final SocketChannel channel;
        private final ByteBuffer input = ByteBuffer.allocate(16_384);
        private long number = -1;

        Lane(SocketChannel channel) {
            this.channel = channel;
        }

        void read() {
            try {
                if (channel.read(input) < 0) {
                    throw new IOException("it was closed");
                }
            } catch (IOException e) {
                throw lost(e);
            }
            String text = new String(input.array(), 0, input.position(), StandardCharsets.ISO_8859_1);
            int body = text.indexOf("\r\n\r\n") + 4;
            int length = text.indexOf(LENGTH) + LENGTH.length();
            if (body >= 4 && text.length() - body == Integer.parseInt(text, length, text.indexOf('\r', length), 10)) {
                answers.onAnswer(number, Answers.NOT_KNOWN);
                if (!text.startsWith("HTTP/1.1 200")) {
                    answers.onRefused(number);
                    refusal = refusal == null ? text.substring(body) : refusal;
                }
                input.clear();
                number = -1;
            }
        }
    }
}
