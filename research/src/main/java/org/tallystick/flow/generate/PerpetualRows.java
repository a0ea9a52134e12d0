package org.tallystick.flow.generate;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;

/**
 * The perpetual of the profiles with money, and the rows that are planned for it.
 *
 * <p>Here prices are ticks and quantities lots. A lot at one tick is worth one cent, so their product is an amount.
 */
class PerpetualRows {
    static final int ASSET_ID = 1;
    static final int PERPETUAL_ID = 2;

    private static final int TICK = 10;

    final Instruments instruments;

    private final Deque<FlowRow> planned = new ArrayDeque<>();
    private long lastClOrdId;

    PerpetualRows(int makerFeePpm, int takerFeePpm, List<ClearingTerms.Tier> tiers) {
        instruments = new Instruments(List.of(
                InstrumentSpec.asset("USD", CrashOptions.USD_DECIMALS),
                InstrumentSpec.of("OAK-PERP", 2, TICK, 1, 1)
                        .cleared(ClearingTerms.derivative(
                                ClearingKind.PERPETUAL, ASSET_ID, makerFeePpm, takerFeePpm, tiers))));
    }

    boolean hasPlannedRows() {
        return !planned.isEmpty();
    }

    /** Hands out the first planned row. */
    void next(FlowRow row, long timeNs) {
        FlowRow first = planned.remove();
        row.timeNs = timeNs;
        row.action = first.action;
        row.instrument = first.instrument;
        row.account = first.account;
        row.clOrdId = first.clOrdId;
        row.side = first.side;
        row.type = first.type;
        row.tif = first.tif;
        row.phase = first.phase;
        row.command = first.command;
        row.price = first.price;
        row.stopPrice = first.stopPrice;
        row.qty = first.qty;
        row.flags = first.flags;
    }

    FlowRow plan(FlowAction action, int account) {
        FlowRow row = new FlowRow();
        row.action = action;
        row.account = account;
        row.instrument = action == FlowAction.COMMAND ? 0 : PERPETUAL_ID - 1;
        planned.add(row);
        return row;
    }

    /** Plans a command about the perpetual, whose further values the caller sets. */
    OperatorCommand command(String message) {
        FlowRow row = plan(FlowAction.COMMAND, FlowRow.ANONYMOUS);
        row.command = OperatorCommand.of(message).set("instrumentId", PERPETUAL_ID);
        return row.command;
    }

    void price(String message, long ticks) {
        command(message).set("price", ticks * TICK);
    }

    void deposit(int account, long amount) {
        plan(FlowAction.COMMAND, FlowRow.ANONYMOUS).command = OperatorCommand.of("DepositRequest")
                .set("assetId", ASSET_ID)
                .set("accountId", account + 1L)
                .set("amount", amount);
    }

    /** Plans a limit order; negative lots sell. */
    FlowRow limit(int account, long lots, long ticks, TimeInForce tif) {
        FlowRow row = order(account, lots);
        row.price = ticks * TICK;
        row.tif = tif;
        return row;
    }

    /** Plans a stop that only reduces. */
    void stopLoss(int account, long lots, long ticks) {
        FlowRow row = order(account, lots);
        row.type = OrdType.STOP;
        row.stopPrice = ticks * TICK;
        row.flags = FlowRow.REDUCE_ONLY;
    }

    private FlowRow order(int account, long lots) {
        FlowRow row = plan(FlowAction.NEW, account);
        row.clOrdId = ++lastClOrdId;
        row.side = lots > 0 ? Side.BUY : Side.SELL;
        row.qty = Math.abs(lots);
        return row;
    }
}
