package org.tallystick.gateway.market;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.tallystick.archive.store.Candle;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.TableRows;

/** How a value is encoded in a saved market. After a change of any format, {@link SavedMarket} needs a new mark. */
record Format<T>(BiConsumer<StateOutput, T> writer, Function<StateInput, T> reader) {
    static final Format<Long> NUMBER = new Format<>(StateOutput::number, StateInput::number);
    static final Format<String> TEXT = new Format<>(StateOutput::text, StateInput::text);
    static final Format<byte[]> BYTES = new Format<>(StateOutput::bytes, StateInput::bytes);

    static final Format<long[]> NUMBERS =
            new Format<>((out, numbers) -> out.numbers(numbers.length).numbers(numbers), in -> {
                long[] numbers = new long[in.integer()];
                Arrays.setAll(numbers, i -> in.number());
                return numbers;
            });

    static final Format<BigInteger> WIDE = new Format<>((out, number) -> out.bytes(number.toByteArray()), in -> {
        BigInteger number = new BigInteger(in.bytes());
        return number.signum() == 0 ? BigInteger.ZERO : number;
    });

    static final Format<EventRow> ROW = shared(
            EventRow.class, (out, row) -> row.write(out::number, out::text), in -> new EventRow(in::number, in::text));

    private static final Format<Asset> DELISTED = shared(
            Asset.class, (out, asset) -> out.all(asset.past(), ROW), in -> Asset.delisted(in.all(ROW), in::currency));

    /** The number 0 is followed by one that a rejected order named, and -1 by a delisted instrument. */
    static final Format<Asset> ASSET = new Format<>(
            (out, asset) -> {
                // The market continues while it is written, so the instrument may have been delisted since.
                if (asset.isDelisted() && asset.delisting().seq() <= out.seq) {
                    out.numbers(-1).one(asset, DELISTED);
                } else {
                    (asset.ticker() == null ? out.numbers(0) : out).number(asset.id());
                }
            },
            in -> {
                int id = in.integer();
                return id < 0 ? in.one(DELISTED) : id == 0 ? Asset.unknown(in.integer()) : in.market(id).asset;
            });

    static final Format<OrderInfo> ORDER = shared(
            OrderInfo.class,
            (out, order) -> out.one(order.asset(), ASSET)
                    .one(order.entry(), ROW)
                    .one(order.change(), ROW)
                    .one(order.last(), ROW)
                    .numbers(order.placedSeq())
                    .one(order.notional(), WIDE)
                    .number(order.trades()),
            in -> OrderInfo.of(
                    in.one(ASSET), in.one(ROW), in.one(ROW), in.one(ROW), in.number(), in.one(WIDE), in.number()));

    /** Bit 0 of the flags marks a buy, and bit 1 says that the fee of a bust follows. */
    static final Format<OwnFill> FILL = new Format<>(
            (out, fill) -> {
                boolean hasFee = fill.bustedFee() != TableRows.ABSENT;
                out.one(fill.asset(), ASSET).one(fill.trade(), ROW).number((fill.isBuy() ? 1 : 0) | (hasFee ? 2 : 0));
                if (hasFee) {
                    out.number(fill.bustedFee());
                }
            },
            in -> {
                Asset asset = in.one(ASSET);
                EventRow trade = in.one(ROW);
                long flags = in.number();
                return new OwnFill(asset, trade, (flags & 1) != 0, (flags & 2) == 0 ? TableRows.ABSENT : in.number());
            });

    static final Format<AlertInfo> ALERT = shared(
            AlertInfo.class,
            (out, alert) -> out.one(alert.asset(), ASSET).one(alert.event(), ROW),
            in -> new AlertInfo(in.one(ASSET), in.one(ROW)));

    static final Format<Candle> CANDLE = shared(
            Candle.class,
            (out, candle) -> out.numbers(candle.startNs(), candle.open(), candle.high(), candle.low(), candle.close())
                    .one(candle.volume(), WIDE)
                    .numbers(candle.trades(), candle.seq()),
            in -> new Candle(
                    in.number(),
                    in.number(),
                    in.number(),
                    in.number(),
                    in.number(),
                    in.one(WIDE),
                    in.number(),
                    in.number()));

    /** For values that may be null, or in several places. */
    static <T> Format<T> shared(Class<T> type, BiConsumer<StateOutput, T> writer, Function<StateInput, T> reader) {
        return new Format<>((out, value) -> out.shared(value, writer), in -> in.shared(type, reader));
    }

    /** For objects that were {@linkplain Capture#name named} before. */
    static <T> Format<T> known(Class<T> type) {
        return shared(
                type,
                (out, value) -> {
                    throw new IllegalStateException("a " + type.getSimpleName() + " is referred to, and is not saved");
                },
                null);
    }
}
