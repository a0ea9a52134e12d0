package org.tallystick.terminal.web;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.testing.WebClient;

/** Enters and replaces orders through FIX, HTTP and the binary protocol, from one description of their attributes. */
final class OrderDesks {
    private static final long ABSENT = Long.MIN_VALUE;

    private OrderDesks() {}

    /** Values are texts: the names of the schema's enums, whole numbers, milliseconds, and {@code true} or {@code false}. */
    enum Attribute {
        SYMBOL("assetID"),
        ACCOUNT("account"),
        SIDE("side"),
        TYPE("type"),
        TIME_IN_FORCE("timeInForce"),
        EXPIRY("expireTime"),
        PRICE("limit"),
        STOP("stopPrice"),
        QUANTITY("qty"),
        DISPLAY("displayQty"),
        POST_ONLY("postOnly"),
        REDUCE_ONLY("reduceOnly"),
        PEG("pegType"),
        PEG_OFFSET("pegOffset"),
        TRAIL("trailOffset");

        final String http;

        Attribute(String http) {
            this.http = http;
        }
    }

    /** One session of one interface. Its methods return why a request was rejected, or null. */
    interface Desk {
        String enter(String id, Map<Attribute, String> order);

        String replace(String id, String newId, Map<Attribute, String> stated);

        /** What a replace can state. */
        Set<Attribute> attributes();
    }

    /** The attributes of an order, with ids turned into names. */
    static Map<Attribute, String> read(ExecutionReportDecoder order, Map<Integer, String> symbols, String account) {
        OrderTermsDecoder terms = order.terms();
        Map<Attribute, String> values = new EnumMap<>(Attribute.class);
        values.put(Attribute.SYMBOL, symbols.get(order.instrumentId()));
        values.put(Attribute.ACCOUNT, account);
        values.put(
                Attribute.SIDE,
                order.flags().shortSale() ? "SELL_SHORT" : order.side().name());
        values.put(Attribute.TYPE, order.ordType().name());
        values.put(Attribute.TIME_IN_FORCE, order.timeInForce().name());
        values.put(Attribute.POST_ONLY, Boolean.toString(order.flags().postOnly()));
        values.put(Attribute.REDUCE_ONLY, Boolean.toString(order.flags().reduceOnly()));
        boolean isPegged = order.ordType() == OrdType.PEGGED;
        if (isPegged) {
            values.put(Attribute.PEG, terms.pegType().name());
        }
        Map.of(
                        Attribute.EXPIRY, terms.expireTime() == ABSENT ? ABSENT : terms.expireTime() / 1_000_000,
                        Attribute.PRICE, isPegged ? terms.pegLimit() : order.price(),
                        Attribute.STOP, terms.stopPx(),
                        Attribute.QUANTITY, order.orderQty(),
                        Attribute.DISPLAY, terms.displayQty(),
                        Attribute.PEG_OFFSET, terms.pegOffset(),
                        Attribute.TRAIL, terms.trailOffset())
                .forEach((name, value) ->
                        values.compute(name, (same, old) -> value == ABSENT ? null : value.toString()));
        return values;
    }

    private static long number(Map<Attribute, String> values, Attribute name) {
        return values.containsKey(name) ? Long.parseLong(values.get(name)) : ABSENT;
    }

    private static boolean isTrue(Map<Attribute, String> values, Attribute name) {
        return Boolean.parseBoolean(values.get(name));
    }

