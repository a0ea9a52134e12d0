package org.tallystick.gateway.fix.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;
import org.tallystick.client.DetachedSession;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.gateway.fix.RawFixClient;
import org.tallystick.gateway.fix.message.ExpiryDates;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixDictionary;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.FixFrames;
import org.tallystick.gateway.fix.message.FixRejects;
import org.tallystick.gateway.fix.message.ListAnswers;
import org.tallystick.gateway.fix.message.ListedReference;
import org.tallystick.gateway.fix.message.OrderCommands;
import org.tallystick.gateway.fix.message.QuoteNotes;
import org.tallystick.gateway.fix.message.RecentOrders;
import org.tallystick.gateway.fix.message.RefusedRequestException;
import org.tallystick.gateway.fix.message.TagCheck;
import org.tallystick.testing.Fuzzing;
import quickfix.DataDictionary;
import quickfix.InvalidMessage;
import quickfix.Message;

/** Any bytes, from the socket to the command. */
final class FixFuzzTest {
    private static final DataDictionary DICTIONARY = FixDictionary.load();
    private static final ExchangeSession SESSION = DetachedSession.create();

    /** Each has its MsgType(35), and then what follows the standard header. */
    static Stream<byte[]> messages() {
        return """
                D|11=a|55=ABC|54=1|38=10|40=2|44=9|59=6|126=$T|60=$T|354=3|355=a|c|
                D|43=Y|122=$T|11=a|453=1|448=J|447=D|452=11|55=ESH7|167=FUT|200=202703|461=FXXXXX|54=2|38=1|40=P|18=a|211=2|836=2|60=$T|
                D|627=1|628=HUB|629=$T|11=a|1=ANN|55=EUR/USD|15=EUR|460=4|48=EUR=|22=5|231=1|54=5|38=9|111=3|40=4|44=2|99=3|59=6|432=22000101|5701=2|60=$T|
                E|66=l|394=3|68=2|1385=1|73=2|11=a|67=1|55=ABC|54=2|38=5|40=2|44=25|11=b|67=2|55=ABC|54=2|38=5|40=3|99=15|
                F|11=b|41=NONE|37=7|55=ABC|54=1|60=$T|
                G|11=b|41=a|55=ABC|54=1|38=12|40=2|44=20|60=$T|
                H|11=a|790=s|55=ABC|54=1|
                q|11=c|530=1|55=ABC|54=1|60=$T|
                MM|35011=m|55=ABC|6900=g|6901=5|6902=.5|6903=1000|6904=0|
                i|117=q|293=1|296=1|302=1|304=1|295=1|299=1|55=ABC|132=19|133=21|135=5|60=$T|
                Z|117=z|298=1|295=1|55=ABC|
                V|262=v|263=1|264=1|267=2|269=0|269=7|146=1|55=ABC|167=CS|
                x|320=x|559=4|167=FUT|
                1|112=t|93=1|89=s|
                2|7=1|16=0|
                4|43=Y|122=$T|123=Y|36=9|
                """.replace("$T", "20200102-03:04:05.1234567").lines().map(FixFuzzTest::bytesOf);
    }

    static Stream<byte[]> streams() {
        return messages()
                .map(fields -> bytesOf(frame(fields, 2, "20200102-03:04:05").repeat(2)));
    }

    private static byte[] bytesOf(String text) {
        return text.replace('|', FixBody.SOH).getBytes(ISO_8859_1);
    }

    private static String frame(byte[] fields, int number, String time) {
        String[] parts =
                new String(fields, ISO_8859_1).replace(FixBody.SOH, '|').split("\\|", 2);
        return RawFixClient.frame("35=" + (parts[0].isEmpty() ? "D" : parts[0]) + "|49=ANN|56=TALLYSTICK|34=" + number
                        + "|52=" + time + "|" + (parts.length > 1 ? parts[1] : ""))
                .replace('|', FixBody.SOH);
    }

    @MethodSource("streams")
    @FuzzTest
    void shouldFindTheSameMessagesInAnyPieces(byte[] bytes) {
        Random random = new Random(bytes.length);
        List<String> whole = cut(bytes, () -> bytes.length);
        assertEquals(whole, cut(bytes, () -> 1 + random.nextInt(40)));
        for (String text : whole) {
            try {
                IncomingMessage.of(text, DICTIONARY);
            } catch (InvalidMessage e) {
                Fuzzing.assertNamesCause(e.getMessage());
            }
        }
    }

