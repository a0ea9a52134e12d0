package org.tallystick.archive.verify;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.node.storage.LogEntries;

/** A report as JSON for programs; {@code docs/reference/verification.md} describes its fields. */
public final class ReportJson {
    private static final int FORMAT = 1;

    private ReportJson() {}

    public static ObjectNode of(VerifyReport report) {
        ObjectNode json = object().put("format", FORMAT)
                .put("verdict", lower(report.verdict()))
                .put("damages", report.count(Severity.DAMAGE))
                .put("differences", report.count(Severity.DIFFERENCE))
                .put("warnings", report.count(Severity.WARNING))
                .put("notes", report.count(Severity.NOTE))
                .put("quick", report.isQuick())
                .put("bytesRead", report.bytes())
                .put("tookNs", report.tookNs());
        json.putArray("nodes")
                .addAll(report.nodes().stream().map(ReportJson::node).toList());
        json.putArray("across")
                .addAll(report.across().stream().map(ReportJson::check).toList());
        json.putArray("findings")
                .addAll(report.findings().stream().map(ReportJson::finding).toList());
        return json;
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static ObjectNode node(NodeExamination node) {
        NodeView view = node.view;
        ObjectNode json = object().put("name", view.name())
                .put("folder", view.path.toAbsolutePath().normalize().toString())
                .put("state", node.state())
                .put("clusterId", Long.toString(node.clusterId()))
                .put("committed", view.committed());
        if (view.mark() != null) {
            json.set("mark", mark(view.mark()));
        }
        if (node.log != null) {
            json.set("log", extent(node.log.scan).put("entries", node.log.entries));
        }
        if (node.events != null) {
            json.set("events", extent(node.events.scan).put("events", node.events.events));
        }
        json.putArray("snapshots")
                .addAll(view.snapshots().stream().map(ReportJson::snapshot).toList());
        json.putArray("checks")
                .addAll(node.results.stream().map(ReportJson::check).toList());
        node.trialBalance().forEach((asset, sums) -> {
            ObjectNode row = json.withArrayProperty("trialBalance").addObject().put("asset", asset);
            sums.forEach((ledger, sum) -> row.put(ledger.name(), sum.toPlainString()));
        });
        return json;
    }

    private static ObjectNode mark(HighWaterMark mark) {
        return object().put("memberId", mark.memberId())
                .put("clusterId", Long.toString(mark.clusterId()))
                .put("logPosition", mark.logPosition())
                .put("leadershipTermId", mark.leadershipTermId())
                .put("candidateTermId", mark.candidateTermId())
                .put("eventPosition", mark.eventPosition())
                .put("eventSeq", mark.eventSeq())
                .put("runningHash", Text.of("%016x", mark.runningHash()))
                .put("notedAtNs", mark.notedAtNs());
    }

    private static ObjectNode extent(FrameScan scan) {
        return object().put("recording", scan.recording.id())
                .put("begin", scan.recording.startPosition())
                .put("end", scan.end)
                .put("damagedBytes", scan.damaged.bytes());
    }

    private static ObjectNode snapshot(LogEntries.Snapshot snapshot) {
        return object().put("logPosition", snapshot.logPosition())
                .put("exchangeRecording", snapshot.serviceRecordingId())
                .put("consensusRecording", snapshot.consensusRecordingId());
    }

    private static ObjectNode check(CheckRun check) {
        return object().put("check", check.check)
                .put("outcome", check.outcome().id())
                .put("detail", check.summary());
    }

    private static ObjectNode finding(Finding finding) {
        Finding.Place place = finding.place();
        ObjectNode json = object().put("severity", lower(finding.severity()))
                .put("problem", finding.problem().id())
                .put("title", finding.problem().title())
                .put("node", finding.node())
                .put("check", finding.check())
                .put("part", place.part());
        if (place.file() != null) {
            json.put("file", place.file().toString());
        }
        put(json, "position", place.position());
        put(json, "end", place.end());
        put(json, "offset", place.offset());
        put(json, "causeLogPosition", place.cause());
        json.put("found", finding.found()).put("expected", finding.expected()).put("do", finding.advice());
        finding.follows().forEach(json.putArray("also")::add);
        return json;
    }

    private static void put(ObjectNode json, String name, long position) {
        if (position != Finding.NOWHERE) {
            json.put(name, position);
        }
    }
}
