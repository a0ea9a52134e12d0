package org.tallystick.terminal.desk;

import org.tallystick.base.Phrases;
import org.tallystick.codecs.entry.MassCancelReportDecoder;

/** The counts of a mass cancel by conditions, in words and in JSON. */
public record MassCancelNotice(MassCancelReportDecoder report) {
    public String line() {
        return Phrases.count(report.cancelled(), "order") + " cancelled (" + report.found() + " found, "
                + report.tooLate() + " too late)";
    }

    public JsonFields addTo(JsonFields json) {
        return json.put("cancelled", Math.toIntExact(report.cancelled()))
                .put("found", Math.toIntExact(report.found()))
                .put("tooLate", Math.toIntExact(report.tooLate()));
    }
}
