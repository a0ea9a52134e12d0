package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.ValueRange;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.Currency;

/** Reads the fields of a request strictly. Every refusal names its field, and a field that nobody reads is refused. */
final class Fields {
    static final long ABSENT = ExchangeCommands.ABSENT;

    private static final Map<String, String> OTHER_NAMES = Map.of(
            "limit",
            "price",
            "timeInForce",
            "time_in_force",
            "clientOrderID",
            "clientId",
            "requestID",
            "requestId",
            "account",
            "accountID",
            "toAccount",
            "toAccountID",
            "assetID",
            "asset");

    private final ObjectNode values;
    private final String prefix;
    private final Set<String> known = new LinkedHashSet<>();
    private final Map<String, Object> meaning;

    private Fields(ObjectNode values, String prefix, Map<String, Object> meaning) {
        this.values = values;
        this.prefix = prefix;
        this.meaning = meaning;
    }

    /** {@return the fields of body and query together} */
    static Fields of(Call call) {
        ObjectNode values = ApiJson.object().setAll(call.body());
        values.remove("api_key");
        call.query().forEach((name, value) -> {
            if (values.has(name)) {
                throw ApiException.badValue(name, name + " is in both the query and the body");
            }
            values.put(name, value);
        });
        if ("GET".equals(call.route().method())) {
            values.remove(Call.PARTIAL);
        }
        return new Fields(values, "", new TreeMap<>());
    }

    /** {@return its fields and some that the gateway derives, which must not tell a request from its repetition} */
    Fields with(ObjectNode derived) {
        return new Fields(values.deepCopy().setAll(derived), prefix, new TreeMap<>());
    }

    /** {@return equal text for requests that differ only in the order and spelling of their fields} */
    String meaning() {
        return new String(ApiJson.bytes(meaning), StandardCharsets.UTF_8);
    }

    <T> T means(String name, T value) {
        meaning.put(prefix + name, value.toString());
        return value;
    }

    /** {@return the field as the request spells it} */
    String name(String name) {
        String other = OTHER_NAMES.get(name);
        return prefix + (other != null && values.hasNonNull(other) ? other : name);
    }

    /** {@return the value of a field such as {@code stopLoss.limit}, for a message} */
    String asSent(String path) {
        JsonNode value =
                values.at("/" + (path.startsWith(prefix) ? path.substring(prefix.length()) : path).replace('.', '/'));
        return value.isNumber() ? ApiText.of(value) : value.asText(null);
    }

    boolean has(String name) {
        return value(name) != null;
    }

    /** {@return whether the request has null for a field, which switches a setting off} */
    boolean isNull(String name) {
        boolean isNull = !has(name) && values.has(name);
        if (isNull) {
            means(name, "null");
        }
        return isNull;
    }

    /** {@return whether the request has a value or null for a field} */
    boolean states(String name) {
        return has(name) || isNull(name);
    }

    void require(String name) {
        if (!has(name)) {
            throw refusal("MISSING_FIELD", name, "is missing");
        }
    }

    void forbid(String name, String why) {
        if (has(name)) {
            throw refusal("FIELD_NOT_ALLOWED", name, why);
        }
    }

    private JsonNode value(String name) {
        known.add(name);
        String other = OTHER_NAMES.get(name);
        if (other != null && values.hasNonNull(other)) {
            if (values.hasNonNull(name)) {
                throw refusal("BAD_VALUE", name, "is an alias of " + name + ": give one of them");
            }
            return values.get(other);
        }
        return values.hasNonNull(name) ? values.get(name) : null;
    }

    String text(String name) {
        JsonNode value = value(name);
        if (value == null) {
            return null;
        }
        if (!value.isTextual() && !value.isNumber()) {
            throw refusal("BAD_VALUE", name, "must be a string or a number");
        }
        return ApiText.of(value);
    }

