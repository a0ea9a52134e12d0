package org.tallystick.gateway.fix.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.tallystick.gateway.fix.RawFixClient.field;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.tallystick.gateway.fix.FixFixture;
import org.tallystick.gateway.fix.FixGateway;
import org.tallystick.gateway.fix.RawFixClient;

/**
 * A dialog with the gateway. It begins with {@code == script :: behaviour}, and {@code :: difference} where there is
 * one. Unless its first step is {@code connect}, the client has logged on. Unless its last is {@code closed}, the
 * client logs out, and nothing else may come before the answer.
 *
 * <pre>
 * &gt; TYPE NUMBER FIELDS   sends; so do checksum, length DIFFERENCE and version NAME, with that damage
 * frame FIELDS           sends them between BodyLength and CheckSum; bytes sends only what stands there
 * &lt; FIELDS               the next message has them; &lt;&lt; skips heartbeats; without TAG checks the same message
 * alive NUMBER           a TestRequest with this number is answered next
 * beating COUNT          so many heartbeats come, while the client sends its own
 * other                  continues with the other of two connections
 * </pre>
 */
record ConformanceCase(String script, String behaviour, String difference, List<String> steps) {
    private static final Pattern NOW = Pattern.compile("\\{now([-+]\\d+)?}");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    static List<ConformanceCase> parse(List<String> lines) {
        List<ConformanceCase> cases = new ArrayList<>();
        for (String line : lines) {
            if (line.startsWith("== ")) {
                String[] parts = line.substring(3).split(" :: ");
                cases.add(new ConformanceCase(parts[0], parts[1], parts.length > 2 ? parts[2] : "", new ArrayList<>()));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                cases.get(cases.size() - 1).steps.add(line);
            }
        }
        return cases;
    }

    /** {@code name} is of the case's own session, and begins its ClOrdIDs. */
    void run(FixFixture venue, FixGateway gateway, String name) throws IOException {
        try (RawFixClient first = venue.client("ALICE." + name);
                RawFixClient second = venue.client("ALICE." + name)) {
            Dialog dialog = new Dialog(gateway, name, List.of(first, second));
            if (!"connect".equals(steps.get(0))) {
                first.logOn(gateway);
            }
            for (String step : steps) {
                try {
                    dialog.take(step);
                } catch (AssertionError | IOException e) {
                    throw new AssertionError(script + ", at '" + step + "': " + e.getMessage(), e);
                }
            }
            if (!"closed".equals(steps.get(steps.size() - 1))) {
                dialog.logOut();
            }
        }
    }

    private static final class Dialog {
        private final FixGateway gateway;
        private final String name;
        private final List<RawFixClient> both;
        private RawFixClient client;
        private String last;
        private boolean hasHeartbeats;

        Dialog(FixGateway gateway, String name, List<RawFixClient> both) {
            this.gateway = gateway;
            this.name = name;
            this.both = both;
            client = both.get(0);
        }

        void take(String step) throws IOException {
            String[] words = (filled(step) + " ").split(" ", 2);
            String rest = words[1].strip();
            switch (words[0]) {
                case "connect" -> client.connect(gateway);
                case "other" -> {
                    client = both.get(1 - both.indexOf(client));
                }
                case ">" -> client.sendBytes(message(rest));
                case "frame" -> client.sendBytes(RawFixClient.frame(rest));
                case "bytes" -> client.sendBytes(rest);
                case "checksum" -> client.sendBytes(summed(message(rest), 1));
                case "length", "version" -> client.sendBytes(damaged(words[0], rest.split(" ", 2)));
                case "<" -> {
                    last = client.expect(rest);
                }
                case "<<" -> RawFixClient.check(rest, readPast("0"));
                case "without" -> assertNull(field(last, Integer.parseInt(rest)), last);
                case "alive" -> {
                    client.sendBytes(message("1 " + rest + " 112=alive" + rest));
                    client.expect("35=0|112=alive" + rest);
                }
                case "beating" -> beat(Integer.parseInt(rest));
                case "closed" -> assertNull(client.read());
                default -> throw new IllegalArgumentException(step);
            }
        }

        private String filled(String step) {
            String text = step.replace("{logon}", "98=0|108=0|554={token}")
                    .replace("{again}", "43=Y|122={now-5}")
                    .replaceAll("\\{order (\\w)}", "11={case}$1|55=ABC|54=1|60={now}|38=5|40=2|44=10")
                    .replace("{ids}", "49={id}|56=TALLYSTICK")
                    .replace("{id}", client.compId)
                    .replace("{case}", name)
                    .replace("{token}", client.token);
            return NOW.matcher(text)
                    .replaceAll(now -> TIME.format(
                            Instant.now().plusSeconds(now.group(1) == null ? 0 : Long.parseLong(now.group(1)))));
        }

        private String message(String text) {
            String[] words = (text + " ").split(" ", 3);
            long number = Long.parseLong(words[1]);
            client.nextOut = Math.max(client.nextOut, number + 1);
            return RawFixClient.frame(client.header(words[0], number) + words[2].strip());
        }

        private String damaged(String kind, String... words) {
            String right = message(words[1]);
            int length = Integer.parseInt(field(right, 9));
            return summed(
                    "version".equals(kind)
                            ? right.replace("FIX.4.4", words[0])
                            : right.replace("|9=" + length, "|9=" + (length + Integer.parseInt(words[0]))),
                    0);
        }

        private static String summed(String message, int error) {
            String text = message.substring(0, message.lastIndexOf("10="));
            return text
                    + "10=%03d|".formatted((text.replace('|', '\u0001').chars().sum() + error) % 256);
        }

        private String readPast(String... types) throws IOException {
            String message = client.read();
            while (message != null && List.of(types).contains(field(message, 35))) {
                message = client.read();
            }
            return message;
        }

        /** On a slow machine the client's heartbeat may be late, so a TestRequest may come too. */
        private void beat(int count) throws IOException {
            hasHeartbeats = true;
            for (int beats = 0; beats < count; ) {
                client.send("0", "");
                String message = client.expect("49=TALLYSTICK");
                beats += "0".equals(field(message, 35)) ? 1 : 0;
            }
        }

        void logOut() throws IOException {
            client.send("5", "");
            String answer = hasHeartbeats ? readPast("0", "1") : client.read();
            RawFixClient.check("35=5", answer);
            assertEquals(null, field(answer, 58), answer);
            assertNull(client.read());
        }
    }
}
