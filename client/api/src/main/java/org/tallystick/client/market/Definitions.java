package org.tallystick.client.market;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.events.AccountClosedEncoder;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.ClearingSetDecoder;
import org.tallystick.codecs.events.ClearingSetEncoder;
import org.tallystick.codecs.events.FreezeChangedDecoder;
import org.tallystick.codecs.events.FreezeChangedEncoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentAmendedEncoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedEncoder;
import org.tallystick.codecs.events.InstrumentDelistedEncoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantClosedEncoder;
import org.tallystick.codecs.events.ParticipantDefinedDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.feed.MessageHeaderEncoder;
import org.tallystick.codecs.schema.Names;

/**
 * The definitions and freezes that a saved feed repeats. An amendment is written into its instrument's definition, and
 * what has ended is left out. So they do not grow with age, and a release that knows no amendments still loads the
 * current parameters.
 */
final class Definitions {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final Map<EventKey, byte[]> byKey = new LinkedHashMap<>();
    private final Names names;
    private int removals;

    Definitions(Names names) {
        this.names = names;
    }

    /** In the order of their events. */
    Collection<byte[]> all() {
        return byKey.values();
    }

    byte[] get(EventKey key) {
        return byKey.get(key);
    }

    void put(EventKey key, byte[] event) {
        if (key.templateId() == FreezeChangedDecoder.TEMPLATE_ID
                && EventKey.idOf("frozen", key.templateId(), new UnsafeBuffer(event), 0) == 0) {
            byKey.remove(key);
        } else {
            byKey.put(key, event);
        }
        if (key.templateId() == SessionRemovedDecoder.TEMPLATE_ID) {
            names.onSessionRemoved((int) key.id());
            removals++;
            if (removals % Names.MOST_REMOVED_SESSIONS == 0) {
                byKey.keySet().removeIf(this::isOfForgottenSession);
            }
        }
    }

    private boolean isOfForgottenSession(EventKey key) {
        return (key.templateId() == SessionCreatedDecoder.TEMPLATE_ID
                        || key.templateId() == SessionRemovedDecoder.TEMPLATE_ID)
                && names.session((int) key.id()).text() == null;
    }

    void amend(InstrumentAmendedDecoder event) {
        byte[] defined = get(new EventKey(InstrumentDefinedDecoder.TEMPLATE_ID, event.instrumentId()));
        new InstrumentDefinedEncoder()
                .wrap(new UnsafeBuffer(defined), BODY)
                .symbol(event.symbol())
                .description(event.description())
                .tickSize(event.tickSize())
                .lotSize(event.lotSize())
                .minQty(event.minQty())
                .maxQty(event.maxQty());
        byte[] cleared = get(new EventKey(ClearingSetDecoder.TEMPLATE_ID, event.instrumentId()));
        if (cleared != null && event.takerFeePpm() != ClearingTerms.ABSENT) {
            new ClearingSetEncoder()
                    .wrap(new UnsafeBuffer(cleared), BODY)
                    .clearing()
                    .makerFeePpm(event.makerFeePpm())
                    .takerFeePpm(event.takerFeePpm());
        }
    }

    void delist(int instrumentId) {
        remove(instrumentId, InstrumentDefinedDecoder.TEMPLATE_ID, ClearingSetDecoder.TEMPLATE_ID);
    }

    void closeAccount(int accountId) {
        remove(accountId, AccountDefinedDecoder.TEMPLATE_ID);
        remove(EventKey.OF_ACCOUNT + accountId, FreezeChangedDecoder.TEMPLATE_ID);
    }

    void closeParticipant(int participantId) {
        remove(participantId, ParticipantDefinedDecoder.TEMPLATE_ID, FreezeChangedDecoder.TEMPLATE_ID);
        names.sessionsOf(participantId)
                .forEach(id -> remove(id, SessionCreatedDecoder.TEMPLATE_ID, SessionRemovedDecoder.TEMPLATE_ID));
    }