    /** {@code ids} has the ids of symbols and accounts. */
    record Binary(BlockingClient<IllegalStateException> client, ExchangeSession session, Map<String, Integer> ids)
            implements Desk {
        @Override
        public String enter(String id, Map<Attribute, String> values) {
            return rejection(client.request(() -> order(values).text(id).send()).reason());
        }

        private OrderBuilder order(Map<Attribute, String> values) {
            OrderBuilder order = session.order(ids.get(values.get(Attribute.SYMBOL)))
                    .account(ids.get(values.get(Attribute.ACCOUNT)));
            values.forEach((name, value) -> {
                switch (name) {
                    case SIDE -> side(order, value, number(values, Attribute.QUANTITY));
                    case TIME_IN_FORCE -> order.timeInForce(TimeInForce.valueOf(value));
                    // FIX reports only the milliseconds.
                    case EXPIRY -> order.goodTill(TimeUnit.MILLISECONDS.toNanos(Long.parseLong(value)) + 1);
                    case PRICE -> order.limit(Long.parseLong(value));
                    case STOP -> order.stop(Long.parseLong(value));
                    case DISPLAY -> order.display(Long.parseLong(value));
                    case POST_ONLY -> order.postOnly();
                    case REDUCE_ONLY -> order.reduceOnly();
                    case PEG -> order.pegged(PegType.valueOf(value), number(values, Attribute.PEG_OFFSET));
                    case TRAIL -> order.trailingStop(Long.parseLong(value), TrailUnit.TICKS);
                    default -> {
                        // The others are arguments of the calls above.
                    }
                }
            });
            return order.type(OrdType.valueOf(values.get(Attribute.TYPE)));
        }

        private static OrderBuilder side(OrderBuilder order, String side, long quantity) {
            return switch (side) {
                case "BUY" -> order.buy(quantity);
                case "SELL" -> order.sell(quantity);
                default -> order.sellShort(quantity);
            };
        }

        @Override
        public String replace(String id, String newId, Map<Attribute, String> stated) {
            return rejection(client.request(() -> change(id, stated)
                            .newText(newId)
                            .limit(number(stated, Attribute.PRICE))
                            .stop(number(stated, Attribute.STOP))
                            .total(number(stated, Attribute.QUANTITY))
                            .replace())
                    .reason());
        }

        ChangeBuilder change(String id, Map<Attribute, String> order) {
            return session.change(ids.get(order.get(Attribute.SYMBOL)))
                    .account(ids.get(order.get(Attribute.ACCOUNT)))
                    .text(id);
        }

        private static String rejection(RejectReason reason) {
            return reason == RejectReason.NONE ? null : reason.name();
        }

        @Override
        public Set<Attribute> attributes() {
            return EnumSet.of(Attribute.SYMBOL, Attribute.ACCOUNT, Attribute.PRICE, Attribute.STOP, Attribute.QUANTITY);
        }
    }

    /** Sends a replace to its own route, or else as an entry of a batch, which is also the form of a WebSocket's message. */
    record Http(WebClient user, boolean usesBatch) implements Desk {
        @Override
        public String enter(String id, Map<Attribute, String> order) {
            ObjectNode body = body(order).put("clientOrderID", id);
            if (order.get(Attribute.TYPE).startsWith("DARK")) {
                body.put("type", "dark").set("triggerPrice", body.remove("stopPrice"));
            }
            return post("/assets/" + body.remove("assetID").asText() + "/orders/makeOrder", body);
        }

        @Override
        public String replace(String id, String newId, Map<Attribute, String> stated) {
            ObjectNode body = body(stated).put("clientOrderID", newId);
            if (!usesBatch) {
                return post(
                        "/assets/" + body.remove("assetID").asText() + "/orders/replaceOrder/by-client-id/" + id, body);
            }
            body.put("op", "replaceOrder").put("origClientOrderID", id);
            WebClient.Answer answer = user.post("/orders/batch", "{\"requests\":[" + body + "]}");
            return answer.ok().at("/results/0/status").asInt() == 200
                    ? null
                    : answer.json().toString();
        }

        private static ObjectNode body(Map<Attribute, String> values) {
            ObjectNode body = JsonNodeFactory.instance.objectNode();
            values.forEach((name, value) -> body.put(
                    name.http,
                    name == Attribute.EXPIRY
                            ? Instant.ofEpochMilli(Long.parseLong(value)).toString()
                            : value));
            return body;
        }

        private String post(String path, ObjectNode body) {
            WebClient.Answer answer = user.post(path, body.toString());
            return answer.status() == 200 ? null : answer.json().toString();
        }

        @Override
        public Set<Attribute> attributes() {
            return EnumSet.allOf(Attribute.class);
        }
    }

