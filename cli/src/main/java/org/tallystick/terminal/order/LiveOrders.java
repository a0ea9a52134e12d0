package org.tallystick.terminal.order;

import java.util.List;
import java.util.function.Predicate;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.terminal.desk.TerminalSession;

/** Lists a participant's live orders. The exchange filters them, because each listed order costs the leader a report. */
final class LiveOrders {
    private LiveOrders() {}

    /** An account or instrument below 1 stands for all. It asks for no further page once it has the most that are wanted. */
    static List<ExecutionReportDecoder> list(
            TerminalSession desk,
            int accountId,
            int instrumentId,
            Predicate<ExecutionReportDecoder> isWanted,
            int most) {
        Listing listing = desk.session().listing().begin(ListKind.PARTICIPANT_ORDERS);
        if (accountId > 0) {
            listing.account(accountId);
        }
        if (instrumentId > 0) {
            listing.instrument(instrumentId);
        }
        return desk.list(listing, ExecutionReportDecoder::new, isWanted, most);
    }
}