    private void remove(long id, int... templateIds) {
        for (int templateId : templateIds) {
            byKey.remove(new EventKey(templateId, id));
        }
    }

    /**
     * The delistings, closures, releases and amendments that lead to the definitions of a later snapshot.
     *
     * @param withOwners false if the snapshot is of another view, so that a missing account or participant may only be hidden
     */
    List<DirectBuffer> changesTo(List<DirectBuffer> snapshot, boolean withOwners) {
        Map<EventKey, DirectBuffer> later = new HashMap<>();
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        snapshot.forEach(event ->
                later.putIfAbsent(EventKey.of(header.wrap(event, 0).templateId(), event, 0), event));
        List<DirectBuffer> changes = new ArrayList<>();
        List<DirectBuffer> amendments = new ArrayList<>();
        byKey.forEach((key, bytes) -> {
            boolean isInstrument = key.templateId() == InstrumentDefinedDecoder.TEMPLATE_ID;
            DirectBuffer next = later.get(key);
            if (next == null && (isInstrument || withOwners)) {
                addEnd(changes, key);
            } else if (isInstrument && next.compareTo(new UnsafeBuffer(bytes)) != 0) {
                addAmendment(amendments, new UnsafeBuffer(bytes), next);
            }
        });
        // An account ends before its participant, and a symbol is free before a rename takes it.
        Collections.reverse(changes);
        changes.addAll(amendments);
        return changes;
    }

    private void addEnd(List<DirectBuffer> changes, EventKey key) {
        int id = (int) key.id();
        switch (key.templateId()) {
            case InstrumentDefinedDecoder.TEMPLATE_ID ->
                add(changes, new InstrumentDelistedEncoder()).instrumentId(id);
            case AccountDefinedDecoder.TEMPLATE_ID ->
                add(changes, new AccountClosedEncoder()).accountId(id);
            case ParticipantDefinedDecoder.TEMPLATE_ID ->
                add(changes, new ParticipantClosedEncoder()).participantId(id);
            case FreezeChangedDecoder.TEMPLATE_ID ->
                changes.add(new FreezeChangedEncoder()
                        .wrap(new UnsafeBuffer(get(key).clone()), BODY)
                        .frozen((short) 0)
                        .buffer());
            default -> {
                // It ends with its instrument or its participant, or never.
            }
        }
    }

    /** Fees and prices come with the rest of the snapshot. */
    private static void addAmendment(List<DirectBuffer> changes, DirectBuffer earlier, DirectBuffer later) {
        InstrumentDefinedDecoder old =
                new InstrumentDefinedDecoder().wrapAndApplyHeader(earlier, 0, new MessageHeaderDecoder());
        InstrumentDefinedDecoder next =
                new InstrumentDefinedDecoder().wrapAndApplyHeader(later, 0, new MessageHeaderDecoder());
        if (old.priceDecimals() != next.priceDecimals()
                || old.qtyDecimals() != next.qtyDecimals()
                || old.kind() != next.kind()) {
            throw new ContradictingNodesException("the snapshot has another instrument with the id of " + old.symbol());
        }
        long absent = InstrumentAmendedEncoder.markPriceNullValue();
        InstrumentAmendedEncoder event = add(changes, new InstrumentAmendedEncoder());
        event.instrumentId(next.instrumentId()).symbol(next.symbol()).description(next.description());
        event.tickSize(next.tickSize()).lotSize(next.lotSize());
        event.minQty(next.minQty()).maxQty(next.maxQty());
        event.makerFeePpm(ClearingTerms.ABSENT).takerFeePpm(ClearingTerms.ABSENT);
        event.markPrice(absent).indexPrice(absent).anchorPrice(absent).heldPrice(absent);
    }

    private static <E extends MessageEncoderFlyweight> E add(List<DirectBuffer> changes, E event) {
        UnsafeBuffer bytes = new UnsafeBuffer(new byte[BODY + event.sbeBlockLength()]);
        changes.add(bytes);
        return PublicItems.begin(event, new MessageHeaderEncoder().wrap(bytes, 0));
    }
}
