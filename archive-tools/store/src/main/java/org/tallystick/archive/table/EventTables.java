package org.tallystick.archive.table;

import java.util.Locale;
import java.util.Map;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.Topic;

/** Finds the table and the kind of an event from what the schema says of it, so that a new event has both by itself. */
final class EventTables {
    /** Kinds that are not what the name of the event gives. */
    private static final Map<String, String> OTHER_KINDS =
            Map.of("OrderRejected", "NEW_ORDER", "AuctionIndicativeChanged", "INDICATIVE", "GenesisApplied", "GENESIS");

    private EventTables() {}

    /** Name of the table that has the rows of an event; null for the messages that make frames. */
    static String tableOf(WireMessage event) {
        Topic topic = WireSchema.events().topicOf(event);
        if (topic == null) {
            return null;
        }
        if (event.fields().stream().anyMatch(field -> field.typeName().equals("RejectReason"))) {
            return "rejections";
        }
        if (OrderView.isIn(event.templateId())) {
            return event.name().endsWith("Accepted") ? "orders" : "order_events";
        }
        return switch (topic) {
            case ORDERS ->
                has(event, "alertId") ? "alerts" : has(event, "affectedOrders") ? "mass_cancels" : "controls";
            case TRADES -> "trades";
            case BOOKS -> "auctions";
            case INSTRUMENTS -> has(event, "symbol") ? "instruments" : has(event, "phase") ? "phases" : "controls";
            case ACCOUNTS -> !has(event, "name") ? "controls" : has(event, "accountId") ? "accounts" : "participants";
            case SESSIONS -> has(event, "name") ? "sessions" : "session_events";
            case BLOCKS -> "blocks";
            default -> "controls";
        };
    }

    private static boolean has(WireMessage event, String field) {
        return event.field(field) != null;
    }

    /** The word for an event in the column {@code kind}: its name without what the table says already. */
    static String kindOf(WireMessage event) {
        String rest = event.name().replaceAll("^(Order|Session|Sequence|Block|Alert|Auction)|(Rejected|Refused)$", "");
        return OTHER_KINDS.getOrDefault(event.name(), WireSchema.snake(rest).toUpperCase(Locale.ROOT));
    }
}
