package org.tallystick.client.market;

import static org.tallystick.client.market.EventKey.OF_ACCOUNT;
import static org.tallystick.client.market.EventKey.idOf;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.AlertCancelledDecoder;
import org.tallystick.codecs.events.AlertSetDecoder;
import org.tallystick.codecs.events.AlertTriggeredDecoder;
import org.tallystick.codecs.events.AuctionIndicativeChangedDecoder;
import org.tallystick.codecs.events.AuctionUncrossedDecoder;
import org.tallystick.codecs.events.CalendarSetDecoder;
import org.tallystick.codecs.events.CalendarZoneSetDecoder;
import org.tallystick.codecs.events.CapacitySetDecoder;
import org.tallystick.codecs.events.ClearingSetDecoder;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.FreezeChangedDecoder;
import org.tallystick.codecs.events.FundingForecastDecoder;
import org.tallystick.codecs.events.IndexSetDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.LiquidationBudgetSetDecoder;
import org.tallystick.codecs.events.LoggedOutDecoder;
import org.tallystick.codecs.events.MarginTermsSetDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.NextPhaseSetDecoder;
import org.tallystick.codecs.events.ParticipantChangedDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.ParticipantDefinedDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.PriceGuardSetDecoder;
import org.tallystick.codecs.events.PriceHeldDecoder;
import org.tallystick.codecs.events.ProtectionSetDecoder;
import org.tallystick.codecs.events.RulesUpgradedDecoder;
import org.tallystick.codecs.events.ScheduleSetDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.events.SettlementTermsSetDecoder;
import org.tallystick.codecs.events.TraderStatusChangedDecoder;
import org.tallystick.codecs.types.AlertStateDecoder;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.TraderStatus;

/**
 * The past events that still describe the current state: definitions, keys, access tokens, log-outs, alerts, trading
 * blocks, and the latest value of each setting. A reader that starts from a snapshot receives these events unchanged,
 * with the original sequence numbers and times. Only an instrument's definition is updated, to the current symbol,
 * parameters and fees. The number of events kept depends on the size of the live state.
 */
@InternalApi
public final class KeptEvents {
    // Set apart the ids of one template's keys.
    private static final long OF_FUNDING = 1L << Integer.SIZE;
    private static final long OF_ANCHOR = 2L << Integer.SIZE;
    private static final long SECOND_TERMS = 1L << Integer.SIZE;
    private static final long OF_OPERATOR = 1L << Integer.SIZE;
    private static final long OF_SESSION = 2L << Integer.SIZE;

    /** Stands for the template in keys that saved snapshots may have, and that nothing reads. */
    private static final int UNUSED_TEMPLATE = -1;

    /** The events of which each instrument keeps its last. */
    private static final int[] OF_INSTRUMENT = {
        AuctionIndicativeChangedDecoder.TEMPLATE_ID,
        AuctionUncrossedDecoder.TEMPLATE_ID,
        ProtectionSetDecoder.TEMPLATE_ID,
        NextPhaseSetDecoder.TEMPLATE_ID,
        ScheduleSetDecoder.TEMPLATE_ID,
        PriceHeldDecoder.TEMPLATE_ID,
        MarginTermsSetDecoder.TEMPLATE_ID,
        PriceGuardSetDecoder.TEMPLATE_ID,
        LiquidationBudgetSetDecoder.TEMPLATE_ID,
        SettlementTermsSetDecoder.TEMPLATE_ID,
        FundingForecastDecoder.TEMPLATE_ID,
        IndexSetDecoder.TEMPLATE_ID,
        PhaseChangedDecoder.TEMPLATE_ID,
        MarkSetDecoder.TEMPLATE_ID,
        InstrumentDefinedDecoder.TEMPLATE_ID,
        ClearingSetDecoder.TEMPLATE_ID,
        InstrumentAmendedDecoder.TEMPLATE_ID
    };

    private static final BitSet IS_OF_INSTRUMENT =
            Arrays.stream(OF_INSTRUMENT).collect(BitSet::new, BitSet::set, BitSet::or);

    private final Map<EventKey, KeptEvent> byKey = new LinkedHashMap<>();
    private final KeptCalendars calendars = KeptCalendars.none();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AlertStateDecoder alert = new AlertStateDecoder();
    private final KeptCredentials credentials = new KeptCredentials(byKey::remove);
    private final LedgerReplica ledger;
    private final Definitions definitions;
    private KeptOrders orders;

    KeptEvents(FeedState state) {
        ledger = state.market.ledger();
        definitions = state.definitions;
        orders = new KeptOrders(state);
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
        if (!ReaderState.isOfOrders(templateId)) {
            keep(frame, seq, topic, templateId, buffer, offset, length);
        }
    }

