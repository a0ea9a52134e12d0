package org.tallystick.flow.imports;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.generate.FlowGenerator;
import org.tallystick.flow.generate.FlowProfile;

/**
 * The orders of a flow with a price, quantity or expiry that is never valid. A run misses some, because the engine
 * first checks the phase and looks for the order. It also cannot tell which ones the generator has planted.
 */
final class InvalidNumbers {
    private static final Set<FlowAction> ORDERS = EnumSet.of(FlowAction.NEW, FlowAction.REPLACE, FlowAction.REDUCE);

    private static final int SEEDS_TRIED = 128;

    /** The time of this row tells seeds apart. */
    private static final int SAMPLE_ROW = 32;

    private final Instruments instruments;

    /** Only the engine knows whether an amendment applies, so it alone judges the sizes afterwards. */
    private final Int2ObjectHashMap<InstrumentSpec> amended = new Int2ObjectHashMap<>();

    /** By the last row of the message, which a rejection names. */
    private final Long2ObjectHashMap<RejectReason> mistakes = new Long2ObjectHashMap<>();

    private final Long2ObjectHashMap<RejectReason> planted = new Long2ObjectHashMap<>();
    private final Long2LongHashMap plantedRowById = new Long2LongHashMap(0);
    private RejectReason inMessage;
    private List<FlowProfile> profiles = List.of();
    private long sampleNs;
    private long lastNs;
    private long highestId;

    InvalidNumbers(Instruments instruments) {
        this.instruments = instruments;
    }

    void onRow(FlowRow row) {
        profiles = row.number == 1 ? profilesThatBeginWith(row) : profiles;
        sampleNs = row.number == SAMPLE_ROW ? row.timeNs : sampleNs;
        lastNs = row.timeNs;
        if ("AMEND".equals(row.actionWord())) {
            amended.put(row.symbol(), instruments.get(row.symbol()).sized(1, 1, 1, Long.MAX_VALUE));
        }
        // The generator never refers to an order that it has planted.
        markAsEdited(plantedRowById.get(row.clOrdId));
        RejectReason reason = ORDERS.contains(row.action) && row.instrument >= 0
                ? reasonOf(row, amended.getOrDefault(row.instrument, instruments.get(row.instrument)))
                : null;
        if (reason != null && !profiles.isEmpty() && looksPlanted(row)) {
            planted.put(row.number, reason);
            plantedRowById.put(row.clOrdId, row.number);
        } else if (inMessage == null) {
            inMessage = reason;
        }
        if (inMessage != null && row.endsMessage()) {
            mistakes.put(row.number, inMessage);
            inMessage = null;
        }
        highestId = row.action == FlowAction.NEW ? Math.max(highestId, row.clOrdId) : highestId;
    }

    /** If a small seed gives this flow, generates it again to learn exactly which rows were planted. */
    void onEnd(long rows) {
        for (FlowProfile profile : profiles) {
            for (int seed = 0; seed < SEEDS_TRIED && rows >= profile.minCount() && !planted.isEmpty(); seed++) {
                if (compareWith(new FlowGenerator(profile, rows, seed))) {
                    return;
                }
            }
        }
    }

    private boolean compareWith(FlowGenerator generator) {
        LongHashSet edited = new LongHashSet();
        FlowRow row = new FlowRow();
        while (generator.next(row)) {
            if (row.number == SAMPLE_ROW && row.timeNs != sampleNs) {
                return false;
            }
            if (isPlanted(row.number) && reasonOf(row, instruments.get(row.instrument)) == null) {
                edited.add(row.number);
            }
        }
        if (row.timeNs == lastNs) {
            edited.forEach(this::markAsEdited);
        }
        return row.timeNs == lastNs;
    }

    private void markAsEdited(long row) {
        if (isPlanted(row)) {
            mistakes.put(row, planted.remove(row));
        }
    }