    String ascii(String name, int maxLength) {
        String text = text(name);
        if (text != null
                && (text.isEmpty() || text.length() > maxLength || text.chars().anyMatch(c -> c < ' ' || c > '~'))) {
            throw refusal("BAD_TEXT", name, "must have 1 to " + maxLength + " printable ASCII characters");
        }
        return text == null ? null : means(name, text);
    }

    /** {@return the words of an array, or of a text with commas or plus signs between them} */
    List<String> words(String name) {
        require(name);
        return (value(name).isArray()
                        ? array(name, MessageLimits.MAX_GROUP_ENTRIES)
                                .valueStream()
                                .map(JsonNode::asText)
                        : Stream.of(text(name).split("[,+]", -1)))
                .map(String::strip)
                .toList();
    }

    /** {@return the name of a new participant or account} A slash would make OWNER/NAME ambiguous. */
    String newName(String name) {
        require(name);
        String text = ascii(name, MessageLimits.MAX_NAME_LENGTH);
        if (text.contains(" ") || text.contains("/")) {
            throw refusal("BAD_TEXT", name, "must have no space and no slash");
        }
        return text;
    }

    String id(String name) {
        return ascii(name, MessageLimits.MAX_CL_ORD_TEXT_LENGTH);
    }

    long price(String name, Asset asset) {
        return decimal(name, asset.priceDecimals(), "PRICE_OFF_TICK", asset.tickSize());
    }

    long quantity(String name, Asset asset) {
        return decimal(name, asset.qtyDecimals(), "QUANTITY_OFF_LOT", asset.lotSize());
    }

    /** A refusal has the smallest unit or the greatest amount as its bound. */
    long amount(String name, Currency currency) {
        long value = ApiText.units(Objects.requireNonNullElse(text(name), "0"), currency.decimals());
        if (value != DecimalText.TOO_MANY_DECIMALS && value != DecimalText.TOO_LARGE) {
            return decimal(name, currency.decimals(), "BAD_VALUE", 1);
        }
        boolean isTooLarge = value == DecimalText.TOO_LARGE;
        String bound = currency.amount(isTooLarge ? Long.MAX_VALUE : 1);
        ApiException refusal = refusal(
                isTooLarge ? "BOUND_REACHED" : "TOO_MANY_DECIMALS",
                name,
                ApiException.quote(text(name)) + (isTooLarge ? " is more than " : " is not a multiple of ") + bound
                        + " " + currency.symbol());
        refusal.body().put("bound", bound).put("currency", currency.symbol());
        throw refusal;
    }

    /** {@return how many decimals a number has as it is written} */
    int decimalsOf(String name) {
        String text = ApiText.number(text(name));
        return text.contains(".") ? Math.min(DecimalText.MAX_DECIMALS, text.length() - text.indexOf('.') - 1) : 0;
    }

    long decimal(String name, int decimals, String tooFine, long step) {
        String text = text(name);
        if (text == null) {
            return ABSENT;
        }
        long value = ApiText.units(text, decimals);
        if (value == DecimalText.TOO_MANY_DECIMALS) {
            throw refusal(
                    tooFine,
                    name,
                    ApiException.quote(text) + " is not a multiple of " + DecimalText.toString(step, decimals));
        }
        if (!DecimalText.isNumber(value)) {
            throw refusal(
                    "BAD_VALUE",
                    name,
                    ApiException.quote(text)
                            + (value == DecimalText.TOO_LARGE ? " is too large" : " is not a decimal number"));
        }
        return means(name, value);
    }

    long whole(String name, long least, long most) {
        return has(name) ? means(name, Call.wholeNumber(name(name), text(name), least, most)) : ABSENT;
    }

    long timeNs(String name) {
        return has(name) ? means(name, ApiText.timeNs(name(name), text(name))) : ABSENT;
    }

    boolean flag(String name) {
        // In a query, it is text.
        String text = has(name) ? value(name).asText() : "false";
        if (!"true".equalsIgnoreCase(text) && !"false".equalsIgnoreCase(text)) {
            throw refusal("BAD_VALUE", name, "must be true or false");
        }
        return Boolean.parseBoolean(text) && means(name, true);
    }

