package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.archive.table.TableRows;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.NextFunding;
import org.tallystick.client.clearing.Safeguards;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.gateway.http.ApiText;

/**
 * Mark price, index price, funding, insurance fund, current parameters and safeguards of a derivative. Every message
 * has all of them.
 */
final class MarkChannel implements Channel {
    /** The rows are null before the first, and {@code cleared} is null unless the instrument is a derivative. */
    record State(
            Asset asset,
            EventRow mark,
            EventRow funding,
            long index,
            long pool,
            ClearedInstrument cleared,
            boolean isStale,
            BigDecimal openInterest) {
        boolean isUnprotected() {
            return cleared != null && cleared.isUnprotected();
        }

        /** What an operator can have changed in the instrument's definition. */
        ObjectNode terms() {
            if (cleared == null) {
                return Sparse.object();
            }
            SettlementTerms settlement = cleared.settlementTerms();
            ObjectNode clearing = new Clearing(cleared.terms(), asset.currency(), null)
                    .json()
                    .put("maxPriceAgeMs", Sparse.number(cleared.safeguards().maxPriceAgeMs()))
                    .put("liquidationFeePpm", Sparse.number(settlement.liquidationFeePpm()))
                    .put("fundingPeriodMs", Sparse.number(settlement.fundingPeriodMs()))
                    .put("fundingIntervalMs", Sparse.number(settlement.fundingIntervalMs()))
                    .put("basisPpm", Sparse.number(settlement.basisPpm()));
            return Sparse.object().put("unprotected", isUnprotected()).set("clearing", clearing);
        }

        long price() {
            return mark == null ? TableRows.ABSENT : mark.get(Numeric.PRICE);
        }

        ObjectNode json() {
            ObjectNode json = Sparse.object();
            if (!asset.isDerivative()) {
                return json;
            }
            String kind = mark == null ? null : mark.get(Text.KIND);
            json.put("mark", asset.price(price()))
                    .put("markKind", kind)
                    .put("markTime", mark == null ? null : ApiText.time(mark.timeNs()))
                    .put("index", asset.price(index))
                    .put("pool", asset.currency().amount(pool))
                    .put("expired", MarkKind.FINAL.name().equals(kind))
                    .put("stale", isStale)
                    .put("openInterest", Sparse.decimal(openInterest))
                    .setAll(terms());
            json.setAll(json(cleared.safeguards()));
            NextFunding next = cleared.nextFunding();
            if (next != null) {
                json.put("nextFundingTime", ApiText.time(next.timeNs()))
                        .put("nextFundingRate", next.rate().stripTrailingZeros().toPlainString());
            }
            return funding == null ? json : json.set("funding", asset.mark(funding));
        }

        private static ObjectNode json(Safeguards guards) {
            return Sparse.object()
                    .put("anchor", Sparse.decimal(guards.anchor()))
                    .put("anchorTime", guards.anchor() == null ? null : ApiText.time(guards.anchorTimeNs()))
                    .put("heldPrice", Sparse.decimal(guards.heldPrice()))
                    .put("heldKind", Objects.toString(guards.heldKind(), null))
                    .put(
                            "maxJump",
                            guards.maxJump() == null
                                    ? null
                                    : guards.maxJump().stripTrailingZeros().toPlainString())
                    .put("budget", Sparse.decimal(guards.budget()));
        }
    }

    final Span marks = new Span();
    final Span fundings = new Span();

    private final Asset asset;
    private EventRow mark;
    private EventRow funding;
    private long index = TableRows.ABSENT;
    private long pool;
    private long changedSeq;

    // These follow from the ledger and the time, so they are not saved.
    private ClearedInstrument cleared;
    private boolean isStale;
    private BigDecimal openInterest;

    MarkChannel(Asset asset) {
        this.asset = asset;
    }

    void onMark(EventRow row) {
        mark = row;
        changedSeq = row.seq();
        marks.add(changedSeq);
        if (MarkKind.FUNDING.name().equals(row.get(Text.KIND))) {
            funding = row;
            fundings.add(changedSeq);
        }
    }

    /** A new tick rounds the prices. The settlement cycle that follows states the mark price. */
    void onAmendment(EventRow row) {
        if (asset.isDerivative()) {
            index = row.get(Numeric.INDEX_PRICE);
            changedSeq = row.seq();
        }
    }

    void onIndex(EventRow row) {
        index = row.get(Numeric.PRICE);
        changedSeq = row.seq();
    }

    /** Takes the insurance fund's balance at the end of a transaction. */
    void onPool(long balance, long eventSeq) {
        pool = balance;
        changedSeq = eventSeq;
    }

    /** Takes the open interest at the end of a transaction. */
    void onOpenInterest(BigDecimal interest, long eventSeq) {
        if (!Objects.equals(interest, openInterest)) {
            openInterest = interest;
            changedSeq = eventSeq;
        }
    }

    /** Takes a derivative as the ledger has it now, and returns whether its {@link State#terms} have changed. */
    boolean follow(ClearedInstrument now, BigDecimal interest, long timeNs) {
        openInterest = interest;
        ClearedInstrument before = cleared;
        cleared = now;
        isStale = !now.isExpired() && now.safeguards().isStaleAt(timeNs);
        return before == null
                || before.isUnprotected() != now.isUnprotected()
                || !before.settlementTerms().equals(now.settlementTerms())
                || !before.marginTerms().equals(now.marginTerms());
    }

    /** The last time before its prices become stale by age; {@link Long#MAX_VALUE} if they will not. */
    long freshUntilNs() {
        Safeguards guards = cleared == null || isStale || cleared.isExpired() ? Safeguards.NONE : cleared.safeguards();
        return guards.anchor() == null || guards.maxPriceAgeMs() == ClearingTerms.ABSENT
                ? Long.MAX_VALUE
                : guards.anchorTimeNs() + TimeUnit.MILLISECONDS.toNanos(guards.maxPriceAgeMs());
    }

    State state() {
        return new State(asset, mark, funding, index, pool, cleared, isStale, openInterest);
    }

    @Override
    public long seq() {
        return changedSeq;
    }

    @Override
    public long update(ObjectNode message, long afterSeq) {
        message.setAll(state().json());
        return changedSeq;
    }

    void save(Capture out) {
        out.one(mark, Format.ROW).one(funding, Format.ROW).numbers(index, pool, changedSeq);
        marks.save(out);
        fundings.save(out);
    }

    void load(StateInput in) {
        mark = in.one(Format.ROW);
        funding = in.one(Format.ROW);
        index = in.number();
        pool = in.number();
        changedSeq = in.number();
        marks.load(in);
        fundings.load(in);
    }
}
