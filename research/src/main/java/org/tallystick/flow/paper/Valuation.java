package org.tallystick.flow.paper;

import java.math.BigDecimal;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.ObjIntConsumer;
import java.util.function.ToLongFunction;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.flow.RowDetail.Recorded;

/** Values paper positions by the recording: at its mark prices, or else at the mid price of its price levels. */
final class Valuation {
    /** Runs a task when a response of this moment reaches the paper accounts. */
    Executor responses = Runnable::run;

    /** For the instruments that have neither. */
    ToLongFunction<ReplicaBook> lastPrices = ReplicaBook::lastPrice;

    /** Without a ledger, it receives each funding with its instrument. Null outside backtests. */
    ObjIntConsumer<Recorded> fundingPayer;

    private final PaperFlow flow;
    private final Map<Integer, BigDecimal> prices = new HashMap<>();
    private final BitSet marked = new BitSet();

    Valuation(PaperFlow flow) {
        this.flow = flow;
    }

    void onMid(int instrumentId, BigDecimal mid) {
        if (!marked.get(instrumentId) && !flow.instruments.hasAssets()) {
            responses.execute(() -> prices.put(instrumentId, mid));
        }
    }

    void onRecorded(int instrumentId, Recorded recorded) {
        if (recorded.kind() == Recorded.Kind.MARK) {
            marked.set(instrumentId);
            responses.execute(() -> prices.put(instrumentId, recorded.price()));
        } else if (recorded.kind() == Recorded.Kind.FUNDING && flow.clearing == null && fundingPayer != null) {
            responses.execute(() -> fundingPayer.accept(recorded, instrumentId));
        }
    }

    BigDecimal priceOf(ReplicaBook book) {
        return prices.getOrDefault(
                book.instrumentId(), BigDecimal.valueOf(lastPrices.applyAsLong(book), book.priceDecimals()));
    }

    BigDecimal gainSinceLastTrade(AccountPosition position) {
        ReplicaBook book = position.book();
        return gain(position.quantity(), BigDecimal.valueOf(book.lastPrice(), book.priceDecimals()), priceOf(book));
    }

    /** The engine's mark price is rounded to the tick. A timed one also lags, and the strategy's own orders move it. */
    BigDecimal gainSinceMark(Position position) {
        BigDecimal price = prices.get(position.instrumentId());
        return price == null
                ? BigDecimal.ZERO
                : gain(
                        position.quantity().multiply(flow.multiplierOf(position.instrumentId())),
                        position.mark(),
                        price);
    }

    private static BigDecimal gain(BigDecimal quantity, BigDecimal from, BigDecimal to) {
        return to.subtract(from).multiply(quantity).stripTrailingZeros();
    }
}
