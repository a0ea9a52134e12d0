package org.tallystick.flow.generate;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.agrona.DirectBuffer;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.market.ReplicaOrder;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.PositionChangedDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.NameTable;
import org.tallystick.flow.run.FlowMarket;

/**
 * The perpetual of {@link FlowProfile#LIQUIDATION}, and the rows that act on it. Only an engine can determine who is
 * left after a settlement cycle, so each row runs in an engine as it is handed out.
 *
 * <p>Here prices are ticks and quantities lots. A lot at one tick is worth one cent, so their product is an amount.
 */
final class CrashMarket {
    static final int ASSET_ID = 1;
    static final int PERPETUAL_ID = 2;

    private static final int TICK = 10;
    private static final int MAKER_FEE_PPM = 100;
    private static final int TAKER_FEE_PPM = 500;
    private static final List<ClearingTerms.Tier> TIERS =
            List.of(new ClearingTerms.Tier(0, 40_000, 20_000), new ClearingTerms.Tier(100_000_000, 100_000, 50_000));

    final Instruments instruments = new Instruments(List.of(
            InstrumentSpec.asset("USD", CrashOptions.USD_DECIMALS),
            new InstrumentSpec("OAK-PERP", 2, TICK, 1, 1)
                    .cleared(ClearingTerms.derivative(
                            ClearingKind.PERPETUAL, ASSET_ID, MAKER_FEE_PPM, TAKER_FEE_PPM, TIERS))));

    private final Deque<FlowRow> planned = new ArrayDeque<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private final PositionChangedDecoder change = new PositionChangedDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final ExactNumber number = new ExactNumber();
    private final FlowMarket engine;

    // By the id of the account, which is its index plus 1. The liquidation account has 0.
    private final long[] cash;
    private final long[] positions;
    private final long[] lastOrderIds;

    private long closedOutLots;
    private long lastClOrdId;

    CrashMarket(NameTable accounts, int rulesVersion) {
        cash = new long[accounts.count() + 1];
        positions = new long[cash.length];
        lastOrderIds = new long[cash.length];
        engine = new FlowMarket(
                instruments,
                accounts,
                rulesVersion,
                (seq, topic, templateId, buffer, offset, length) -> onEvent(templateId, buffer, offset));
    }

    private void onEvent(int templateId, DirectBuffer buffer, int offset) {
        if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
            transfer.wrapAndApplyHeader(buffer, offset, header);
            if (transfer.fromLedger() == LedgerAccount.CASH) {
                cash[transfer.fromAccountId()] = transfer.fromBalance();
            }
            if (transfer.toLedger() == LedgerAccount.CASH) {
                cash[transfer.toAccountId()] = transfer.toBalance();
            }
        } else if (templateId == PositionChangedDecoder.TEMPLATE_ID) {
            int accountId = change.wrapAndApplyHeader(buffer, offset, header).accountId();
            long position = number.read(buffer, change.offset() + PositionChangedDecoder.positionEncodingOffset())
                    .saturated();
            if (change.positionCause() == PositionCause.CLOSE_OUT && accountId != Contract.HOUSE) {
                closedOutLots += positions[accountId] - position;
            }
            positions[accountId] = position;
        } else if (templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
            var order = accepted.wrapAndApplyHeader(buffer, offset, header).order();
            if (order.ordType() == OrdType.LIMIT) {
                lastOrderIds[order.accountId()] = order.orderId();
            }
        }
    }

    MarketReplica replica() {
        return engine.replica();
    }

    long cash(int account) {
        return cash[account + 1];
    }

    long position(int account) {
        return positions[account + 1];
    }

    /** The last limit order of an account while it is live, else null. */
    ReplicaOrder restingOrder(int account) {
        return replica().order(lastOrderIds[account + 1]);
    }

    /** The longs less the shorts that were liquidated since the last call. */
    long takeClosedOutLots() {
        long lots = closedOutLots;
        closedOutLots = 0;
        return lots;
    }

    boolean hasPlannedRows() {
        return !planned.isEmpty();
    }

    /** Hands out the first planned row, and runs it. */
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
        engine.run(row);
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
