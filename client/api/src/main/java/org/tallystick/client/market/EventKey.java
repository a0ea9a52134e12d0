package org.tallystick.client.market;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.AccountDefinedDecoder;
import org.tallystick.codecs.events.AssetDefinedDecoder;
import org.tallystick.codecs.events.ClearingSetDecoder;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.FreezeChangedDecoder;
import org.tallystick.codecs.events.GenesisAppliedDecoder;
import org.tallystick.codecs.events.InstrumentDefinedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantDefinedDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.events.SiteStateChangedDecoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.SiteState;

/** What a past event is about. It is replaced by the next one with its key. */
record EventKey(int templateId, long id) {
    /** Sets an account's id apart from a participant's. */
    static final long OF_ACCOUNT = 1L << Integer.SIZE;

    /** The key of a definition, a freeze, a restore, a site's state or a session's removal; null for any other event. */
    static EventKey of(int templateId, DirectBuffer buffer, int offset) {
        return switch (templateId) {
            case InstrumentDefinedDecoder.TEMPLATE_ID, ClearingSetDecoder.TEMPLATE_ID ->
                by("instrumentId", templateId, buffer, offset);
            case AssetDefinedDecoder.TEMPLATE_ID -> by("assetId", templateId, buffer, offset);
            case AccountDefinedDecoder.TEMPLATE_ID -> by("accountId", templateId, buffer, offset);
            case ParticipantDefinedDecoder.TEMPLATE_ID -> by("participantId", templateId, buffer, offset);
            case SessionCreatedDecoder.TEMPLATE_ID, SessionRemovedDecoder.TEMPLATE_ID ->
                by("sessionId", templateId, buffer, offset);
            case FreezeChangedDecoder.TEMPLATE_ID -> {
                int accountId = idOf("accountId", templateId, buffer, offset);
                yield accountId > 0
                        ? new EventKey(templateId, OF_ACCOUNT + accountId)
                        : by("participantId", templateId, buffer, offset);
            }
            case GenesisAppliedDecoder.TEMPLATE_ID, ExchangeRestoredDecoder.TEMPLATE_ID -> new EventKey(templateId, 0);
            // A retirement names the other site's takeover, and must not replace this site's own.
            case SiteStateChangedDecoder.TEMPLATE_ID ->
                new EventKey(
                        templateId, idOf("siteState", templateId, buffer, offset) == SiteState.RETIRED.value() ? 1 : 0);
            default -> null;
        };
    }

    static EventKey by(String field, int templateId, DirectBuffer buffer, int offset) {
        return new EventKey(templateId, idOf(field, templateId, buffer, offset));
    }

    static int idOf(String field, int templateId, DirectBuffer buffer, int offset) {
        return (int) WireSchema.events()
                .message(templateId)
                .field(field)
                .number(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
    }
}
