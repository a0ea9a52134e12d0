package org.tallystick.gateway.market;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads what a {@link StateOutput} has written. */
final class StateInput {
    private final ByteBuffer file;
    private final List<Object> shared = new ArrayList<>();
    private MarketModel model;

    StateInput(ByteBuffer file) {
        this.file = file;
    }

    /** Names the market that is being read, which has all its definitions. */
    void into(MarketModel defined) {
        model = defined;
    }

    AssetMarket market(int assetId) {
        return model.assets.get(assetId);
    }

    Currency currency(int id) {
        return model.money.byId.get(id);
    }

    boolean hasMore() {
        return file.hasRemaining();
    }

    long number() {
        long bits = 0;
        int digit = StateOutput.MORE;
        for (int shift = 0; (digit & StateOutput.MORE) != 0; shift += StateOutput.DIGIT_BITS) {
            digit = file.get();
            bits |= (long) (digit & StateOutput.MORE - 1) << shift;
        }
        return bits >>> 1 ^ -(bits & 1);
    }

    int integer() {
        return (int) number();
    }

    boolean flag() {
        return number() != 0;
    }

    byte[] bytes() {
        byte[] bytes = new byte[integer()];
        file.get(bytes);
        return bytes;
    }

    String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    <T> T one(Format<T> format) {
        return format.reader().apply(this);
    }

    <T> List<T> all(Format<T> format) {
        int count = integer();
        List<T> values = new ArrayList<>(count);
        while (values.size() < count) {
            values.add(one(format));
        }
        return values;
    }

    <T> T shared(Class<T> type, Function<StateInput, T> reader) {
        int number = integer();
        if (number != StateOutput.NEW) {
            return number == StateOutput.NULL ? null : type.cast(shared.get(number - StateOutput.NEW - 1));
        }
        T value = reader.apply(this);
        name(value);
        return value;
    }

    void name(Object value) {
        shared.add(value);
    }
}
