package org.tallystick.engine.reference;

import java.util.List;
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
                    InstrumentKind.SPOT,
                    definition.number("tickSize"),
                    definition.number("lotSize"),
                    definition.number("minQty"),
                    definition.number("maxQty"),
                    definition.id("priceDecimals"),
                    definition.id("qtyDecimals"));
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
}