    <E extends Enum<E>> E word(String name, Class<E> type, E otherwise) {
        List<String> names = Stream.of(type.getEnumConstants())
                .map(Enum::name)
                .filter(each -> !each.equals("NULL_VAL") && !each.equals("SBE_UNKNOWN"))
                .toList();
        return has(name)
                ? Enum.valueOf(type, word(name, names, otherwise == null ? null : otherwise.name()))
                : otherwise;
    }

    /** A request that states the default means the same as one that does not. */
    private String word(String name, List<String> names, String otherwise) {
        String text = text(name);
        for (String each : names) {
            if (each.equalsIgnoreCase(text.replace('-', '_'))) {
                return each.equals(otherwise) ? each : means(name, each);
            }
        }
        throw refusal(
                "BAD_ENUM",
                name,
                ApiException.quote(text) + " is not one of "
                        + String.join(", ", names).toLowerCase(Locale.ROOT));
    }

    /** {@return the value of a field of an order, as the wire has it} */
    long term(String name, FieldDefinition field, Asset asset, long otherwise) {
        if (!has(name)) {
            return otherwise;
        }
        ValueRange range = field.range();
        return switch (field.kind()) {
            case PRICE -> price(name, asset);
            case QUANTITY -> quantity(name, asset);
            case TIME -> timeNs(name);
            case ENUM ->
                field.valueOf(word(name, field.valueNames(), field.wire().nameOf(otherwise)));
            default -> range.isBounded() ? whole(name, range.min(), range.max()) : decimal(name, 0, "BAD_VALUE", 1);
        };
    }

    Fields object(String name) {
        if (value(name) instanceof ObjectNode object) {
            return new Fields(object, prefix + name + ".", meaning);
        }
        throw refusal("BAD_VALUE", name, "must be an object");
    }

    /** {@return the objects of an array} */
    List<Fields> objects(String name, int most) {
        return IntStream.range(0, array(name, most).size())
                .mapToObj(index -> object(name, index))
                .toList();
    }

    /** {@return one object of an array} */
    Fields object(String name, int index) {
        String path = prefix + name + "." + index;
        if (value(name).get(index) instanceof ObjectNode object) {
            return new Fields(object, path + ".", meaning);
        }
        throw ApiException.badValue(path, path + " must be an object");
    }

    /** {@return the ids of an array} Entries that are no ids go to {@code rejected}. If all are, the first is thrown. */
    long[] ids(String name, int most, List<ApiException> rejected) {
        LongStream.Builder good = LongStream.builder();
        for (JsonNode id : array(name, most)) {
            try {
                good.add(Call.wholeNumber(name(name), id.asText(), 1, Long.MAX_VALUE));
            } catch (ApiException e) {
                rejected.add(e);
            }
        }
        long[] ids = good.build().toArray();
        if (ids.length == 0) {
            throw rejected.get(0);
        }
        means(name, Arrays.toString(ids));
        return ids;
    }

    JsonNode array(String name, int most) {
        require(name);
        JsonNode array = value(name);
        if (!array.isArray() || array.isEmpty() || array.size() > most) {
            throw refusal("BAD_VALUE", name, "must be an array of 1 to " + most + " entries");
        }
        return array;
    }

    /** Refuses what was not read: a misspelt term must not make another order. */
    void end() {
        values.fieldNames().forEachRemaining(name -> {
            if (!known.contains(name) && known.stream().noneMatch(read -> name.equals(OTHER_NAMES.get(read)))) {
                throw new ApiException(
                        400,
                        "UNKNOWN_FIELD",
                        "there is no field " + ApiException.quote(prefix + name) + "; this request takes "
                                + (known.isEmpty() ? "none" : String.join(", ", known)),
                        prefix + name);
            }
        });
    }

    ApiException refusal(String code, String name, String fault) {
        return new ApiException(400, code, name(name) + " " + fault, name(name));
    }
}
