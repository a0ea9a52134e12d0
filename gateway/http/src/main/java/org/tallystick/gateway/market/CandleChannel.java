package org.tallystick.gateway.market;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.archive.store.Candle;
import org.tallystick.archive.store.ResetTimes;
import org.tallystick.archive.store.Timescale;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;

/**
 * The newest candles of one instrument and one interval. A bust may remove a candle, so its readers get a new snapshot.
 */
final class CandleChannel extends ValueChannel<Candle> {
    private static final int KEPT = 60;

    private final Timescale scale;
    private final ResetTimes resets;

    /** The newest candle of the trades that can no longer be busted, or null. */
    private Candle settled;

    private long bustSeq;

    /** Trades up to this time are not known, so there is no candle that begins by then. */
    private long afterNs = Long.MIN_VALUE;

    CandleChannel(Asset asset, Timescale scale, ResetTimes resets) {
        super("candles", KEPT, asset::candle);
        this.scale = scale;
        this.resets = resets;
    }

    void onTrade(EventRow trade) {
        long startNs = startOf(trade);
        if (startNs > afterNs) {
            put(startNs, trade.seq(), after(get(startNs), trade));
        }
    }

    private long startOf(EventRow trade) {
        return scale.startNs(resets.timeOf(trade.seq(), trade.timeNs()));
    }

    /** Candles of the future join that of the present. Readers get a new snapshot, as after a bust. */
    void onClockReset(EventRow reset) {
        long startNs = scale.startNs(reset.timeNs());
        afterNs = Math.min(afterNs, reset.timeNs());
        List<Candle> moved = removeFrom(startNs);
        if (settled != null && settled.startNs() > startNs) {
            // No trade of the candles before it can be busted either.
            settled = Stream.concat(
                            moved.stream().filter(each -> each.startNs() < settled.startNs()), Stream.of(settled))
                    .reduce(Candle::merge)
                    .orElseThrow()
                    .at(startNs);
        }
        if (!moved.isEmpty()) {
            bustSeq = reset.seq();
            put(
                    startNs,
                    bustSeq,
                    moved.stream().reduce(Candle::merge).orElseThrow().at(startNs));
            if (startNs <= afterNs) {
                correct(startNs, bustSeq, null);
            }
        }
    }

    void onFinal(EventRow trade) {
        settled = after(settled, trade);
    }

    /** Takes the instrument's recent trades that were not busted. */
    void onBust(EventRow bust, EventRow busted, List<EventRow> standing) {
        bustSeq = bust.seq();
        long startNs = startOf(busted);
        Candle candle = settled != null && settled.startNs() == startNs ? settled : null;
        for (EventRow trade : standing) {
            candle = startOf(trade) == startNs ? after(candle, trade) : candle;
        }
        correct(startNs, bustSeq, candle);
    }

    private Candle after(Candle before, EventRow trade) {
        long startNs = startOf(trade);
        long price = trade.get(Numeric.PRICE);
        BigInteger quantity = BigInteger.valueOf(trade.get(Numeric.QTY));
        return before == null || before.startNs() != startNs
                ? Candle.first(startNs, price, quantity, trade.seq())
                : before.with(price, quantity, trade.seq());
    }

    @Override
    public boolean canContinue(long afterSeq) {
        return afterSeq >= bustSeq && super.canContinue(afterSeq);
    }

    @Override
    public String gap(long afterSeq) {
        return afterSeq < bustSeq ? "BUST" : super.gap(afterSeq);
    }

    void beginAfter(long timeNs) {
        afterNs = timeNs;
    }

    void save(Capture out) {
        save(out.numbers(bustSeq, afterNs).one(settled, Format.CANDLE), Format.CANDLE);
    }

    void load(StateInput in) {
        bustSeq = in.number();
        afterNs = in.number();
        settled = in.one(Format.CANDLE);
        load(in, Format.CANDLE);
    }
}
