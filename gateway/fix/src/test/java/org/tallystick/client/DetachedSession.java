package org.tallystick.client;

import org.agrona.DirectBuffer;

/** A session without an exchange. Commands are encoded, and go nowhere. */
public final class DetachedSession implements Outbound {
    private DetachedSession() {}

    public static ExchangeSession create() {
        return new ExchangeSession(new DetachedSession(), SessionConfig.of("ANN", "fix"), new SessionListener() {});
    }

    @Override
    public long offer(DirectBuffer buffer, int offset, int length) {
        return 1;
    }

    @Override
    public long nowNs() {
        return 0;
    }

    @Override
    public void wake(SessionDialog dialog) {}

    @Override
    public long newAttachId(SessionDialog dialog) {
        return 1;
    }

    @Override
    public ReportRecovery defer(ReportDelivery session, long fromReportSeq) {
        return new ReportRecovery(session, fromReportSeq, to -> null).pause();
    }

    @Override
    public long newToken() {
        return 1;
    }

    @Override
    public void onEstablished(SessionDialog dialog) {}
}
