package org.tallystick.gateway.fix.dialog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tallystick.gateway.fix.RawFixClient;

/** A firm's engine that is logged on, and trades one instrument unless a message names another. */
final class FixPeer implements Closeable {
    private final Engine engine;
    private final String symbol;
    private final Set<String> execIds = new HashSet<>();

    /** Sends and reads messages with {@code |} between their fields. */
    interface Engine extends Closeable {
        void send(String type, String body) throws IOException;

        String read() throws IOException;
    }

    FixPeer(Engine engine, String symbol) {
        this.engine = engine;
        this.symbol = symbol;
    }

    static FixPeer of(RawFixClient client, String symbol) {
        return new FixPeer(
                new Engine() {
                    @Override
                    public void send(String type, String body) throws IOException {
                        client.send(type, body);
                    }

                    @Override
                    public String read() throws IOException {
                        return client.read();
                    }

                    @Override
                    public void close() throws IOException {
                        client.close();
                    }
                },
                symbol);
    }

    /** {@code $S} stands for the symbol, and {@code $T} for the time. */
    FixPeer send(String type, String body) throws IOException {
        engine.send(type, body.replace("$S", symbol).replace("$T", RawFixClient.now()));
        return this;
    }

    private FixPeer request(String type, String fields) throws IOException {
        return send(type, fields + (fields.contains("|55=") ? "" : "|55=$S") + "|60=$T");
    }

    FixPeer order(String fields) throws IOException {
        return request("D", fields);
    }

    FixPeer cancel(String fields) throws IOException {
        return request("F", fields);
    }

    FixPeer replace(String fields) throws IOException {
        return request("G", fields);
    }

    /** Enters a limit order, and reads that it is accepted. */
    String place(String clOrdId, int side, int quantity, String price) throws IOException {
        return order("11=%s|54=%d|38=%d|40=2|44=%s".formatted(clOrdId, side, quantity, price))
                .expect("35=8|150=0|11=" + clOrdId);
    }

    String read() throws IOException {
        String message = engine.read();
        assertNotNull(message, "the connection has ended");
        String execId = field(message, 17);
        assertTrue(execId == null || "0".equals(execId) || execIds.add(execId), () -> "a repeated ExecID: " + message);
        return message;
    }

    /** The next message, which must have these fields. {@code 58=A*} is a prefix, and {@code !41} a tag that it must lack. */
    String expect(String fields) throws IOException {
        String message = read();
        for (String field : fields.replace("$S", symbol).split("\\|")) {
            boolean fits = field.startsWith("!")
                    ? !message.contains("|" + field.substring(1) + "=")
                    : message.contains(
                            "|" + (field.endsWith("*") ? field.substring(0, field.length() - 1) : field + "|"));
            assertTrue(fits, () -> field + " of " + fields + " in " + message);
        }
        return message;
    }

    /** All that comes before the response to a new request. */
    List<String> rest() throws IOException {
        send("BE", "923=rest|924=4|553=rest");
        List<String> messages = new ArrayList<>();
        for (String message = read(); !"BE".equals(field(message, 372)); message = read()) {
            messages.add(message);
        }
        return messages;
    }

    void expectNoMore() throws IOException {
        assertEquals(List.of(), rest());
    }

    @Override
    public void close() throws IOException {
        engine.close();
    }
}
