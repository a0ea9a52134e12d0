package org.tallystick.client.market;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.access.LogOuts;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.events.AlertCancelledDecoder;
import org.tallystick.codecs.events.AlertSetDecoder;
import org.tallystick.codecs.events.AlertTriggeredDecoder;
import org.tallystick.codecs.events.AuctionIndicativeChangedDecoder;
import org.tallystick.codecs.events.AuctionUncrossedDecoder;
import org.tallystick.codecs.events.CalendarSetDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.IndexSetDecoder;
import org.tallystick.codecs.events.KeyRegisteredDecoder;
import org.tallystick.codecs.events.KeyRevokedDecoder;
import org.tallystick.codecs.events.LiquidationBudgetSetDecoder;
import org.tallystick.codecs.events.LoggedOutDecoder;
import org.tallystick.codecs.events.MarginTermsSetDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.NextPhaseSetDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.PriceGuardSetDecoder;
import org.tallystick.codecs.events.PriceHeldDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.ScheduleSetDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.events.TokenRegisteredDecoder;
import org.tallystick.codecs.events.TokenRevokedDecoder;
import org.tallystick.codecs.events.TraderStatusChangedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.AlertStateDecoder;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.TraderStatus;

/**
 * The past events that still say how things are: definitions, keys, tokens, log-outs, alerts, blocks, and the last of each setting. A reader that
 * starts from a state gets them as they were, with their numbers and times. Their count follows the live state.
 */
@InternalApi
public final class KeptEvents {
    // Set apart the ids of one template's keys.
    private static final long OF_FUNDING = 1L << Integer.SIZE;
    private static final long OF_ANCHOR = 2L << Integer.SIZE;
    private static final long OF_ACCOUNT = 1L << Integer.SIZE;
    private static final long OF_SESSION = 2L << Integer.SIZE;

    /** An event is replaced by the next one with its key. */
    private record Key(int templateId, long id) {}

    private final Map<Key, KeptEvent> byKey = new LinkedHashMap<>();
    private final KeptCalendars calendars = KeptCalendars.none();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AlertStateDecoder alert = new AlertStateDecoder();
    private final LogOuts logOuts = new LogOuts(seq -> byKey.remove(new Key(LoggedOutDecoder.TEMPLATE_ID, seq)));
    private final LedgerReplica ledger;
    private KeptOrders orders;

    KeptEvents(FeedState state) {
        ledger = state.market.ledger();
        orders = new KeptOrders(state);
    }

