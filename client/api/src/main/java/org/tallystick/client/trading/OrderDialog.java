package org.tallystick.client.trading;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.protection.Refusal;
import org.tallystick.codecs.EntryIds;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RefusalDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;

/** The pooled state of one order. */
final class OrderDialog implements Dialog {
    private final Catalogue catalogue;
    private final UnsafeBuffer reportBytes =
            new UnsafeBuffer(new byte[ExecutionReportDecoder.BLOCK_LENGTH + EntryIds.LENGTH]);
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private double pricedValue;
    private long pricedQuantity;
    private long lastFee;
    private long fees;
    private boolean hasReport;

    /** Null until an order that this object stood for was refused by a limit, a block or a collar. */
    private UnsafeBuffer refusalBytes;

    private boolean hasRefusal;

    long id;
    long clOrdId;
    long orderId;
    long entryId;
    int accountId;
    int instrumentId;
    Side side;
    long price;
    long quantity;
    long filled;
    Ending ending;
    RejectReason rejectReason;
    CancelReason cancelReason;
    boolean isRecovered;
    boolean isCancelPending;
    boolean isKept;
    boolean isSent;
    boolean isQuote;
    long keptId;

    /** The library gave the client order id, so no other order can have it. */
    boolean hasUniqueName;

    /** Found by a comparison that is not finished: the user has not heard of it. */
    boolean isHidden;

    /** Its last report has come; calls before {@code onEnded} may still be under way. */
    boolean isOver;

    /** The comparison in or after which its last report came. */
    int round;

    DialogListener listener;

    /** Its newest change while that is unanswered. */
    PendingRequest lastChange;

    /** Why its newest change was refused; null if it was not. */
    RejectReason lastRefusal;

    // A dialog with a future is kept, so these are never reset.
    private CompletableFuture<Dialog> whenPlaced;
    private CompletableFuture<Dialog> whenEnded;

    OrderDialog(Catalogue catalogue) {
        this.catalogue = catalogue;
    }

    void reset(long newId) {
        id = newId;
        orderId = ABSENT;
        entryId = ABSENT;
        filled = 0;
        pricedValue = 0;
        pricedQuantity = 0;
        lastFee = ABSENT;
        fees = 0;
        hasReport = false;
        hasRefusal = false;
        isQuote = false;
        keptId = 0;
        ending = null;
        rejectReason = null;
        cancelReason = null;
        isRecovered = false;
        isCancelPending = false;
        isSent = false;
        hasUniqueName = false;
        isHidden = false;
        isOver = false;
        round = 0;
        listener = null;
        lastChange = null;
        lastRefusal = null;
    }

    /** Takes all but the filled quantity and the order id. */
    void take(ExecutionReportDecoder news) {
        clOrdId = news.clOrdId();
        entryId = EntryIds.of(news);
        price = news.price();
        quantity = news.orderQty();
        isOver = news.leavesQty() == 0;
        isQuote = news.flags().quote();
        int blockLength = news.sbeRewind().encodedLength();
        int length = news.sbeDecodedLength();
        if (length > reportBytes.capacity()) {
            reportBytes.wrap(new byte[length]);
        }
        reportBytes.putBytes(0, news.buffer(), news.offset(), length);
        report.wrap(reportBytes, 0, blockLength, news.actingVersion());
        hasReport = true;
    }

    /** Takes null where the newest answer has none. */
    void takeRefusal(RefusalDecoder refusal) {
        hasRefusal = refusal != null;
        if (hasRefusal) {
            if (refusalBytes == null) {
                refusalBytes = new UnsafeBuffer(new byte[RefusalDecoder.ENCODED_LENGTH]);
            }
            refusalBytes.putBytes(0, refusal.buffer(), refusal.offset(), RefusalDecoder.ENCODED_LENGTH);
        }
    }

    /** Says what the limit, block, collar or check of money says, where one of them is the reason. */
    TradingException refused(String what, RejectReason reason) {
        Refusal refusal = refusal();
        return new TradingException(refusal == null ? what : what + "; " + text(refusal), reason, refusal);
    }

    /** The failure of a change of this order. The reason {@code NONE} means that the change was given up. */
    TradingException changeFailure(String change, RejectReason reason) {
        return reason == RejectReason.NONE
                ? new TradingException(change + " of " + this + TradingException.GIVEN_UP)
                : refused(change + " was rejected for " + this, reason);
    }

    private String text(Refusal refusal) {
        Tradable instrument = catalogue.instrument(instrumentId);
        return refusal.text(
                instrument == null ? 0 : instrument.priceDecimals(), catalogue.assets.get(refusal.assetId()));
    }

    /** The future of a side that was kept completes with the order that stands for it. */
    void settleAs(Dialog kept) {
        if (whenPlaced != null) {
            whenPlaced.complete(kept.keep());
        }
    }

