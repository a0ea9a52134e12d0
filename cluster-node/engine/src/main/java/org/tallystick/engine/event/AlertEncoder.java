package org.tallystick.engine.event;

import org.tallystick.codecs.entry.AlertReportEncoder;
import org.tallystick.codecs.events.AlertCancelledEncoder;
import org.tallystick.codecs.events.AlertSetEncoder;
import org.tallystick.codecs.events.AlertTriggeredEncoder;
import org.tallystick.codecs.types.AlertStateEncoder;
import org.tallystick.codecs.types.AlertStatus;
import org.tallystick.codecs.types.Topic;
import org.tallystick.engine.alert.Alert;

/** Encodes what happens to an alert: an event, unless it is only listed, and reports to the sessions that it concerns. */
public final class AlertEncoder {
    private final FrameEncoder events;
    private final ReportEncoder reports;
    private final AlertSetEncoder set = new AlertSetEncoder();
    private final AlertCancelledEncoder cancelled = new AlertCancelledEncoder();
    private final AlertTriggeredEncoder triggered = new AlertTriggeredEncoder();
    private final AlertReportEncoder report = new AlertReportEncoder();

    AlertEncoder(FrameEncoder events, ReportEncoder reports) {
        this.events = events;
        this.reports = reports;
    }

    void tell(Alert alert, AlertStatus status) {
        write(alert, reports.wrap(report).status(status).alert());
        int requester = reports.requester();
        if (status == AlertStatus.LISTED) {
            reports.append(requester, report);
            return;
        }
        AlertStateEncoder event = switch (status) {
            case SET -> events.begin(Topic.ORDERS, set).alert();
            case CANCELLED -> events.begin(Topic.ORDERS, cancelled).alert();
            default -> events.begin(Topic.ORDERS, triggered).alert();
        };
        write(alert, event);
        reports.append(alert.sessionId, report);
        if (status == AlertStatus.CANCELLED && requester != alert.sessionId) {
            reports.append(requester, report);
        }
    }

    public static void write(Alert alert, AlertStateEncoder to) {
        to.alertId(alert.id)
                .price(alert.price)
                .lastPx(alert.lastPrice)
                .accountId(alert.accountId)
                .sessionId(alert.sessionId)
                .instrumentId(alert.instrumentId)
                .condition(alert.condition)
                .putNote(alert.note, 0);
    }
}
