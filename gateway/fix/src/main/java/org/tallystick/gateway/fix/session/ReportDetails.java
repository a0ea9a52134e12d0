package org.tallystick.gateway.fix.session;

import java.util.function.Supplier;
import org.tallystick.gateway.fix.message.ReportWriter;

/**
 * What a session's messages need beside its reports.
 *
 * @param fillSearches makes a search for one line of reports
 */
record ReportDetails(
        ReportWriter writer, ReportRoutes routes, SessionPeriod period, Supplier<FillSearch> fillSearches) {}
