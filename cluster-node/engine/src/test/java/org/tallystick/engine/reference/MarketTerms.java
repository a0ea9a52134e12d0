package org.tallystick.engine.reference;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Objects;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.InstrumentKind;

/**
 * What is fixed before the first order of a random market.
 *
 * @param listings           instruments without clearing, their ids rising. Commands define the others
 * @param accounts           accounts 1 to this
 * @param shard              high bits of all ids
 * @param rulesVersion       version of the rules
 * @param flowClock          clock mode {@code FLOW}, else {@code LOG}
 * @param maxOpenOrders      live orders, old names included
 * @param maxAuctionOrders   orders in one book in a call phase
 * @param maxFillsPerCommand fills of one aggressor
 * @param maxWorkPerStep     orders that long work visits in one step
 */
public record MarketTerms(
        List<Listing> listings,
        int accounts,
        int shard,
        int rulesVersion,
        boolean flowClock,
        long maxOpenOrders,
        long maxAuctionOrders,
        long maxFillsPerCommand,
        long maxWorkPerStep) {
    /** The bound of the ids of instruments and assets, in flows through the whole engine. */
    public static final int MAX_INSTRUMENTS = 100;

    /** One instrument. */
    public record Listing(
            int id,
            InstrumentKind kind,
            long tick,
            long lot,
            long minQty,
            long maxQty,
            int priceDecimals,
            int qtyDecimals) {
        /** One without decimals. */
        public Listing(int id, InstrumentKind kind, long tick, long lot, long minQty, long maxQty) {
            this(id, kind, tick, lot, minQty, maxQty, 0, 0);
        }

        /** As a message defines it. */
        public static Listing of(Fields definition) {
            return new Listing(
                    definition.id("instrumentId"),
                    Objects.requireNonNullElse(definition.choice("kind", InstrumentKind.class), InstrumentKind.SPOT),
                    definition.number("tickSize"),
                    definition.number("lotSize"),
                    definition.number("minQty"),
                    definition.number("maxQty"),
                    definition.id("priceDecimals"),
                    definition.id("qtyDecimals"));
        }

        public Listing with(long otherTick, long otherLot, long least, long most) {
            return new Listing(id, kind, otherTick, otherLot, least, most, priceDecimals, qtyDecimals);
        }

        /** A message with its id and sizes. */
        public Fields in(String message) {
            return Fields.of(message)
                    .with("instrumentId", id)
                    .with("tickSize", tick)
                    .with("lotSize", lot)
                    .with("minQty", minQty)
                    .with("maxQty", maxQty);
        }

        /** The nearest price that it can have; null for null. */
        Long nearestPrice(Long price) {
            return roundedPrice(price, RoundingMode.HALF_UP);
        }

        Long roundedPrice(Long price, RoundingMode rounding) {
            if (price == null) {
                return null;
            }
            long ticks = BigDecimal.valueOf(price)
                    .divide(BigDecimal.valueOf(tick), rounding)
                    .longValueExact();
            long most = Long.MAX_VALUE / tick;
            return Math.max(kind == InstrumentKind.SPREAD ? -most : 1, Math.min(ticks, most)) * tick;
        }
    }

    public MarketTerms with(List<Listing> others) {
        return new MarketTerms(
                others,
                accounts,
                shard,
                rulesVersion,
                flowClock,
                maxOpenOrders,
                maxAuctionOrders,
                maxFillsPerCommand,
                maxWorkPerStep);
    }

    public MarketTerms with(int otherShard, boolean otherFlowClock) {
        return new MarketTerms(
                listings,
                accounts,
                otherShard,
                rulesVersion,
                otherFlowClock,
                maxOpenOrders,
                maxAuctionOrders,
                maxFillsPerCommand,
                maxWorkPerStep);
    }

    public MarketTerms withBounds(long openOrders, long auctionOrders, long fillsPerCommand) {
        return new MarketTerms(
                listings,
                accounts,
                shard,
                rulesVersion,
                flowClock,
                openOrders,
                auctionOrders,
                fillsPerCommand,
                maxWorkPerStep);
    }

    public MarketTerms withRules(int version) {
        return new MarketTerms(
                listings,
                accounts,
                shard,
                version,
                flowClock,
                maxOpenOrders,
                maxAuctionOrders,
                maxFillsPerCommand,
                maxWorkPerStep);
    }

    public long capacity(CapacityKind kind) {
        return switch (kind) {
            case OPEN_ORDERS -> maxOpenOrders;
            case AUCTION_ORDERS -> maxAuctionOrders;
            case FILLS_PER_COMMAND -> maxFillsPerCommand;
            case WORK_PER_STEP -> maxWorkPerStep;
            case RING_BYTES_PER_SESSION -> 8192;
            case RING_BYTES_TOTAL -> 1 << 20;
            case INSTRUMENTS -> MAX_INSTRUMENTS;
            default -> 100;
        };
    }

    /** Ignores a limit that it has no field for. */
    public MarketTerms withCapacity(CapacityKind kind, long value) {
        return new MarketTerms(
                listings,
                accounts,
                shard,
                rulesVersion,
                flowClock,
                kind == CapacityKind.OPEN_ORDERS ? value : maxOpenOrders,
                kind == CapacityKind.AUCTION_ORDERS ? value : maxAuctionOrders,
                kind == CapacityKind.FILLS_PER_COMMAND ? value : maxFillsPerCommand,
                kind == CapacityKind.WORK_PER_STEP ? value : maxWorkPerStep);
    }
}