    void fill(long fillPrice, long fillQuantity) {
        filled += fillQuantity;
        lastFee = ABSENT;
        if (fillPrice != ABSENT) {
            lastFee = report.fee() == ABSENT ? 0 : report.fee();
            fees = saturatedSum(fees, lastFee);
            pricedValue += (double) fillPrice * fillQuantity;
            pricedQuantity += fillQuantity;
        }
    }

    private static long saturatedSum(long first, long second) {
        long sum = first + second;
        return ((first ^ sum) & (second ^ sum)) < 0 ? Long.signum(first) * Long.MAX_VALUE : sum;
    }

    /** Each caller gets a copy, which he may cancel or let time out. */
    CompletableFuture<Dialog> answered(Trader trader) {
        keep();
        CompletableFuture<Dialog> fresh = trader.newFuture();
        if (lastChange != null) {
            lastChange.awaitedOrder = this;
            lastChange.whenAnswered = Objects.requireNonNullElse(lastChange.whenAnswered, fresh);
            return lastChange.whenAnswered.copy();
        }
        if (isCancelPending) {
            return ended(trader);
        }
        if (lastRefusal != null) {
            fresh.completeExceptionally(changeFailure("a change", lastRefusal));
            return fresh;
        }
        whenPlaced = Objects.requireNonNullElse(whenPlaced, fresh);
        settle();
        return whenPlaced.copy();
    }

    CompletableFuture<Dialog> ended(Trader trader) {
        keep();
        whenEnded = Objects.requireNonNullElse(whenEnded, trader.newFuture());
        settle();
        return whenEnded.copy();
    }

    /** Completes the futures whose time has come. */
    void settle() {
        if (whenPlaced != null && isPlaced()) {
            whenPlaced.complete(this);
        } else if (whenPlaced != null && isEnded()) {
            whenPlaced.completeExceptionally(refused(describe(), rejectReason));
        }
        if (whenEnded != null && ending == Ending.SESSION_ENDED) {
            whenEnded.completeExceptionally(new TradingException(describe()));
        } else if (whenEnded != null && isEnded()) {
            whenEnded.complete(this);
        }
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public long clOrdId() {
        return clOrdId;
    }

    @Override
    public long orderId() {
        return orderId;
    }

    @Override
    public long entryId() {
        return entryId;
    }

    @Override
    public int accountId() {
        return accountId;
    }

    @Override
    public String symbol() {
        return catalogue.symbol(instrumentId);
    }

    @Override
    public Side side() {
        return side;
    }

    @Override
    public long price() {
        return price;
    }

    @Override
    public long quantity() {
        return quantity;
    }

    @Override
    public long filled() {
        return filled;
    }

    @Override
    public double averagePrice() {
        return pricedValue / pricedQuantity;
    }

    @Override
    public long lastFee() {
        return lastFee;
    }

    @Override
    public long fees() {
        return fees;
    }

    @Override
    public boolean isPlaced() {
        return orderId != ABSENT;
    }

    @Override
    public boolean isRecovered() {
        return isRecovered;
    }

    @Override
    public boolean isCancelPending() {
        return isCancelPending;
    }

    @Override
    public Ending ending() {
        return ending;
    }

    @Override
    public RejectReason rejectReason() {
        return rejectReason;
    }

    @Override
    public Refusal refusal() {
        return hasRefusal ? Refusal.of(new RefusalDecoder().wrap(refusalBytes, 0)) : null;
    }

    @Override
    public boolean isQuote() {
        return isQuote;
    }

    @Override
    public long keptId() {
        return keptId;
    }

    @Override
    public CancelReason cancelReason() {
        return cancelReason;
    }

    @Override
    public ExecutionReportDecoder report() {
        return hasReport ? report : null;
    }

    @Override
    public OrderDialog keep() {
        isKept = true;
        return this;
    }

    private String describe() {
        Tradable instrument = catalogue.instrument(instrumentId);
        String terms = instrument == null
                ? symbol()
                : instrument.quantityText(quantity) + " " + symbol()
                        + (price == ABSENT ? "" : " at " + instrument.priceText(price)) + ", "
                        + instrument.quantityText(filled) + " filled";
        String state =
                isEnded() ? ending.name() : isCancelPending ? "being cancelled" : isPlaced() ? "live" : "pending";
        return "order " + clOrdId + ", " + side + " " + terms + ": " + state;
    }

    @Override
    public String toString() {
        Object reason = rejectReason == null ? cancelReason : rejectReason;
        Refusal refusal = rejectReason == null ? null : refusal();
        return describe() + (reason == null ? "" : " (" + reason + (refusal == null ? "" : ": " + text(refusal)) + ")");
    }
}
