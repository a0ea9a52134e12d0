package org.tallystick.gateway.fix.reader;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.NextFunding;
import org.tallystick.client.market.DayStatistics;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.gateway.fix.message.FixBody;
import quickfix.field.MDEntryPx;
import quickfix.field.MDEntrySize;
import quickfix.field.OpenCloseSettlFlag;
import quickfix.field.Text;
import quickfix.field.TradeCondition;

/** An entry of market data of which an instrument has one at most. What it lacks is null. */
record MarketStatistic(BigDecimal price, BigDecimal size, String condition, String flag, NextFunding funding) {
    /** Their values of MDEntryType(269). The public feed has no open interest. */
    static final List<String> TYPES = List.of("3", "4", "5", "6", "7", "8", "9", "A", "B");

    private static final long ABSENT = Long.MIN_VALUE;
    private static final int MORE_DECIMALS = 6;
    private static final String OF_PREVIOUS_DAY = "4";
    private static final String MORE_BUYERS = "P";
    private static final String MORE_SELLERS = "Q";
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    /** Null where the instrument has none now. {@code cleared} may be null. */
    static MarketStatistic of(String type, ReplicaBook book, DayStatistics day, ClearedInstrument cleared) {
        return switch (type) {
            case "3" -> ofPrice(cleared == null ? null : cleared.index(), null);
            case "4" -> ofPrice(priceOf(book, day.open()), null);
            case "5" ->
                day.close() == ABSENT
                        ? ofPrice(priceOf(book, day.previousClose()), OF_PREVIOUS_DAY)
                        : ofPrice(priceOf(book, day.close()), null);
            case "6" -> mark(cleared);
            case "7" -> ofPrice(priceOf(book, day.high()), null);
            case "8" -> ofPrice(priceOf(book, day.low()), null);
            case "9" -> ofPrice(average(book, day), null);
            case "A" -> imbalance(book);
            default ->
                hasTrades(day)
                        ? new MarketStatistic(
                                null, new BigDecimal(day.quantity(), book.qtyDecimals()), null, null, null)
                        : null;
        };
    }

    private static boolean hasTrades(DayStatistics day) {
        return day.quantity() != null && day.quantity().signum() > 0;
    }

    private static MarketStatistic ofPrice(BigDecimal price, String flag) {
        return price == null ? null : new MarketStatistic(price, null, null, flag, null);
    }

    private static MarketStatistic mark(ClearedInstrument cleared) {
        return cleared == null || cleared.mark() == null
                ? null
                : new MarketStatistic(cleared.mark(), null, null, null, cleared.nextFunding());
    }

    private static BigDecimal priceOf(ReplicaBook book, long units) {
        return units == ABSENT ? null : BigDecimal.valueOf(units, book.priceDecimals());
    }

    private static BigDecimal average(ReplicaBook book, DayStatistics day) {
        if (!hasTrades(day)) {
            return null;
        }
        BigDecimal average = new BigDecimal(day.notional(), book.priceDecimals())
                .divide(new BigDecimal(day.quantity()), book.priceDecimals() + MORE_DECIMALS, RoundingMode.HALF_EVEN)
                .stripTrailingZeros();
        return average.setScale(Math.max(average.scale(), book.priceDecimals()));
    }

    private static MarketStatistic imbalance(ReplicaBook book) {
        long surplus = book.indicativeSurplus();
        return book.indicativePrice() == ABSENT
                ? null
                : new MarketStatistic(
                        priceOf(book, book.indicativePrice()),
                        BigDecimal.valueOf(surplus, book.qtyDecimals()).abs(),
                        surplus == 0 ? null : surplus > 0 ? MORE_BUYERS : MORE_SELLERS,
                        null,
                        null);
    }

    void describe(FixBody entry) {
        entry.add(MDEntryPx.FIELD, price == null ? null : price.toPlainString())
                .add(MDEntrySize.FIELD, size == null ? null : size.toPlainString())
                .add(TradeCondition.FIELD, condition)
                .add(OpenCloseSettlFlag.FIELD, flag);
        if (funding != null) {
            // A new tag or entry type would fail the dictionaries that clients already validate with.
            entry.add(
                    Text.FIELD,
                    "nextFundingRate=" + funding.rate().stripTrailingZeros().toPlainString() + " nextFundingTime="
                            + TIMESTAMP.format(Instant.EPOCH.plusNanos(funding.timeNs())));
        }
    }
}
