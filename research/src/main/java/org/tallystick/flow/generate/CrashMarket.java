package org.tallystick.flow.generate;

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
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.NameTable;
import org.tallystick.flow.run.FlowMarket;

/**
 * The perpetual of {@link FlowProfile#LIQUIDATION}, and the rows that act on it. Only an engine can determine who is
 * left after a settlement cycle, so each row runs in an engine as it is handed out.
 */
final class CrashMarket extends PerpetualRows {
    private static final int MAKER_FEE_PPM = 100;
    private static final int TAKER_FEE_PPM = 500;
    private static final List<ClearingTerms.Tier> TIERS =
            List.of(new ClearingTerms.Tier(0, 40_000, 20_000), new ClearingTerms.Tier(100_000_000, 100_000, 50_000));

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

    CrashMarket(NameTable accounts, int rulesVersion) {
        super(MAKER_FEE_PPM, TAKER_FEE_PPM, TIERS);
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

    @Override
    void next(FlowRow row, long timeNs) {
        super.next(row, timeNs);
        engine.run(row);
    }
}
