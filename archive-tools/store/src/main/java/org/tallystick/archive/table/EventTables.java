package org.tallystick.archive.table;

import java.util.Locale;
import java.util.Map;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;

/** Finds the table and the kind of an event. One that no other table takes goes to {@code controls}, with all its fields. */
final class EventTables {
    /** Kinds that are not what the name of the event gives. */
    private static final Map<String, String> OTHER_KINDS =
            Map.of("OrderRejected", "NEW_ORDER", "AuctionIndicativeChanged", "INDICATIVE", "GenesisApplied", "GENESIS");

    private static final String CONTROLS = "controls";

    /** The events of each table, as a pattern of their names. Refusals and events of an order need no entry. */
    private static final Map<String, String> EVENTS = Map.ofEntries(
            Map.entry("trades", "Trade"),
            Map.entry("trade_busts", "TradeBusted"),
            Map.entry("mass_cancels", "MassCancelCompleted"),
            Map.entry("mass_cancel_jobs", "MassCancelEnded"),
            Map.entry("alerts", "Alert(Set|Cancelled|Triggered)"),
            Map.entry("auctions", "Auction(IndicativeChanged|Uncrossed)"),
            Map.entry("instruments", "InstrumentDefined"),
            Map.entry("amendments", "InstrumentAmended"),
            Map.entry("delistings", "InstrumentDelisted"),
            Map.entry("phases", "PhaseChanged"),
            Map.entry("protections", "(Protection|ReferencePrice)Set"),
            Map.entry("schedules", "(Calendar|Schedule|NextPhase)Set|StepOverridden"),
            Map.entry("current_prices", "CurrentPriceSet"),
            Map.entry("mmp_events", "Mmp(Set|GroupSet|Triggered|Reset)"),
            Map.entry("limits", "LimitChanged"),
            Map.entry("trader_statuses", "TraderStatusChanged"),
            Map.entry("participants", "ParticipantDefined"),
            Map.entry("accounts", "AccountDefined"),
            Map.entry("participant_changes", "ParticipantChanged"),
            Map.entry("freezes", "FreezeChanged"),
            Map.entry("closures", "(Account|Participant)Closed"),
            Map.entry("sessions", "SessionCreated"),
            Map.entry(
                    "session_events",
                    "Session(Attached|Detached|Removed)|Sequence(Gap|Filled)|CancelWindow(Started|Ended|sRestarted)"
                            + "|ReportsCounted"),
            Map.entry("assets", "AssetDefined"),
            Map.entry("clearing_terms", "ClearingSet"),
            Map.entry("transfers", "TransferBooked"),
            Map.entry("marks", "MarkSet"),
            Map.entry("index_prices", "IndexSet"),
            Map.entry("position_changes", "PositionChanged"),
            Map.entry("runs", "RunSettled"),
            Map.entry("unpaid_losses", "LossUnpaid"),
            Map.entry("haircuts", "HaircutApplied"),
            Map.entry("close_outs", "ClosedOut"),
            Map.entry("margin_calls", "MarginCalled"),
            Map.entry("deleveragings", "Deleveraged"),
            Map.entry("liquidations", "LiquidationEnded"),
            Map.entry("margin_terms", "MarginTermsSet"),
            Map.entry("liquidation_budgets", "LiquidationBudgetSet"),
            Map.entry("price_guards", "PriceGuardSet"),
            Map.entry("held_prices", "PriceHeld"),
            Map.entry("settlement_terms", "SettlementTermsSet"),
            Map.entry("funding_forecasts", "FundingForecast"),
            Map.entry("debts", "DebtChanged"),
            Map.entry("expiries", "PositionExpired"),
            Map.entry("forgotten_references", "ReferencesForgotten"),
            Map.entry("blocks", "Block(Ended|Disputed)|Node(Diverged|Agreed)"));

    /** By template. Every table asks about every event, and matching the patterns each time would slow every start. */
    private static final String[] TABLES = new String[WireSchema.events().templates()];

    static {
        WireSchema.events().messages().forEach(event -> TABLES[event.templateId()] = findTable(event));
    }

    private EventTables() {}

    /** Name of the table that has the rows of an event; null for the messages that make frames. */
    static String tableOf(WireMessage event) {
        return TABLES[event.templateId()];
    }

    private static String findTable(WireMessage event) {
        if (WireSchema.events().topicOf(event) == null) {
            return null;
        }
        if (event.fields().stream().anyMatch(field -> field.typeName().equals("RejectReason"))) {
            return "rejections";
        }
        if (OrderView.isIn(event.templateId())) {
            return event.name().endsWith("Accepted") ? "orders" : "order_events";
        }
        return EVENTS.keySet().stream()
                .filter(table -> event.name().matches(EVENTS.get(table)))
                .findFirst()
                .orElse(CONTROLS);
    }

    /** The field whose values are the kinds of an event; null where its name is its kind. */
    static WireField kindField(WireMessage event) {
        return CONTROLS.equals(tableOf(event)) ? null : event.field("kind");
    }

    /** The word for an event in the column {@code kind}: its name without what the table says already. */
    static String kindOf(WireMessage event) {
        String rest = CONTROLS.equals(tableOf(event))
                ? event.name()
                : event.name().replaceAll("^(Order|Session|Sequence|Block|Alert|Auction|Mmp)|(Rejected|Refused)$", "");
        return OTHER_KINDS.getOrDefault(event.name(), WireSchema.snake(rest).toUpperCase(Locale.ROOT));
    }
}
