package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixDictionary;
import org.tallystick.gateway.fix.message.FixFrames;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;

/**
 * A client that sends exactly what a test writes, with {@code |} between fields. All that it reads must pass the stock
 * dictionary, or the gateway's own after a Logon with {@code 35004=Y} or {@code 35006=Y}.
 */
public final class RawFixClient implements AutoCloseable {
    private static final int TIMEOUT_MS = 60_000;
    private static final DataDictionary STOCK = stock();
    private static final DataDictionary EXTENDED = FixDictionary.load();
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    public final String compId;
    public final String token;

    /** The number of the next message that it sends. */
    public long nextOut = 1;

    /** The highest number that it has read. */
    public long lastIn;

    /** How far its clock is ahead. */
    public Duration clockError = Duration.ZERO;

    private Socket socket;
    private FixFrames frames;
    private DataDictionary dictionary = STOCK;

    public RawFixClient(String compId, String token) {
        this.compId = compId;
        this.token = token;
    }

    private static DataDictionary stock() {
        try {
            return new DataDictionary("FIX44.xml");
        } catch (ConfigError e) {
            throw new IllegalStateException(e);
        }
    }

    public static String now() {
        return TIME.format(Instant.now());
    }

    public RawFixClient connect(FixGateway gateway) throws IOException {
        return connect(
                new Socket(gateway.address().getAddress(), gateway.address().getPort()));
    }

    public RawFixClient connect(Socket connected) throws IOException {
        close();
        socket = connected;
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        frames = new FixFrames();
        return this;
    }

    /** Connects, sends a Logon with these further fields, and reads the response. */
    public RawFixClient logOn(FixGateway gateway, String... more) throws IOException {
        connect(gateway).sendLogon(more);
        expect("35=A");
        return this;
    }

    public void sendLogon(String... more) throws IOException {
        dictionary = List.of(more).contains("35004=Y") || List.of(more).contains("35006=Y") ? EXTENDED : STOCK;
        String fields = String.join("|", more);
        send("A", "98=0|" + (fields.contains("108=") ? "" : "108=0|") + "554=" + token + "|" + fields);
    }

    /** Sends a message with the next number. */
    public void send(String type, String body) throws IOException {
        sendBytes(frame(header(type, nextOut++) + body));
    }

    public String header(String type, long number) {
        return "35=" + type + "|49=" + compId + "|56=TALLYSTICK|34=" + number + "|52="
                + TIME.format(Instant.now().plus(clockError)) + "|";
    }

    /** Puts BeginString and BodyLength before these fields, and the CheckSum behind. */
    public static String frame(String fields) {
        String body = fields.endsWith("|") ? fields : fields + "|";
        String text = "8=FIX.4.4|9=" + body.length() + "|" + body;
        return text
                + "10=%03d|".formatted(text.replace('|', FixBody.SOH).chars().sum() % 256);
    }

    public void sendBytes(String text) throws IOException {
        socket.getOutputStream().write(text.replace('|', FixBody.SOH).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** A limit order for ABC; the side is 1 or 2. */
    public void order(String clOrdId, int side, String quantity, String price) throws IOException {
        send("D", "11=" + clOrdId + "|55=ABC|54=" + side + "|60=" + now() + "|38=" + quantity + "|40=2|44=" + price);
    }

    /** The next message; null once the gateway has closed the connection. */
    public String read() throws IOException {
        try {
            String text = frames.next();
            while (text == null) {
                byte[] bytes = new byte[8192];
                int count = socket.getInputStream().read(bytes);
                if (count < 0) {
                    return null;
                }
                frames.add(Arrays.copyOf(bytes, count));
                text = frames.next();
            }
            validate(text);
            text = text.replace(FixBody.SOH, '|');
            lastIn = Math.max(lastIn, Long.parseLong(field(text, 34)));
            return text;
        } catch (FixFrames.GarbledException e) {
            throw new AssertionError("the gateway has sent garbled bytes", e);
        }
    }

    private void validate(String text) {
        try {
            dictionary.validate(new Message(text, dictionary, true));
        } catch (InvalidMessage | IncorrectTagValue | FieldNotFound | IncorrectDataFormat | quickfix.FieldException e) {
            throw new AssertionError(text.replace(FixBody.SOH, '|'), e);
        }
    }

    /** The next message, which must have these fields. A value that ends with {@code *} is a prefix. */
    public String expect(String fields) throws IOException {
        return check(fields, read());
    }

    /** The same for a message that was read. */
    public static String check(String fields, String message) {
        assertNotNull(message, () -> "the connection ended before " + fields);
        for (String field : fields.split("\\|")) {
            String wanted = "|" + (field.endsWith("*") ? field.substring(0, field.length() - 1) : field + "|");
            if (!message.contains(wanted)) {
                assertEquals(fields, message);
            }
        }
        return message;
    }

    /** The first value of a tag, or null. */
    public static String field(String message, int tag) {
        int at = message.indexOf("|" + tag + "=");
        return at < 0 ? null : message.substring(message.indexOf('=', at) + 1, message.indexOf('|', at + 1));
    }

    /** An execution report without header and trailer. */
    public static String body(String report) {
        return report.substring(report.indexOf("|37="), report.lastIndexOf("|10="));
    }

    /** Logs out, and answers the TestRequest before the gateway's Logout. */
    public void confirmAndLogOut() throws IOException {
        send("5", "");
        send("0", "112=" + field(expect("35=1"), 112));
        expect("35=5");
        assertEquals(null, read());
    }

    public void logOut() throws IOException {
        send("5", "");
        expect("35=5");
        assertEquals(null, read());
    }

    @Override
    public void close() throws IOException {
        if (socket != null) {
            socket.close();
        }
    }
}
