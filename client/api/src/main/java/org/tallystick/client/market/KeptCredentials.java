package org.tallystick.client.market;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.LogOuts;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.KeyRegisteredDecoder;
import org.tallystick.codecs.events.KeyRevokedDecoder;
import org.tallystick.codecs.events.LoggedOutDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.TokenRegisteredDecoder;
import org.tallystick.codecs.events.TokenRevokedDecoder;
import org.tallystick.codecs.schema.WireSchema;

/** Decides how long the events of keys, API tokens and logouts are kept, so that they grow neither with rotation nor with closures. */
final class KeptCredentials implements EventHandler {
    private final Consumer<EventKey> drop;
    private final LogOuts logOuts;
    private final KeyTable keys;

    /** By participant, the oldest first. */
    private final Map<Integer, Set<Long>> revokedTokens = new HashMap<>();

    KeptCredentials(Consumer<EventKey> drop) {
        this.drop = drop;
        logOuts = new LogOuts(seq -> drop.accept(new EventKey(LoggedOutDecoder.TEMPLATE_ID, seq)));
        keys = new KeyTable(id -> {
            drop.accept(new EventKey(KeyRegisteredDecoder.TEMPLATE_ID, id));
            drop.accept(new EventKey(KeyRevokedDecoder.TEMPLATE_ID, id));
        });
    }

    /** As {@link EventKey#of}, and also for the events of keys and tokens. */
    static EventKey keyOf(int templateId, DirectBuffer buffer, int offset) {
        return switch (templateId) {
            case KeyRegisteredDecoder.TEMPLATE_ID, KeyRevokedDecoder.TEMPLATE_ID ->
                EventKey.by("keyId", templateId, buffer, offset);
            case TokenRegisteredDecoder.TEMPLATE_ID, TokenRevokedDecoder.TEMPLATE_ID -> {
                String hash = WireSchema.events()
                        .message(templateId)
                        .field("sha256")
                        .text(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
                yield new EventKey(templateId, HexFormat.fromHexDigitsToLong(TokenTable.idOf(hash)));
            }
            default -> EventKey.of(templateId, buffer, offset);
        };
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        logOuts.onBegin(frame);
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        logOuts.onEvent(seq, topic, templateId, buffer, offset, length);
        keys.onEvent(seq, topic, templateId, buffer, offset, length);
        if (templateId == TokenRevokedDecoder.TEMPLATE_ID) {
            Set<Long> own = revokedTokens.computeIfAbsent(
                    EventKey.idOf("participantId", templateId, buffer, offset), id -> new LinkedHashSet<>());
            own.add(keyOf(templateId, buffer, offset).id());
            trim(own, MessageLimits.MAX_OWN_TOKENS);
        } else if (templateId == ParticipantClosedDecoder.TEMPLATE_ID) {
            trim(revokedTokens.remove(EventKey.idOf("participantId", templateId, buffer, offset)), 0);
        }
    }

    private void trim(Set<Long> tokenIds, int kept) {
        while (tokenIds != null && tokenIds.size() > kept) {
            long oldest = tokenIds.iterator().next();
            tokenIds.remove(oldest);
            drop.accept(new EventKey(TokenRegisteredDecoder.TEMPLATE_ID, oldest));
            drop.accept(new EventKey(TokenRevokedDecoder.TEMPLATE_ID, oldest));
        }
    }
}