    /** Why the message that ends with this row is invalid by mistake, or null. It reports each only once. */
    RejectReason takeMistake(long row) {
        return mistakes.remove(row);
    }

    boolean isPlanted(long row) {
        return planted.containsKey(row);
    }

    private static RejectReason reasonOf(FlowRow row, InstrumentSpec instrument) {
        RejectReason reason = ofQuantity(row.qty, instrument);
        if (reason != null || row.action == FlowAction.REDUCE) {
            return reason;
        }
        if (row.qty > instrument.maxQty()) {
            return RejectReason.QUANTITY_ABOVE_MAXIMUM;
        }
        reason = ofPrice(row.price, instrument);
        reason = reason == null ? ofPrice(row.stopPrice, instrument) : reason;
        return reason == null && row.action == FlowAction.NEW ? ofNewOrder(row, instrument) : reason;
    }

    private static RejectReason ofNewOrder(FlowRow row, InstrumentSpec instrument) {
        if (row.qty < instrument.minQty()) {
            return RejectReason.QUANTITY_BELOW_MINIMUM;
        }
        if (row.price == FlowRow.ABSENT && (row.type == OrdType.LIMIT || row.type == OrdType.STOP_LIMIT)) {
            return RejectReason.PRICE_MISSING;
        }
        if (row.tif == TimeInForce.GTD && row.get(FlowColumn.EXPIRE_NS) <= row.timeNs) {
            return RejectReason.EXPIRY_IN_PAST;
        }
        if (row.get(FlowColumn.MIN_QTY) > row.qty) {
            return RejectReason.MIN_QTY_ABOVE_QUANTITY;
        }
        RejectReason reason = ofQuantity(row.get(FlowColumn.MIN_QTY), instrument);
        return reason == null && row.displayQty < row.qty ? ofQuantity(row.displayQty, instrument) : reason;
    }

    private static RejectReason ofQuantity(long qty, InstrumentSpec instrument) {
        if (!FlowRow.isNumber(qty) || qty > 0 && qty % instrument.lotSize() == 0) {
            return null;
        }
        return qty <= 0 ? RejectReason.QUANTITY_NOT_POSITIVE : RejectReason.QUANTITY_OFF_LOT;
    }

    private static RejectReason ofPrice(long price, InstrumentSpec instrument) {
        if (!FlowRow.isNumber(price)) {
            return null;
        }
        if (price <= 0 && instrument.kind() != InstrumentKind.SPREAD) {
            return RejectReason.PRICE_NOT_POSITIVE;
        }
        return price % instrument.tickSize() == 0 ? null : RejectReason.PRICE_OFF_TICK;
    }

    /** A generated file has no label, but its instruments and its first row are the same for every seed. */
    private List<FlowProfile> profilesThatBeginWith(FlowRow row) {
        FlowRow first = new FlowRow();
        return Stream.of(FlowProfile.values())
                .filter(profile -> profile.isPlainBook() || profile == FlowProfile.AUCTION_DAY)
                .filter(profile -> {
                    FlowGenerator generator = new FlowGenerator(profile, profile.minCount(), 0);
                    return generator.instruments().all().equals(instruments.all())
                            && generator.next(first)
                            && first.timeNs == row.timeNs
                            && first.phase == row.phase;
                })
                .toList();
    }

    /** The generator plants plain day orders. Their ids count up by at most one a row, unless all are random. */
    private boolean looksPlanted(FlowRow row) {
        boolean isNextId = row.clOrdId > highestId && row.clOrdId < row.number;
        boolean isRandomId = row.clOrdId > Integer.MAX_VALUE && (highestId == 0 || highestId > Integer.MAX_VALUE);
        return (isNextId || isRandomId)
                && row.action == FlowAction.NEW
                && row.type == OrdType.LIMIT
                && row.tif == TimeInForce.DAY
                && row.account == FlowRow.ANONYMOUS
                && !row.isExtended()
                && row.price > 0
                && row.qty >= 0;
    }
}
