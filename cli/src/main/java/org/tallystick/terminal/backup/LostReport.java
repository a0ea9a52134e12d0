package org.tallystick.terminal.backup;

import java.io.PrintWriter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.dump.NamedEvents;
import org.tallystick.archive.restore.LostEvents;
import org.tallystick.archive.restore.LostRange;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.terminal.console.Json;

/** Prints what one cluster acknowledged after a restore point. Each section reads the record again, and keeps no event. */
final class LostReport {
    /** Why the list may be incomplete. */
    final Set<String> gaps = new LinkedHashSet<>();

    private final NodeSource node;
    private final LostRange range;
    private final RepeatCommands commands;
    private final PrintWriter out;

    /** What goes before the next row. */
    private String pending = "";

    LostReport(NodeSource node, LostRange range, int shard, PrintWriter out) {
        this.node = node;
        this.range = range;
        this.out = out;
        commands = new RepeatCommands(shard);
        gaps.addAll(range.gaps());
    }

    void printText() {
        Map<String, Long> counts = count();
        out.println((commands.shard() < 0 ? "" : "shard " + commands.shard() + ": ") + node.name());
        out.println("restore point: event " + range.restoredSeq() + ", from " + range.evidence());
        out.println(
                range.isRetired()
                        ? "retired at event " + range.lastSeq()
                        : "not retired: the record ends with event " + range.lastSeq()
                                + ", and the site may have continued");
        out.println("acknowledged in between:" + (counts.isEmpty() ? " no payment, revocation, order or trade" : ""));
        counts.forEach((kind, count) -> out.printf(Locale.ROOT, "  %s: %,d%n", kind, count));
        section("payments, revocations and other changes", event -> isTrading(event) ? null : line(event));
        section("repeat at the new site, in this order", commands::of);
        section("orders, cancels and trades", event -> isTrading(event) ? line(event) : null);
    }

    void printCommands() {
        walk(
                DumpFormat.TEXT,
                (event, kind) -> Optional.ofNullable(commands.of(event)).ifPresent(out::println));
    }

    void printJson() {
        Map<String, Long> counts = count();
        out.printf(
                Locale.ROOT,
                "{\"shard\":%s,\"node\":%s,\"restoredSeq\":%d,\"lastSeq\":%d,\"retired\":%b,\"gaps\":%s,\"counts\":%s,\"events\":[",
                commands.shard() < 0 ? "null" : commands.shard(),
                Json.of(node.name()),
                range.restoredSeq(),
                range.lastSeq(),
                range.isRetired(),
                Json.of(gaps),
                Json.of(counts));
        walk(DumpFormat.JSONL, (event, kind) -> {
            out.println(pending);
            out.print("{\"countedAs\":" + Json.of(kind) + ",\"accounts\":" + Json.of(event.accounts()) + ",\"repeat\":"
                    + Json.of(commands.of(event)) + "," + event.row().substring(1));
            pending = ",";
        });
        out.print("]}");
    }

    private Map<String, Long> count() {
        Map<String, Long> counts = new TreeMap<>();
        walk(DumpFormat.TEXT, (event, kind) -> counts.merge(kind, 1L, Long::sum));
        return counts;
    }

    private void section(String heading, Function<NamedEvents, String> lines) {
        out.flush();
        pending = "%n%s:%n".formatted(heading);
        walk(DumpFormat.TEXT, (event, kind) -> {
            String line = lines.apply(event);
            if (line != null) {
                out.print(pending + "  " + line + System.lineSeparator());
                pending = "";
            }
        });
    }

    private static String line(NamedEvents event) {
        List<String> accounts = event.accounts();
        return event.row() + (accounts.isEmpty() ? "" : " " + accounts);
    }

    private void walk(DumpFormat format, BiConsumer<NamedEvents, String> visitor) {
        String damage = NamedEvents.walk(
                node,
                Math.min(range.restoredSeq(), range.lastSeq()) + 1,
                range.isRetired() || node.isLive() ? range.lastSeq() : Long.MAX_VALUE,
                format,
                event -> {
                    String kind = kindOf(event);
                    if (kind != null) {
                        visitor.accept(event, kind);
                    }
                });
        if (damage != null) {
            gaps.add("the record is damaged: " + damage + ". Try another node");
        }
    }

    private static boolean isTrading(NamedEvents event) {
        return OrderView.isIn(event.message().templateId()) || event.message().templateId() == TradeDecoder.TEMPLATE_ID;
    }

    /** Those that a restore counts, and more. Null for an event that needs no follow-up. */
    private static String kindOf(NamedEvents event) {
        int templateId = event.message().templateId();
        if (templateId == TransferBookedDecoder.TEMPLATE_ID
                && event.number("transferKind") == TransferKind.TRANSFER.value()) {
            return "transfers between accounts";
        }
        return switch (event.message().name()) {
            case "KeyRevoked" -> "revoked keys";
            case "TokenRevoked" -> "revoked tokens";
            case "LoggedOut" -> "logouts";
            case "OrderReplaced", "OrderReduced" -> "changes of orders";
            case "ParticipantDefined", "AccountDefined", "AssetDefined", "InstrumentDefined" -> "definitions";
            case "ClosedOut", "Deleveraged", "PositionExpired" -> "liquidated and expired positions";
            case "PhaseChanged" -> "changes of phases";
            case "FeeRatesSet",
                    "ProtectionSet",
                    "MarginTermsSet",
                    "SettlementTermsSet",
                    "PriceGuardSet",
                    "LiquidationBudgetSet",
                    "CalendarSet",
                    "CalendarZoneSet",
                    "ScheduleSet",
                    "SelfTradeDefaultSet",
                    "SharesSet",
                    "RulesUpgraded" -> "changes of terms and rules";
            default -> LostEvents.kindOf(templateId, event.bytes(), 0);
        };
    }
}
