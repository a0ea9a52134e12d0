package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceContract.MILLION;
import static org.tallystick.engine.reference.ReferenceContract.big;

import java.math.BigDecimal;
import java.util.List;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.RejectReason;

/** Defines assets and cleared instruments: section 2 of {@code docs/reference/clearing.md}. */
record ReferenceDefinitions(ReferenceMarket market) {
    private static final long MOST_TIERS = 16;
    private static final long MOST_POSITIONS = 262_144;

    void defineAsset(Fields command) {
        int id = (int) command.number("newId", market.listings.assetId());
        market.listings.checkFree(id, command.text("symbol"));
        market.listings.makeRoom(command.text("symbol"));
        Fields asset = command.as("AssetDefined", "symbol", "decimals").with("assetId", id);
        market.assets.put(id, asset);
        market.tell(asset);
    }

    private MarketTerms.Listing checkedListing(Fields command) {
        MarketTerms.Listing listing = MarketTerms.Listing.of(command);
        market.listings.checkFree(listing.id(), command.text("symbol"));
        refuseIf(
                listing.tick() < 1
                        || listing.lot() < 1
                        || listing.minQty() < 1
                        || listing.maxQty() < listing.minQty()
                        || listing.minQty() % listing.lot() != 0
                        || listing.maxQty() % listing.lot() != 0,
                RejectReason.BAD_VALUE);
        return listing;
    }

    void defineUncleared(Fields command) {
        list(checkedListing(command), command);
    }

    void defineInstrument(Fields command) {
        MarketTerms.Listing listing = checkedListing(command);
        boolean isSpot = command.choice("clearingKind", ClearingKind.class) == ClearingKind.SPOT;
        checkAssets(command, isSpot);
        checkFees(command);
        if (isSpot) {
            checkSpot(command);
        } else {
            checkDerivative(command);
        }
        ReferenceContract contract = new ReferenceContract(
                command, decimals(command.id("quoteAssetId")), isSpot ? decimals(command.id("baseAssetId")) : 0);
        checkUnits(contract, listing);
        ReferenceInstrument instrument = list(listing, command);
        instrument.contract = contract;
        market.tell(contract.shownIn("ClearingSet"));
        if (!isSpot && market.isFair()) {
            new ReferenceSettlementTerms(market).begin(instrument);
        }
    }

    static void checkFees(Fields terms) {
        long maker = terms.number("makerFeePpm");
        long taker = terms.number("takerFeePpm");
        blameIf(taker < 0 || taker > MILLION, RejectReason.BAD_VALUE, "takerFeePpm", MILLION);
        blameIf(maker < -taker || maker > taker, RejectReason.BAD_VALUE, "makerFeePpm", taker);
    }

    static void checkUnits(ReferenceContract contract, MarketTerms.Listing listing) {
        checkWhole(contract.exactValue(big(listing.lot()), listing.tick()), "tickSize");
        if (!contract.isDerivative()) {
            checkWhole(contract.exactBase(listing.lot()), "lotSize");
        }
    }

    private ReferenceInstrument list(MarketTerms.Listing listing, Fields command) {
        ReferenceInstrument instrument = new ReferenceInstrument(listing);
        instrument.symbol = command.text("symbol");
        instrument.description = command.text("description");
        market.listings.makeRoom(instrument.symbol);
        market.instruments.put(listing.id(), instrument);
        market.tell(command.as(
                        "InstrumentDefined",
                        "instrumentId",
                        "tickSize",
                        "lotSize",
                        "minQty",
                        "maxQty",
                        "priceDecimals",
                        "qtyDecimals",
                        "symbol",
                        "description")
                .with("kind", listing.kind()));
        return instrument;
    }

    private int decimals(int assetId) {
        return market.assets.get(assetId).id("decimals");
    }

    private void checkAssets(Fields command, boolean isSpot) {
        Integer base = command.id("baseAssetId");
        blameIf(!market.assets.containsKey(command.id("quoteAssetId")), RejectReason.UNKNOWN_ASSET, "quoteAssetId");
        blameIf(!isSpot && base != null, RejectReason.FIELD_NOT_ALLOWED, "baseAssetId");
        blameIf(base != null && !market.assets.containsKey(base), RejectReason.UNKNOWN_ASSET, "baseAssetId");
        blameIf(command.id("quoteAssetId").equals(base), RejectReason.BAD_VALUE, "baseAssetId");
        blameIf(isSpot && base == null, RejectReason.MISSING_FIELD, "baseAssetId");
    }

    private static void checkSpot(Fields command) {
        BigDecimal multiplier = BigDecimal.valueOf(command.number("multiplier"), command.id("multiplierDecimals"));
        blameIf(multiplier.compareTo(BigDecimal.ONE) != 0, RejectReason.FIELD_NOT_ALLOWED, "multiplier");
        blameIf(!command.group("tiers").isEmpty(), RejectReason.FIELD_NOT_ALLOWED, "tiers");
        for (String field : List.of("markIntervalMs", "houseRangePpm", "maxPositions")) {
            blameIf(command.has(field), RejectReason.FIELD_NOT_ALLOWED, field);
        }
    }

    private static void checkDerivative(Fields command) {
        blameIf(command.number("multiplier") < 1, RejectReason.BAD_VALUE, "multiplier");
        checkMarginTerms(command);
    }

    static void checkMarginTerms(Fields command) {
        long range = command.number("houseRangePpm", 0);
        blameIf(range < 0 || range >= MILLION, RejectReason.BAD_VALUE, "houseRangePpm", MILLION - 1);
        blameIf(
                command.number("maxPositions", 1) > MOST_POSITIONS,
                RejectReason.BAD_VALUE,
                "maxPositions",
                MOST_POSITIONS);
        List<Fields> tiers = command.group("tiers");
        blameIf(tiers.isEmpty() || tiers.size() > MOST_TIERS, RejectReason.BAD_TIERS, "tiers", MOST_TIERS);
        Long before = null;
        for (Fields tier : tiers) {
            long from = tier.number("fromValue");
            blameIf(
                    before == null ? from != 0 : from <= before,
                    RejectReason.BAD_TIERS,
                    "fromValue",
                    before == null ? 0 : before);
            long initial = tier.number("initialPpm");
            blameIf(initial <= 0 || initial > MILLION, RejectReason.BAD_TIERS, "initialPpm", MILLION);
            long maintenance = tier.number("maintenancePpm");
            blameIf(maintenance <= 0 || maintenance >= initial, RejectReason.BAD_TIERS, "maintenancePpm", initial - 1);
            before = from;
        }
    }

    private static void checkWhole(BigDecimal amount, String field) {
        blameIf(amount.stripTrailingZeros().scale() > 0, RejectReason.FRACTIONAL_VALUE, field);
        blameIf(amount.toBigInteger().compareTo(ReferenceContract.GREATEST) > 0, RejectReason.BAD_VALUE, field);
    }
}
