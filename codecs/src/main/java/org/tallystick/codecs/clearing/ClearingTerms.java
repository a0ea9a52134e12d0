package org.tallystick.codecs.clearing;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClearingTermsDecoder;
import org.tallystick.codecs.types.ClearingTermsEncoder;

/**
 * How an instrument is cleared, as an operator states it. {@code clearingTerms} in the schema says what each value
 * means. What is left out is {@link #ABSENT}.
 *
 * @param kind           spot, future or perpetual
 * @param quoteAssetId   the asset of values, fees and margin
 * @param baseAssetId    the asset that a spot trade delivers
 * @param multiplier     of a derivative's value; 1 for spot
 * @param makerFeePpm    negative for a rebate
 * @param takerFeePpm    0 to 1,000,000
 * @param tiers          the margin tiers of a derivative, the first from 0
 * @param markIntervalMs time from a settlement cycle to the next timed mark price
 * @param houseRangePpm  how far from the mark price the liquidation account (house) trades
 * @param maxPositions   most accounts with a position, an unsettled amount or a counted order
 */
// PMD does not see that Javadoc belongs to a compact constructor, and the compiler requires it there.
@SuppressWarnings("PMD.DanglingJavadoc")
public record ClearingTerms(
        ClearingKind kind,
        int quoteAssetId,
        int baseAssetId,
        BigDecimal multiplier,
        int makerFeePpm,
        int takerFeePpm,
        List<Tier> tiers,
        int markIntervalMs,
        int houseRangePpm,
        int maxPositions) {
    /** A value that is left out. */
    public static final int ABSENT = Integer.MIN_VALUE;

    private static final int GROUP_HEADER_LENGTH = 2 * Short.BYTES;
    private static final int TIER_LENGTH = Long.BYTES + 2 * Integer.BYTES;

    /**
     * The margin rates of the part of a value that lies above an amount and below the next tier.
     *
     * @param fromValue      in the smallest unit of the quote asset
     * @param initialPpm     rate of the initial margin
     * @param maintenancePpm rate of the maintenance margin
     */
    public record Tier(long fromValue, int initialPpm, int maintenancePpm) {}

    /** Keeps a copy of the tiers. */
    public ClearingTerms {
        tiers = List.copyOf(tiers);
    }

    /** The parameters of a spot instrument. */
    public static ClearingTerms spot(int baseAssetId, int quoteAssetId, int makerFeePpm, int takerFeePpm) {
        return new ClearingTerms(
                ClearingKind.SPOT,
                quoteAssetId,
                baseAssetId,
                BigDecimal.ONE,
                makerFeePpm,
                takerFeePpm,
                List.of(),
                ABSENT,
                ABSENT,
                ABSENT);
    }

    /** The parameters of a future or a perpetual with the multiplier 1 and without timed marks. */
    public static ClearingTerms derivative(
            ClearingKind kind, int quoteAssetId, int makerFeePpm, int takerFeePpm, List<Tier> tiers) {
        return new ClearingTerms(
                kind, quoteAssetId, ABSENT, BigDecimal.ONE, makerFeePpm, takerFeePpm, tiers, ABSENT, ABSENT, ABSENT);
    }

    /** The same parameters with timed marks. */
    @SuppressWarnings("PMD.AssignmentInOperand")
    public ClearingTerms withMarkInterval(int intervalMs) {
        return with(builder -> builder.markIntervalMs = intervalMs);
    }

    /** The same parameters with another multiplier. */
    @SuppressWarnings("PMD.AssignmentInOperand")
    public ClearingTerms withMultiplier(BigDecimal size) {
        return with(builder -> builder.multiplier = size);
    }

    /** Whether it is a future or a perpetual. */
    public boolean isDerivative() {
        return kind != ClearingKind.SPOT;
    }

    /** Reads the parameters of a message, whose group {@code tiers} begins at an offset of the same buffer. */
    public static ClearingTerms read(ClearingTermsDecoder from, int groupOffset) {
        return new ClearingTerms(
                from.clearingKind(),
                from.quoteAssetId(),
                from.baseAssetId(),
                BigDecimal.valueOf(from.multiplier(), from.multiplierDecimals()),
                from.makerFeePpm(),
                from.takerFeePpm(),
                readTiers(from.buffer(), groupOffset),
                from.markIntervalMs(),
                from.houseRangePpm(),
                from.maxPositions());
    }

    static List<Tier> readTiers(DirectBuffer buffer, int groupOffset) {
        List<Tier> tiers = new ArrayList<>();
        int count = Short.toUnsignedInt(buffer.getShort(groupOffset + Short.BYTES, LITTLE_ENDIAN));
        for (int i = 0; i < count; i++) {
            int at = groupOffset + GROUP_HEADER_LENGTH + i * TIER_LENGTH;
            tiers.add(new Tier(
                    buffer.getLong(at, LITTLE_ENDIAN),
                    buffer.getInt(at + Long.BYTES, LITTLE_ENDIAN),
                    buffer.getInt(at + Long.BYTES + Integer.BYTES, LITTLE_ENDIAN)));
        }
        return tiers;
    }

    /** Length in bytes of the group {@code tiers}. */
    public int groupLength() {
        return GROUP_HEADER_LENGTH + tiers.size() * TIER_LENGTH;
    }

    /**
     * Writes the parameters of a message, and its group {@code tiers} at an offset of the same buffer.
     *
     * @return the offset behind the group
     * @throws ArithmeticException where the digits of the multiplier exceed 63 bits
     */
    public int write(ClearingTermsEncoder to, int groupOffset) {
        BigDecimal digits = multiplier.setScale(Math.max(0, multiplier.scale()));
        to.multiplier(digits.unscaledValue().longValueExact())
                .multiplierDecimals((short) Math.min(digits.scale(), Byte.MAX_VALUE))
                .markIntervalMs(markIntervalMs)
                .quoteAssetId(quoteAssetId)
                .baseAssetId(baseAssetId)
                .makerFeePpm(makerFeePpm)
                .takerFeePpm(takerFeePpm)
                .houseRangePpm(houseRangePpm)
                .maxPositions(maxPositions)
                .clearingKind(kind);
        return writeTiers(tiers, to.buffer(), groupOffset);
    }

    static int writeTiers(List<Tier> tiers, MutableDirectBuffer buffer, int groupOffset) {
        buffer.putShort(groupOffset, (short) TIER_LENGTH, LITTLE_ENDIAN);
        buffer.putShort(groupOffset + Short.BYTES, (short) tiers.size(), LITTLE_ENDIAN);
        int at = groupOffset + GROUP_HEADER_LENGTH;
        for (Tier tier : tiers) {
            buffer.putLong(at, tier.fromValue(), LITTLE_ENDIAN);
            buffer.putInt(at + Long.BYTES, tier.initialPpm(), LITTLE_ENDIAN);
            buffer.putInt(at + Long.BYTES + Integer.BYTES, tier.maintenancePpm(), LITTLE_ENDIAN);
            at += TIER_LENGTH;
        }
        return at;
    }

    /** The same with other fees. One that is absent stays. */
    public ClearingTerms withFees(int makerPpm, int takerPpm) {
        return with(builder -> {
            builder.makerFeePpm = makerPpm == ABSENT ? makerFeePpm : makerPpm;
            builder.takerFeePpm = takerPpm == ABSENT ? takerFeePpm : takerPpm;
        });
    }

    private ClearingTerms with(Consumer<Builder> change) {
        Builder builder = new Builder();
        change.accept(builder);
        return builder.build();
    }

    /** The components that can be changed, starting from this record's values. */
    private final class Builder {
        private BigDecimal multiplier = multiplier();
        private int makerFeePpm = makerFeePpm();
        private int takerFeePpm = takerFeePpm();
        private int markIntervalMs = markIntervalMs();

        ClearingTerms build() {
            return new ClearingTerms(
                    kind,
                    quoteAssetId,
                    baseAssetId,
                    multiplier,
                    makerFeePpm,
                    takerFeePpm,
                    tiers,
                    markIntervalMs,
                    houseRangePpm,
                    maxPositions);
        }
    }
}