    static final class Fix implements Desk, AutoCloseable {
        private static final Pattern MESSAGE = Pattern.compile("(?s)8=FIX.*?\\x0110=\\d{3}\\x01");
        private static final Map<String, String> CODES = Stream.of(
                        ("BUY=1 SELL=2 SELL_SHORT=5 DAY=0 GTC=1 GTD=6 LIMIT=2 STOP=3 STOP_LIMIT=4 PEGGED=P "
                                        + "TRAILING_STOP=P DARK_BELOW=J DARK_ABOVE=J")
                                .split(" "))
                .collect(Collectors.toMap(pair -> pair.split("=")[0], pair -> pair.split("=")[1]));

        private final String compId;
        private final Socket socket;
        private final Scanner in;
        private long sent;

        Fix(InetSocketAddress gateway, String compId, String token) throws IOException {
            this.compId = compId;
            socket = new Socket(gateway.getAddress(), gateway.getPort());
            socket.setSoTimeout(60_000);
            socket.setTcpNoDelay(true);
            in = new Scanner(socket.getInputStream(), StandardCharsets.ISO_8859_1);
            ask(new FixBody("A").add(98, 0).add(108, 0).add(554, token), "|35=A|");
        }

        @Override
        public String enter(String id, Map<Attribute, String> order) {
            return request(new FixBody("D"), id, order);
        }

        @Override
        public String replace(String id, String newId, Map<Attribute, String> stated) {
            return request(new FixBody("G").add(41, id), newId, stated);
        }

        private String request(FixBody body, String id, Map<Attribute, String> values) {
            body.add(11, id).time(60, System.currentTimeMillis());
            values.forEach((name, value) -> {
                switch (name) {
                    case SYMBOL -> body.add(55, value);
                    case ACCOUNT -> body.add(1, value);
                    case SIDE -> body.add(54, CODES.get(value));
                    case TYPE -> body.add(40, CODES.get(value));
                    case TIME_IN_FORCE -> body.add(59, CODES.get(value));
                    case EXPIRY -> body.time(126, Long.parseLong(value));
                    case PRICE -> body.add(44, value);
                    case STOP -> body.add(99, value);
                    case QUANTITY -> body.add(38, value);
                    case DISPLAY -> body.add(111, value);
                    case PEG_OFFSET, TRAIL -> body.add(211, value).add(836, 2);
                    default -> {
                        // ExecInst(18) has the others.
                    }
                }
            });
            String instructions = instructions(values);
            String answer = ask(body.add(18, instructions.isEmpty() ? null : instructions), "|11=" + id + "|");
            return answer.contains("|150=0|") || answer.contains("|150=5|") ? null : answer;
        }

        /** 1, not held, asks for nothing. So it states that an order is not post-only. */
        private static String instructions(Map<Attribute, String> values) {
            String peg = values.get(Attribute.PEG);
            boolean isPrimary = "BID".equals(peg) == "BUY".equals(values.get(Attribute.SIDE));
            return Stream.of(
                            peg == null ? null : "MID".equals(peg) ? "M" : isPrimary ? "R" : "P",
                            "TRAILING_STOP".equals(values.get(Attribute.TYPE)) ? "a" : null,
                            values.containsKey(Attribute.POST_ONLY)
                                    ? isTrue(values, Attribute.POST_ONLY) ? "6" : "1"
                                    : null,
                            isTrue(values, Attribute.REDUCE_ONLY) ? "E" : null)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining(" "));
        }

        private String ask(FixBody body, String mark) {
            sent++;
            FixBody header =
                    new FixBody("").add(49, compId).add(56, "TALLYSTICK").add(34, sent);
            try {
                socket.getOutputStream().write(body.frame(header.time(52, System.currentTimeMillis())));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            String message;
            do {
                message = Objects.requireNonNull(in.findWithinHorizon(MESSAGE, 0), "the connection has ended")
                        .replace(FixBody.SOH, '|');
            } while (!message.contains(mark) && !message.contains("|35=3|"));
            return message;
        }

        @Override
        public Set<Attribute> attributes() {
            return EnumSet.allOf(Attribute.class);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