    private static List<String> cut(byte[] bytes, IntSupplier pieces) {
        List<String> messages = new ArrayList<>();
        FixFrames frames = new FixFrames();
        int at = 0;
        while (true) {
            try {
                String text = frames.next();
                if (text != null) {
                    messages.add(text);
                } else if (at == bytes.length) {
                    return messages;
                } else {
                    int end = Math.min(bytes.length, at + pieces.getAsInt());
                    frames.add(Arrays.copyOfRange(bytes, at, end));
                    at = end;
                }
            } catch (FixFrames.GarbledException e) {
                Fuzzing.assertNamesCause(e.getMessage());
                if (e.isTooLong()) {
                    return messages;
                }
            }
        }
    }

    @MethodSource("messages")
    @FuzzTest
    void shouldNeverStallOnAFramedMessage(byte[] fields) throws InvalidMessage {
        Desk desk = new Desk();
        FixProtocol protocol = new FixProtocol(DICTIONARY, "ANN", 1, desk);
        try {
            protocol.logOn(
                    IncomingMessage.of(frame(bytesOf("A|98=0|108=0"), 1, RawFixClient.now()), DICTIONARY), false);
            String text = frame(fields, 2, RawFixClient.now());
            protocol.onMessage(text);
            Message parsed = IncomingMessage.of(text, DICTIONARY);
            boolean hasNoTurn = FixFields.number(parsed.getHeader(), 34) != 2
                    || "4".equals(FixFields.typeOf(parsed)) && !FixFields.isYes(parsed, 123);
            assertTrue(protocol.nextIn() > 2 || desk.hasEnded || hasNoTurn, "the number is not consumed");
            desk.texts.forEach(each -> Fuzzing.assertNamesCause(withoutInput(each, text)));
        } finally {
            protocol.close();
        }
    }

    /** A response may repeat a value, which may say anything. */
    private static String withoutInput(String answer, String message) {
        String own = answer;
        for (String field : message.split("\u0001")) {
            String value = FixFields.echo(field.substring(field.indexOf('=') + 1));
            own = value.length() > 3 ? own.replace(value, "x") : own;
        }
        return own.replace('\n', '?');
    }

    @Test
    void shouldSurviveMutations() {
        Fuzzing.mutate(500, streams(), this::shouldFindTheSameMessagesInAnyPieces);
        Fuzzing.mutate(500, messages(), this::shouldNeverStallOnAFramedMessage);
    }

    private static final class Desk implements FixProtocol.Listener {
        private final List<String> texts = new ArrayList<>();
        private boolean hasEnded;

        @Override
        public void onRequest(Message request) {
            ListedReference reference = new ListedReference(-1);
            reference.names.instruments().put(Tradable.named(1, "ABC"));
            reference.names.instruments().put(Tradable.named(2, "ESH7"));
            reference.names.instruments().put(Tradable.named(3, "EUR/USD"));
            reference.names.put(new NameDirectory.Account(1, 1, "ANN"));
            RecentOrders recent = new RecentOrders();
            OrderCommands commands = new OrderCommands(SESSION, reference, recent, 1);
            try {
                switch (FixFields.typeOf(request)) {
                    case "D" -> commands.newOrder(request, ExchangeSession.ABSENT, datesOf(request));
                    case "E" -> commands.newList(request, ExchangeSession.ABSENT, datesOf(request));
                    case "F" -> commands.cancel(commands.named(request, 41), null);
                    case "G" -> commands.replaceUnlisted(commands.named(request, 41));
                    case "H" -> commands.status(request);
                    case "q" -> commands.massCancel(request);
                    case "i", "Z" -> commands.quotes(request, new QuoteNotes()).send(ExchangeSession.ABSENT);
                    case "MM", "MG", "MZ" -> commands.protect(request);
                    case "x" -> ListAnswers.securities(request, reference, true, "1");
                    case "V", "e", "AF", "AN" -> TagCheck.require(request, reference);
                    default -> {
                        // The gateway rejects the others unread.
                    }
                }
            } catch (RefusedRequestException e) {
                onAnswer(FixRejects.of(request, e, recent, "1", 0), false, 0);
            }
        }

        @Override
        public void onAnswer(FixBody answer, boolean isReset, long processed) {
            String text = RawFixClient.field(new String(answer.toNote(), ISO_8859_1).replace(FixBody.SOH, '|'), 58);
            if (text != null) {
                texts.add(text);
            }
        }

        @Override
        public void onResendRequest(long begin, long end) {}

        @Override
        public void onEnd(String why) {
            hasEnded = true;
            texts.add(why);
        }

        @Override
        public void onEvent(String text) {}
    }

    private static ExpiryDates datesOf(Message request) {
        return new ExpiryDates(request, new ListedReference(-1), (id, date) -> new CompletableFuture<>());
    }
}
