package org.tallystick.flow;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/** The words that a column of a flow may hold, the frequent ones first, and their values. */
final class Words<T> {
    static final Words<FlowAction> ACTIONS = ofNames(List.copyOf(EnumSet.complementOf(EnumSet.of(FlowAction.COMMAND))));
    static final Words<Side> SIDES = new Words<>(
            List.of("B", "S", "BUY", "SELL", "BID", "ASK"),
            List.of(Side.BUY, Side.SELL, Side.BUY, Side.SELL, Side.BUY, Side.SELL));
    static final Words<OrdType> TYPES = ofNames(List.of(
            OrdType.LIMIT,
            OrdType.MARKET,
            OrdType.STOP,
            OrdType.STOP_LIMIT,
            OrdType.TRAILING_STOP,
            OrdType.MARKET_TO_LIMIT,
            OrdType.PEGGED,
            OrdType.DARK,
            OrdType.DARK_ABOVE,
            OrdType.DARK_BELOW));
    static final Words<TimeInForce> TIFS = ofNames(List.of(
            TimeInForce.DAY,
            TimeInForce.GTC,
            TimeInForce.GTD,
            TimeInForce.IOC,
            TimeInForce.FOK,
            TimeInForce.AT_THE_OPENING,
            TimeInForce.AT_THE_CLOSE));
    static final Words<TradingPhase> PHASES = ofNames(List.of(
            TradingPhase.PRE_OPEN,
            TradingPhase.OPENING_AUCTION,
            TradingPhase.CONTINUOUS,
            TradingPhase.CLOSING_AUCTION,
            TradingPhase.HALTED,
            TradingPhase.CLOSED,
            TradingPhase.VOLATILITY_AUCTION,
            TradingPhase.REOPENING_AUCTION));
    static final Words<Integer> FLAGS = new Words<>(
            List.of("POST_ONLY", "REDUCE_ONLY", "SHORT", "ON_MARK", "MMP", "KEEP_ON_DISCONNECT"),
            List.of(
                    FlowRow.POST_ONLY,
                    FlowRow.REDUCE_ONLY,
                    FlowRow.SHORT,
                    FlowRow.ON_MARK,
                    FlowRow.MMP,
                    FlowRow.KEEP_ON_DISCONNECT));
    static final Words<Contingency> CONTINGENCIES = ofNames(List.of(Contingency.values()))
            .with("ONE_CANCELS_OTHER", Contingency.OCO)
            .with("ONE_REDUCES_OTHER", Contingency.ORO)
            .with("ONE_TRIGGERS_OTHER", Contingency.OTO);

    private final List<String> words;
    private final byte[][] bytes;
    private final List<T> values;

    private Words(List<String> words, List<T> values) {
        this.words = words;
        this.values = values;
        this.bytes = words.stream()
                .map(word -> word.getBytes(StandardCharsets.US_ASCII))
                .toArray(byte[][]::new);
    }

    private static <E extends Enum<E>> Words<E> ofNames(List<E> values) {
        return new Words<>(values.stream().map(Enum::name).toList(), values);
    }

    /** Adds another word for one of the values. */
    private Words<T> with(String word, T value) {
        return new Words<>(
                Stream.concat(words.stream(), Stream.of(word)).toList(),
                Stream.concat(values.stream(), Stream.of(value)).toList());
    }

    /** The values of a field that is an enumeration. */
    static Words<Long> of(FieldDefinition field) {
        return new Words<>(
                field.valueNames(),
                field.valueNames().stream().map(field::valueOf).toList());
    }

    /** Value of the word in a range of bytes, in capitals or not; null where there is no such word. */
    T find(byte[] text, int start, int end) {
        for (int i = 0; i < bytes.length; i++) {
            if (Arrays.equals(bytes[i], 0, bytes[i].length, text, start, end)) {
                return values.get(i);
            }
        }
        int index = words.indexOf(
                Utf8.text(text, start, end).strip().toUpperCase(Locale.ROOT).replace(' ', '_'));
        return index < 0 ? null : values.get(index);
    }

    void forEach(BiConsumer<String, T> action) {
        for (int i = 0; i < bytes.length; i++) {
            action.accept(words.get(i), values.get(i));
        }
    }

    String expected() {
        return "one of "
                + String.join(
                        ", ", words.subList(0, (int) values.stream().distinct().count()));
    }
}