    static int idOf(String field, int templateId, DirectBuffer buffer, int offset) {
        return (int) WireSchema.events()
                .message(templateId)
                .field(field)
                .number(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
    }

    void onEvent(
            FrameHeaderDecoder frame,
            long seq,
            int topic,
            int templateId,
            DirectBuffer buffer,
            int offset,
            int length) {
        if (orders != null) {
            orders.onEvent(seq, topic, templateId, buffer, offset, length);
        }
        if (templateId == CalendarSetDecoder.TEMPLATE_ID) {
            calendars.onSet(new CalendarSetDecoder().wrapAndApplyHeader(buffer, offset, header), frame.engineTime());
        }
        if (templateId == LoggedOutDecoder.TEMPLATE_ID) {
            logOuts.onBegin(frame);
            logOuts.onEvent(seq, topic, templateId, buffer, offset, length);
        }
        Key key = take(seq, templateId, buffer, offset);
        if (key != null) {
            // The map keeps the order of the events' numbers.
            byKey.remove(key);
            byKey.put(key, new KeptEvent(frame, seq, topic, buffer, offset, length));
        }
    }

    /** Forgets what an event ends, and returns its key; null where it is not kept. */
    private Key take(long seq, int templateId, DirectBuffer buffer, int offset) {
        return switch (templateId) {
            case AuctionIndicativeChangedDecoder.TEMPLATE_ID,
                    AuctionUncrossedDecoder.TEMPLATE_ID,
                    ProtectionSetDecoder.TEMPLATE_ID,
                    NextPhaseSetDecoder.TEMPLATE_ID,
                    ScheduleSetDecoder.TEMPLATE_ID,
                    PriceHeldDecoder.TEMPLATE_ID,
                    MarginTermsSetDecoder.TEMPLATE_ID,
                    PriceGuardSetDecoder.TEMPLATE_ID,
                    LiquidationBudgetSetDecoder.TEMPLATE_ID,
                    IndexSetDecoder.TEMPLATE_ID ->
                new Key(templateId, idOf("instrumentId", templateId, buffer, offset));
            case PhaseChangedDecoder.TEMPLATE_ID ->
                onPhase(new PhaseChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MarkSetDecoder.TEMPLATE_ID -> {
                MarkSetDecoder mark = new MarkSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new Key(templateId, mark.instrumentId() + slotOf(mark.markKind()));
            }
            case SessionCreatedDecoder.TEMPLATE_ID, SessionRemovedDecoder.TEMPLATE_ID ->
                keepIf(
                        templateId == SessionCreatedDecoder.TEMPLATE_ID,
                        new Key(SessionCreatedDecoder.TEMPLATE_ID, idOf("sessionId", templateId, buffer, offset)));
            case AlertSetDecoder.TEMPLATE_ID, AlertCancelledDecoder.TEMPLATE_ID, AlertTriggeredDecoder.TEMPLATE_ID ->
                onAlert(templateId, buffer, offset);
            case TraderStatusChangedDecoder.TEMPLATE_ID ->
                onStatus(new TraderStatusChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case KeyRegisteredDecoder.TEMPLATE_ID,
                    KeyRevokedDecoder.TEMPLATE_ID,
                    TokenRegisteredDecoder.TEMPLATE_ID,
                    TokenRevokedDecoder.TEMPLATE_ID,
                    LoggedOutDecoder.TEMPLATE_ID,
                    RulesUpgradedDecoder.TEMPLATE_ID -> new Key(templateId, seq);
            default -> Names.isDefinition(templateId) ? new Key(templateId, seq) : null;
        };
    }

    /** The last funding and the last anchor outlive later marks. */
    private long slotOf(MarkKind kind) {
        return switch (kind) {
            case FUNDING -> OF_FUNDING;
            case GIVEN, UPGRADE -> ledger.hasSafeguards() ? OF_ANCHOR : 0;
            default -> 0;
        };
    }

    private Key keepIf(boolean holds, Key key) {
        if (holds) {
            return key;
        }
        byKey.remove(key);
        return null;
    }

    private Key onPhase(PhaseChangedDecoder event) {
        if (!CallPhases.include(event.phase())) {
            byKey.remove(new Key(AuctionIndicativeChangedDecoder.TEMPLATE_ID, event.instrumentId()));
        }
        return new Key(PhaseChangedDecoder.TEMPLATE_ID, event.instrumentId());
    }

    private Key onAlert(int templateId, DirectBuffer buffer, int offset) {
        alert.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
        if (orders != null) {
            orders.count(alert.accountId());
        }
        return keepIf(templateId == AlertSetDecoder.TEMPLATE_ID, new Key(AlertSetDecoder.TEMPLATE_ID, alert.alertId()));
    }

    private Key onStatus(TraderStatusChangedDecoder event) {
        long owner = event.targetSessionId() > 0
                ? OF_SESSION + event.targetSessionId()
                : event.accountId() > 0 ? OF_ACCOUNT + event.accountId() : event.participantId();
        return keepIf(event.status() != TraderStatus.ACTIVE, new Key(TraderStatusChangedDecoder.TEMPLATE_ID, owner));
    }

    /**
     * Tells the events, the oldest first. Each comes behind an {@code onBegin} with the header of its transaction.
     *
     * @param handler takes them; it hears no commit
     */
    public void replay(EventHandler handler) {
        byKey.values().forEach(event -> event.tell(handler));
    }

    /** {@return the calendars, which follow the state} */
    public KeptCalendars calendars() {
        return calendars;
    }

    /**
     * Hands over the events of the live orders, and keeps none from now on. This spares the work and the memory where nobody
     * else will start from this state.
     *
     * @return them, valid until the state takes an event; null where they were taken before
     */
    public KeptOrders takeOrders() {
        KeptOrders taken = orders;
        orders = null;
        return taken;
    }

    void write(DataOutput out) throws IOException {
        out.writeInt(byKey.size());
        for (Map.Entry<Key, KeptEvent> each : byKey.entrySet()) {
            out.writeInt(each.getKey().templateId);
            out.writeLong(each.getKey().id);
            each.getValue().write(out);
        }
        calendars.write(out);
        out.writeBoolean(orders != null);
        if (orders != null) {
            orders.write(out);
        }
    }

    void read(ByteBuffer in) {
        for (int left = in.getInt(); left > 0; left--) {
            byKey.put(new Key(in.getInt(), in.getLong()), new KeptEvent(in));
        }
        replay(logOuts);
        calendars.read(in);
        if (in.get() == 0) {
            orders = null;
        } else {
            orders.read(in);
        }
    }
}
