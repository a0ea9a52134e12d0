package org.tallystick.codecs.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.SessionNoteEncoder;

final class MessageLinesTest {
    private static final long HOUR_NS = 3_600_000_000_000L;
    private static final int BODY = 8;

    private final Names names = new Names();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);

    @BeforeEach
    void define() {
        learn("InstrumentDefined", "instrumentId=1 symbol=ABC priceDecimals=2 qtyDecimals=0");
        learn("InstrumentDefined", "instrumentId=2 symbol=BTC priceDecimals=1 qtyDecimals=3");
        learn("AssetDefined", "assetId=9 symbol=USD decimals=4");
        learn("AssetDefined", "assetId=8 symbol=XBT decimals=8");
        learn("ClearingSet", "instrumentId=2 quoteAssetId=9");
        learn("ParticipantDefined", "participantId=2 name=FIRM");
        learn("AccountDefined", "accountId=1 participantId=2");
        learn("AccountDefined", "accountId=2 participantId=2 name=house");
    }

    @Test
    void shouldShowEachQuoteWithTheDecimalsOfItsInstrument() {
        assertEquals(
                "QUOTE cl=7(house) ABC 10 @ 9.99 / 20 @ 10.01, BTC none / 1.500 @ 100.1, instrument:3 5 @ 999 / none",
                command(
                        "MassQuote",
                        "accountId=2 quoteId=7",
                        "instrumentId=1 bidPx=999 bidQty=10 askPx=1001 askQty=20",
                        "instrumentId=2 askPx=1001 askQty=1500",
                        "instrumentId=3 bidPx=999 bidQty=5"));
    }

    @Test
    void shouldGoOnWithTheMessageBehindItsGroup() {
        assertEquals(
                "QUOTED cl=7 ABC B #4 cl=7, ABC S cl=8 LIMIT_EXCEEDED limit=ORDER_VALUE scope=ACCOUNT value=200 asked=200.2",
                command(
                        "MassQuoteReport",
                        "accountId=1 quoteId=7 limitKind=ORDER_VALUE limitScope=ACCOUNT limitValue=2000000 limitAsked=2002000",
                        "orderId=4 clOrdId=7 instrumentId=1 side=BUY reason=NONE",
                        "clOrdId=8 instrumentId=1 side=SELL reason=LIMIT_EXCEEDED"));
    }

    @Test
    void shouldShowTheTextOfANoteInOnePiece() {
        byte[] text = "3|45=7|58=a text in two parts of 32 bytes|"
                .replace('|', '\u0001')
                .getBytes(StandardCharsets.US_ASCII);
        byte[] parts = Arrays.copyOf(text, 64);
        new SessionNoteEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .mark(SessionNoteEncoder.markNullValue())
                .numbers(1)
                .partsCount(2)
                .next()
                .putPart(parts, 0)
                .next()
                .putPart(parts, 32);

        assertEquals(
                "NOTE numbers=1 \"3|45=7|58=a text in two parts of 32 bytes|\"",
                new MessageLines(WireSchema.orderEntry(), names)
                        .line(WireSchema.orderEntry().message(SessionNoteEncoder.TEMPLATE_ID), buffer, 0));
    }

    @Test
    void shouldStateTheEdgeOfACollar() {
        assertEquals(
                "REJECTED ABC B 5 @ 12.00 LIMIT DAY cl=3 PRICE_COLLAR collar=11.00",
                event(
                        "OrderRejected",
                        "instrumentId=1 side=BUY orderQty=5 price=1200 ordType=LIMIT timeInForce=DAY clOrdId=3 accountId=1"
                                + " reason=PRICE_COLLAR collarPrice=1100"));
    }

    @Test
    void shouldTellTheLimitOfAnAnonymousAccountFromThatOfItsParticipant() {
        String limit = "participantId=2 limitKind=OPEN_ORDERS";

        assertEquals("LIMIT FIRM OPEN_ORDERS 3", event("LimitChanged", limit + " limitValue=30000"));
        assertEquals("LIMIT FIRM account=#1 OPEN_ORDERS none", event("LimitChanged", limit + " accountId=1"));
        assertEquals(
                "LIMIT FIRM account=house BTC SHORT_SALES MARKED holding=0.0001",
                event(
                        "LimitChanged",
                        "participantId=2 accountId=2 instrumentId=2 limitKind=SHORT_SALES permission=MARKED limitValue=1"));
    }

    @Test
    void shouldShowTheStepsOfACalendar() {
        assertEquals(
                "CALENDAR XETR CONTINUOUS at=1970-01-01T01:00:00.000000000Z random_end=30s, CLOSED at=1970-01-01T02:00:00.000000000Z",
                event(
                        "CalendarSet",
                        "calendar=XETR",
                        "phase=CONTINUOUS randomEndSeconds=30 stepTime=" + HOUR_NS,
                        "phase=CLOSED stepTime=" + 2 * HOUR_NS));
        assertEquals("CALENDAR XETR none", event("CalendarSet", "calendar=XETR"));
    }

    @Test
    void shouldSayWhyTheExchangeChangedAPhase() {
        String phases = "instrumentId=1 phase=VOLATILITY_AUCTION previousPhase=CONTINUOUS";

        assertEquals("PHASE ABC VOLATILITY_AUCTION was=CONTINUOUS", event("PhaseChanged", phases));
        assertEquals(
                "PHASE ABC VOLATILITY_AUCTION was=CONTINUOUS why=PRICE_BAND trigger=10.60",
                event("PhaseChanged", phases + " phaseReason=PRICE_BAND triggerPrice=1060"));
    }

    @Test
    void shouldListTheIdsOfAMassCancel() {
        assertEquals(
                "MASS_CANCEL all account=house cl_ord_ids=4+9",
                command("MassCancelRequest", "accountId=2 idKind=CL_ORD_ID", "listedId=4", "listedId=9"));
        assertEquals("MASS_CANCEL ABC S", command("MassCancelRequest", "instrumentId=1 side=SELL"));
    }

    @Test
    void shouldNameARefusedCommandAndItsField() {
        assertEquals(
                "LIMIT_REJECTED FIRM session=session:1 BAD_VALUE field=limitValue",
                event(
                        "CommandRejected",
                        "refTemplateId=109 entityId=2 sessionId=1 reason=BAD_VALUE badField=limitValue"));
    }

    @Test
    void shouldShowTiersInTheQuoteAssetAndTheMultiplierAsADecimal() {
        assertEquals(
                "CLEARING BTC FUTURE quote=USD multiplier=0.25 maker_ppm=-100 taker_ppm=500 tiers: from=0.0000 initial_ppm=20 maintenance_ppm=10, from=5.0000 initial_ppm=40 maintenance_ppm=30",
                event(
                        "ClearingSet",
                        "instrumentId=2 clearingKind=FUTURE quoteAssetId=9 multiplier=25 multiplierDecimals=2 makerFeePpm=-100 takerFeePpm=500",
                        "initialPpm=20 maintenancePpm=10",
                        "fromValue=50000 initialPpm=40 maintenancePpm=30"));
        assertEquals(
                "CLEARING BTC SPOT base=XBT quote=USD maker_ppm=0 taker_ppm=0",
                event("ClearingSet", "instrumentId=2 clearingKind=SPOT baseAssetId=8 quoteAssetId=9 multiplier=1"));
    }

    @Test
    void shouldShowATransferInItsOwnAssetWithItsCause() {
        assertEquals(
                "BOOKED HOLD 0.50000000 XBT from=CASH(#1) to=HOLD(#1) balances=0.00000001/0.50000000 BTC order=#7",
                event(
                        "TransferBooked",
                        "transferKind=HOLD amount=50000000 assetId=8 fromLedger=CASH toLedger=HOLD fromAccountId=1 toAccountId=1 fromBalance=1 toBalance=50000000 instrumentId=2 causeId=7"));
        assertEquals(
                "BOOKED DEPOSIT 1.0000 USD from=OUTSIDE to=CASH(house) balances=-1.0000/1.0000 ref=7",
                event(
                        "TransferBooked",
                        "transferKind=DEPOSIT amount=10000 assetId=9 fromLedger=OUTSIDE toLedger=CASH toAccountId=2 fromBalance=-10000 toBalance=10000 causeId=7"));
    }

    @Test
    void shouldShowWideNumbersOfTheHouseExactly() {
        assertEquals(
                "POSITION BTC the house -0.001 @ 1.0 now=-100000000000000000000.001 settled=-10000000000000000000000000000000000000000.0001 cost=0.0000 CLOSE_OUT",
                event(
                        "PositionChanged",
                        "instrumentId=2 accountId=0 price=10 positionCause=CLOSE_OUT change=-1 position=-100000000000000000000001 settledValue=-100000000000000000000000000000000000000000001"));
    }

    @Test
    void shouldStateWhatARefusalLacksOrAllowsInTheUnitOfItsField() {
        assertEquals(
                "REJECTED BTC S 0.005 @ 1.2 LIMIT DAY cl=3 INSUFFICIENT_FUNDS shortfall=0.00000005 XBT",
                event(
                        "OrderRejected",
                        "instrumentId=2 side=SELL orderQty=5 price=12 ordType=LIMIT timeInForce=DAY clOrdId=3 accountId=1 reason=INSUFFICIENT_FUNDS shortfall=5 assetId=8"));
        assertEquals(
                "WITHDRAW_REJECTED USD session=session:1 INSUFFICIENT_FUNDS field=amount bound=0.0015",
                event(
                        "CommandRejected",
                        "refTemplateId=118 entityId=9 sessionId=1 reason=INSUFFICIENT_FUNDS badField=amount badFieldBound=15"));
        assertEquals(
                "MarkRequest #2 PRICE_OFF_TICK field=price bound=0.5",
                command(
                        "AdminReport",
                        "refTemplateId=122 entityId=2 reason=PRICE_OFF_TICK badField=price badFieldBound=5"));
    }

    private void learn(String name, String fields) {
        names.learn(write(WireSchema.events().message(name), fields), buffer, 0);
    }

    private String event(String name, String fields, String... entries) {
        return line(WireSchema.events(), name, fields, entries);
    }

    private String command(String name, String fields, String... entries) {
        return line(WireSchema.orderEntry(), name, fields, entries);
    }

    private String line(WireSchema schema, String name, String fields, String... entries) {
        return new MessageLines(schema, names).line(write(schema.message(name), fields, entries), buffer, 0);
    }

    /** Fields that are not stated are absent, or else 0. */
    private WireMessage write(WireMessage message, String fields, String... entries) {
        buffer.setMemory(0, buffer.capacity(), (byte) 0);
        int blockLength = put(message.flatFields(), BODY, fields);
        buffer.putShort(0, (short) blockLength);
        WireField group = message.group();
        if (group == null) {
            return message;
        }
        buffer.putShort(BODY + blockLength, (short) group.length());
        buffer.putShort(BODY + blockLength + Short.BYTES, (short) entries.length);
        for (int i = 0; i < entries.length; i++) {
            put(group.parts(), BODY + blockLength + WireMessage.GROUP_HEADER_LENGTH + i * group.length(), entries[i]);
        }
        return message;
    }

    private int put(List<WireField> fields, int base, String stated) {
        Map<String, String> values = new HashMap<>();
        for (String pair : stated.split(" ")) {
            values.put(pair.split("=")[0], pair.split("=")[1]);
        }
        int end = 0;
        for (WireField field : fields) {
            String value = values.remove(field.name());
            if (value == null) {
                if (field.hasAbsent()) {
                    field.put(buffer, base, field.absent());
                }
            } else if (field.kind().isWide()) {
                new ExactNumber().set(new BigInteger(value)).write(buffer, base + field.offset());
            } else if (field.kind() == FieldKind.TEXT) {
                buffer.putStringWithoutLengthAscii(base + field.offset(), value);
            } else {
                field.put(
                        buffer,
                        base,
                        field.names().isEmpty()
                                ? Long.parseLong(value)
                                : field.names().indexOf(value));
            }
            end = field.kind() == FieldKind.GROUP ? end : field.offset() + field.length();
        }
        assertEquals(Map.of(), values);
        return end;
    }
}
