package org.tallystick.gateway.fix.message;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.MsgType;

/** The tags of an order's fields, as the exchange's table of fields has them, and the tags that FIX 4.4 lacks. */
public final class FixFields {
    /** The gateway's CompID. */
    public static final String COMP_ID = "TALLYSTICK";

    /** Stands where FIX requires an id, and there is none. */
    public static final String NONE = "NONE";

    static final String NO_SYMBOL = "[N/A]";

    // In a Logon.
    public static final int CANCEL_ON_DISCONNECT = 35_002;
    public static final int CANCEL_WINDOW = 35_003;
    public static final int EXTRA_TAGS = 35_004;
    public static final int MARKET_MAKER_TAGS = 35_006;
    public static final int BUST_LOWERS_CUM_QTY = 35_007;

    /** In an order. FIX 5.0's TriggerPriceType(1107) has no value for a mark. */
    static final int TRIGGER_ON_MARK = 35_005;

    // In an order or a mass quote.
    static final int MMP = 35_008;
    static final int KEEP_ON_DISCONNECT = 35_009;

    /** In the acknowledgement of a mass quote. */
    static final int NO_QUOTE_SIDES = 35_010;

    // In a SecurityList, with the tags of FIX 5.0.
    public static final int MIN_PRICE_INCREMENT = 969;
    public static final int MAX_TRADE_VOL = 1140;

    public static final int CL_ORD_ID = tag("clOrdText");
    public static final int SYMBOL = tag("instrumentId");
    public static final int SIDE = tag("side");
    static final int ORD_TYPE = tag("ordType");
    static final int TIME_IN_FORCE = tag("timeInForce");
    static final int EXEC_INST = tag("flags");
    static final int PRICE = tag("price");
    static final int STOP_PX = tag("stopPx");
    static final int ORDER_QTY = tag("orderQty");
    static final int MIN_QTY = tag("minQty");
    static final int MAX_FLOOR = tag("displayQty");
    static final int EXPIRE_TIME = tag("expireTime");
    static final int PEG_OFFSET = tag("pegOffset");
    static final int PEG_OFFSET_TYPE = tag("trailUnit");
    static final int WORKING = tag("standing");
    static final int EXEC_TYPE = 150;
    static final int ORD_STATUS = 39;

    static final int LAST_STOCK_TAG = 956;

    /** The fields that FIX states in another way than the exchange. */
    private static final Set<String> TRANSLATED = Set.of(
            "clOrdText",
            "instrumentId",
            "side",
            "ordType",
            "timeInForce",
            "flags",
            "trailOffset",
            "trailUnit",
            "pegType",
            "pegOffset",
            "standing",
            "pegLimit");

    /** All other fields. A new row of the table is one of them. */
    static final List<PlainField> PLAIN = DataDictionary.fields().stream()
            .filter(field -> field.fix() != null && !TRANSLATED.contains(field.name()))
            .map(field -> new PlainField(field, Integer.parseInt(field.fix())))
            .toList();

    /** A field whose tag has the exchange's own value. */
    record PlainField(FieldDefinition definition, int tag) {
        boolean isExtra() {
            return tag > LAST_STOCK_TAG;
        }

        boolean isStated() {
            return definition.role() != FieldDefinition.Role.STATE;
        }
    }

    private FixFields() {}

    static int tag(String field) {
        return Integer.parseInt(DataDictionary.field(field).fix());
    }

    /** The value of a tag, or null. */
    public static String get(FieldMap fields, int tag) {
        return fields.getOptionalString(tag).orElse(null);
    }

    public static String get(FieldMap fields, int tag, String otherwise) {
        return Objects.requireNonNullElse(get(fields, tag), otherwise);
    }

    /** The whole number of a tag; negative where it is missing or is no such number. */
    public static long number(FieldMap fields, int tag) {
        String text = get(fields, tag);
        return text == null ? -1 : Math.max(-1, DecimalText.parse(text, 0));
    }

    /** The time of a tag, in milliseconds since 1970; 0 where it is missing. */
    public static long timeMs(FieldMap fields, int tag) {
        try {
            return fields.getUtcTimeStamp(tag).toInstant(ZoneOffset.UTC).toEpochMilli();
        } catch (FieldNotFound | FieldException e) {
            return 0;
        }
    }

    /** FIX has a value that stands for no symbol. */
    public static boolean hasSymbol(FieldMap fields) {
        return !NO_SYMBOL.equals(get(fields, SYMBOL, NO_SYMBOL));
    }

    public static boolean isYes(FieldMap fields, int tag) {
        return "Y".equals(get(fields, tag));
    }

    public static String typeOf(Message message) {
        return get(message.getHeader(), MsgType.FIELD, "");
    }

    /** A client's value as a response may repeat it: 64 characters at most. Null stays null. */
    public static String echo(String value) {
        return value == null || value.length() <= 64 ? value : value.substring(0, 64);
    }
}