    private void keep(
            FrameHeaderDecoder frame,
            long seq,
            int topic,
            int templateId,
            DirectBuffer buffer,
            int offset,
            int length) {
        if (templateId == CalendarSetDecoder.TEMPLATE_ID) {
            calendars.onSet(new CalendarSetDecoder().wrapAndApplyHeader(buffer, offset, header), frame.engineTime());
        } else if (templateId == CalendarZoneSetDecoder.TEMPLATE_ID) {
            calendars.onZoneSet(new CalendarZoneSetDecoder().wrapAndApplyHeader(buffer, offset, header));
        }
        credentials.onBegin(frame);
        credentials.onEvent(seq, topic, templateId, buffer, offset, length);
        EventKey key = take(seq, templateId, buffer, offset);
        if (key != null) {
            // The map keeps the order of the events' numbers.
            byKey.remove(key);
            byKey.put(key, new KeptEvent(frame, seq, topic, buffer, offset, length));
        }
    }

    /** Forgets what an event ends, and returns its key; null where it is not kept. */
    private EventKey take(long seq, int templateId, DirectBuffer buffer, int offset) {
        return switch (templateId) {
            case InstrumentAmendedDecoder.TEMPLATE_ID ->
                onAmended(new InstrumentAmendedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case ParticipantChangedDecoder.TEMPLATE_ID -> {
                // The revoked keys of a former operator outlive it, so that role must stay known.
                ParticipantChangedDecoder event =
                        new ParticipantChangedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new EventKey(
                        templateId, event.participantId() + (event.roles().operator() ? OF_OPERATOR : 0));
            }
            case FreezeChangedDecoder.TEMPLATE_ID ->
                keepIf(idOf("frozen", templateId, buffer, offset) != 0, EventKey.of(templateId, buffer, offset));
            case CapacitySetDecoder.TEMPLATE_ID -> EventKey.by("capacityKind", templateId, buffer, offset);
            case PhaseChangedDecoder.TEMPLATE_ID ->
                onPhase(new PhaseChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case MarkSetDecoder.TEMPLATE_ID -> {
                MarkSetDecoder mark = new MarkSetDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield new EventKey(templateId, mark.instrumentId() + slotOf(mark.markKind()));
            }
            case SettlementTermsSetDecoder.TEMPLATE_ID -> keyOfTerms(idOf("instrumentId", templateId, buffer, offset));
            case InstrumentDelistedDecoder.TEMPLATE_ID,
                    AccountClosedDecoder.TEMPLATE_ID,
                    ParticipantClosedDecoder.TEMPLATE_ID,
                    SessionRemovedDecoder.TEMPLATE_ID -> {
                onEnded(templateId, buffer, offset);
                yield null;
            }
            case AlertSetDecoder.TEMPLATE_ID, AlertCancelledDecoder.TEMPLATE_ID, AlertTriggeredDecoder.TEMPLATE_ID ->
                onAlert(templateId, buffer, offset);
            case TraderStatusChangedDecoder.TEMPLATE_ID ->
                onStatus(new TraderStatusChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case LoggedOutDecoder.TEMPLATE_ID, ClockResetDecoder.TEMPLATE_ID, RulesUpgradedDecoder.TEMPLATE_ID ->
                new EventKey(templateId, seq);
            default ->
                IS_OF_INSTRUMENT.get(templateId)
                        ? EventKey.by("instrumentId", templateId, buffer, offset)
                        : KeptCredentials.keyOf(templateId, buffer, offset);
        };
    }

    private void onEnded(int templateId, DirectBuffer buffer, int offset) {
        if (templateId == InstrumentDelistedDecoder.TEMPLATE_ID) {
            int id = idOf("instrumentId", templateId, buffer, offset);
            remove(id, OF_INSTRUMENT);
            remove(id + SECOND_TERMS, SettlementTermsSetDecoder.TEMPLATE_ID);
            remove(id + OF_FUNDING, MarkSetDecoder.TEMPLATE_ID);
            remove(id + OF_ANCHOR, MarkSetDecoder.TEMPLATE_ID);
        } else if (templateId == AccountClosedDecoder.TEMPLATE_ID) {
            int id = idOf("accountId", templateId, buffer, offset);
            remove(id, AccountDefinedDecoder.TEMPLATE_ID);
            remove(id + OF_ACCOUNT, TraderStatusChangedDecoder.TEMPLATE_ID, FreezeChangedDecoder.TEMPLATE_ID);
        } else if (templateId == SessionRemovedDecoder.TEMPLATE_ID) {
            int id = idOf("sessionId", templateId, buffer, offset);
            remove(id, SessionCreatedDecoder.TEMPLATE_ID);
            remove(id + OF_SESSION, TraderStatusChangedDecoder.TEMPLATE_ID);
        } else {
            int id = idOf("participantId", templateId, buffer, offset);
            remove(id, ParticipantDefinedDecoder.TEMPLATE_ID, ParticipantChangedDecoder.TEMPLATE_ID);
            remove(id, TraderStatusChangedDecoder.TEMPLATE_ID, FreezeChangedDecoder.TEMPLATE_ID);
            remove(id + OF_OPERATOR, ParticipantChangedDecoder.TEMPLATE_ID);
        }
    }

    private void remove(long id, int... templateIds) {
        for (int templateId : templateIds) {
            byKey.remove(new EventKey(templateId, id));
        }
    }

    private EventKey onAmended(InstrumentAmendedDecoder event) {
        int id = event.instrumentId();
        EventKey defined = new EventKey(InstrumentDefinedDecoder.TEMPLATE_ID, id);
        for (EventKey each : List.of(defined, new EventKey(ClearingSetDecoder.TEMPLATE_ID, id))) {
            byKey.computeIfPresent(each, (key, kept) -> kept.with(definitions.get(key)));
        }
        return new EventKey(InstrumentAmendedDecoder.TEMPLATE_ID, id);
    }

    /** The last funding and the last anchor outlive later marks. */
    private long slotOf(MarkKind kind) {
        return switch (kind) {
            case FUNDING -> OF_FUNDING;
            case GIVEN, UPGRADE -> ledger.hasSafeguards() ? OF_ANCHOR : 0;
            default -> 0;
        };
    }

    /** The terms that gave the last index its basis outlive later ones. So there are two keys, and new terms take the other. */
    private EventKey keyOfTerms(int instrumentId) {
        EventKey first = new EventKey(SettlementTermsSetDecoder.TEMPLATE_ID, instrumentId);
        EventKey second = new EventKey(SettlementTermsSetDecoder.TEMPLATE_ID, instrumentId + SECOND_TERMS);
        long indexSeq = seqBefore(new EventKey(IndexSetDecoder.TEMPLATE_ID, instrumentId), Long.MAX_VALUE);
        return seqBefore(first, indexSeq) > seqBefore(second, indexSeq) ? second : first;
    }

    /** The number of a kept event; 0 unless there is one before that end. */
    private long seqBefore(EventKey key, long endSeq) {
        KeptEvent event = byKey.get(key);
        return event == null || event.seq() >= endSeq ? 0 : event.seq();
    }

    private EventKey keepIf(boolean holds, EventKey key) {
        if (holds) {
            return key;
        }
        byKey.remove(key);
        return null;
    }

    private EventKey onPhase(PhaseChangedDecoder event) {
        if (!CallPhases.include(event.phase())) {
            byKey.remove(new EventKey(AuctionIndicativeChangedDecoder.TEMPLATE_ID, event.instrumentId()));
        }
        return new EventKey(PhaseChangedDecoder.TEMPLATE_ID, event.instrumentId());
    }

    private EventKey onAlert(int templateId, DirectBuffer buffer, int offset) {
        alert.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
        if (orders != null) {
            orders.count(alert.accountId());
        }
        return keepIf(
                templateId == AlertSetDecoder.TEMPLATE_ID, new EventKey(AlertSetDecoder.TEMPLATE_ID, alert.alertId()));
    }

    private EventKey onStatus(TraderStatusChangedDecoder event) {
        long owner = event.targetSessionId() > 0
                ? OF_SESSION + event.targetSessionId()
                : event.accountId() > 0 ? OF_ACCOUNT + event.accountId() : event.participantId();
        return keepIf(
                event.status() != TraderStatus.ACTIVE, new EventKey(TraderStatusChangedDecoder.TEMPLATE_ID, owner));
    }

    /**
     * Delivers the kept events, oldest first, each preceded by an {@code onBegin} with the original frame header.
     *
     * @param handler receives the events, but no {@code onCommit}
     */
    public void replay(EventHandler handler) {
        byKey.values().forEach(event -> event.tell(handler));
    }

    /** {@return the trading calendars, which later events keep up to date} */
    public KeptCalendars calendars() {
        return calendars;
    }

    /**
     * Hands over the events of the live orders, and stops keeping order events. This saves time and memory if no other
     * reader will start from this state.
     *
     * @return the orders' events, valid until the state applies another event; null if already handed over
     */
    public KeptOrders takeOrders() {
        KeptOrders taken = orders == null ? null : orders.detach();
        orders = null;
        return taken;
    }

    void write(DataOutput out) throws IOException {
        out.writeInt(byKey.size());
        for (Map.Entry<EventKey, KeptEvent> each : byKey.entrySet()) {
            out.writeInt(each.getKey().templateId());
            out.writeLong(each.getKey().id());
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
            EventKey saved = new EventKey(in.getInt(), in.getLong());
            KeptEvent event = new KeptEvent(in);
            // Released versions saved definitions, keys and tokens under the numbers of their events.
            byKey.put(
                    Objects.requireNonNullElse(
                            KeptCredentials.keyOf(saved.templateId(), new UnsafeBuffer(event.event()), 0), saved),
                    event);
        }
        byKey.keySet().removeIf(key -> key.templateId() == UNUSED_TEMPLATE);
        List.copyOf(byKey.values()).forEach(event -> event.tell(credentials));
        calendars.read(in);
        if (in.get() == 0) {
            orders = null;
        } else {
            orders.read(in);
        }
    }
}
