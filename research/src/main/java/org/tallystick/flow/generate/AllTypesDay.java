package org.tallystick.flow.generate;

import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.NameTable;
import org.tallystick.flow.run.FlowMarket;

/**
 * Makes the rows of {@link FlowProfile#ALL_TYPES}. Only an engine can tell which orders are left after stops, pegs and
 * links have acted, so each row runs in one as it is made.
 */
final class AllTypesDay {
    final NameTable accounts = NameTable.ofAccounts("ADA", "BEN", "CLEO", "DAN", "EVE", "FINN", "GUS");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderAcceptedDecoder accepted = new OrderAcceptedDecoder();
    private final SplitMix64 random;
    private final FlowMarket market;
    private final AllTypesTrader[] traders;

    /** The row before, if its pair or bracket goes on. */
    private FlowRow unfinished;

    private long lastId;

    AllTypesDay(MarketShape[] shapes, Instruments instruments, SplitMix64 random, long meanGapNs) {
        this.random = random;
        traders = new AllTypesTrader[shapes.length];
        market = new FlowMarket(instruments, accounts, this::onEvent);
        Arrays.setAll(traders, i -> new AllTypesTrader(shapes[i], market.replica(), i + 1, random, meanGapNs));
    }

    private void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
            var order = accepted.wrapAndApplyHeader(buffer, offset, header).order();
            traders[order.instrumentId() - 1].onAccepted(order.orderId());
        }
    }

    boolean isInMessage() {
        return unfinished != null;
    }

    /** Fills a row that has its time. The schedule has an entry for it, or null and so many rows up to the next. */
    void next(FlowRow row, FlowGenerator.DaySchedule.Entry scripted, long freeRows) {
        if (scripted != null) {
            row.instrument = scripted.instrument();
            traders[row.instrument].follow(row, scripted.phase());
        } else if (unfinished != null) {
            row.instrument = unfinished.instrument;
            traders[row.instrument].leg(row, unfinished);
        } else {
            do {
                row.instrument = random.below(traders.length);
            } while (traders[row.instrument].isHalted() && !random.oneIn(32));
            row.account = random.below(accounts.count());
            traders[row.instrument].trade(row, freeRows);
        }
        if (row.action == FlowAction.NEW) {
            row.clOrdId = ++lastId;
            row.clOrdText = random.oneIn(6) ? "order-" + lastId : "";
        }
        unfinished = row.endsMessage() ? null : row.clone();
        market.run(row);
    }

    MarketReplica replica() {
        return market.replica();
    }
}
