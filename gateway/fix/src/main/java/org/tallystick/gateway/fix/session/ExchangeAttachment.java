package org.tallystick.gateway.fix.session;

import java.time.Duration;
import java.util.function.Consumer;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.gateway.fix.message.ExchangeReport;

/**
 * The exchange's session behind one FIX connection. It never attaches a second time, because another gateway may have the
 * client by then.
 */
final class ExchangeAttachment implements SessionListener {
    private static final int WINDOW = 512;

    /** A participant's messages wait in one queue of the throttle. Those who only read must not fill it before its orders. */
    private static final int READING_WINDOW = 8;

    private static final int BUFFER_BYTES = 512 << 10;

    final ExchangeSession session;

    private final ExchangeConnection connection;
    private final FixLogon logon;
    private final Consumer<ExchangeReport> onReport;
    private final Runnable onLoss;

    private boolean isOver;
    private boolean isReplaced;

    /** Asks for all that the session's ring holds. */
    ExchangeAttachment(
            ExchangeConnection connection, FixLogon logon, Consumer<ExchangeReport> onReport, Runnable onLoss) {
        this.connection = connection;
        this.logon = logon;
        this.onReport = onReport;
        this.onLoss = onLoss;
        session = connection.openSession(config(1, logon.cancels(false)), this);
        // In clock mode FLOW a command needs a time, and one that has passed moves no clock.
        session.transactTimeNs(0);
    }

    private SessionConfig config(long fromReportSeq, boolean cancels) {
        SessionConfig usual = SessionConfig.of(logon.credential().participant(), logon.sessionName());
        CancelOnDisconnect mode =
                logon.cancelMode() == CancelOnDisconnect.PARTICIPANT ? logon.cancelMode() : CancelOnDisconnect.BOTH;
        return new SessionConfig(
                usual.participant(),
                usual.session(),
                fromReportSeq,
                cancels ? mode : CancelOnDisconnect.NEVER,
                cancels ? logon.cancelWindow() : Duration.ZERO,
                logon.mayTrade() ? WINDOW : READING_WINDOW,
                BUFFER_BYTES,
                usual.retryAfter(),
                usual.idleInterval(),
                // An order that the library gave up would have no report, and its MsgSeqNum(34) would pass as applied.
                SessionConfig.UNLIMITED);
    }

    @Override
    public void onReport(ReportHeaderDecoder header) {
        onReport.accept(ExchangeReport.ofSession(header.buffer()));
    }

    @Override
    public void onReportsLost(long fromReportSeq, long nextReportSeq) {
        onLoss.run();
    }

    @Override
    public void onDetached() {
        session.terminate();
    }

    @Override
    public void onRefused(RejectReason reason) {
        isOver = true;
    }

    @Override
    public void onTerminated(TerminationReason reason) {
        isOver |= !isReplaced;
    }

    /**
     * The settings of the attachment are those for a lost client. Where a Logout has others, a last attachment states
     * them.
     */
    void end(boolean isLoggedOut) {
        if (!session.isEstablished() || logon.cancels(isLoggedOut) == logon.cancels(false)) {
            session.terminate();
            return;
        }
        isReplaced = true;
        connection.openSession(config(0, logon.cancels(isLoggedOut)), new SessionListener() {
            @Override
            public void onEstablished(ExchangeSession last) {
                last.terminate();
            }

            @Override
            public void onRefused(RejectReason reason) {
                isOver = true;
            }

            @Override
            public void onTerminated(TerminationReason reason) {
                isOver = true;
            }
        });
    }

    boolean isOver() {
        return isOver;
    }
}
