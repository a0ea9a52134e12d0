package org.tallystick.client.access;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.KeyReportDecoder;
import org.tallystick.codecs.events.KeyRegisteredDecoder;
import org.tallystick.codecs.events.KeyRevokedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantChangedDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.ParticipantDefinedDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;

/**
 * The keys of an exchange, from its events of topic {@code ACCOUNTS} or from the answers to {@code listKeys}. One thread
 * feeds it, any may read it. A bootstrap key is a setting of the nodes, and shows here only once it is revoked. A table that
 * follows events drops a closed participant's keys, and revoked ones beyond a participant's last 256.
 */
@InternalApi
public final class KeyTable implements EventHandler {
    /**
     * A key that the exchange knows.
     *
     * @param keyId         its number, from 1
     * @param participantId whose it is; 0 for one that was revoked without being registered
     * @param participant   that participant's name, or empty
     * @param client        which of the participant's clients has it
     * @param publicKey     verifies its signatures
     * @param roles         what it may do while it is live
     * @param isRevoked     whether it has ended, for ever
     */
    public record Entry(
            int keyId,
            int participantId,
            String participant,
            String client,
            VerifyingKey publicKey,
            Set<KeyRole> roles,
            boolean isRevoked) {
        /**
         * {@return whether the key is live and has a role}
         *
         * @param role any
         */
        public boolean allows(KeyRole role) {
            return !isRevoked && roles.contains(role);
        }
    }

    private final Map<String, Entry> byName = new ConcurrentHashMap<>();

    /** By participant, the oldest first. */
    private final Map<Integer, Queue<Entry>> revoked = new HashMap<>();

    private final IntHashSet neverOperators = new IntHashSet();
    private final IntConsumer onForgotten;

    /** Makes an empty table. */
    public KeyTable() {
        this(keyId -> {});
    }

    /**
     * The same with a listener.
     *
     * @param onForgotten receives the id of each revoked key that the table drops
     */
    public KeyTable(IntConsumer onForgotten) {
        this.onForgotten = onForgotten;
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == KeyRegisteredDecoder.TEMPLATE_ID) {
            KeyRegisteredDecoder key =
                    new KeyRegisteredDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            put(
                    key.keyId(),
                    key.participantId(),
                    key.owner(),
                    key.client(),
                    key.publicKey(),
                    key.roles().getRaw(),
                    false);
        } else if (templateId == KeyRevokedDecoder.TEMPLATE_ID) {
            KeyRevokedDecoder key =
                    new KeyRevokedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            put(
                    key.keyId(),
                    key.participantId(),
                    key.owner(),
                    key.client(),
                    key.publicKey(),
                    key.roles().getRaw(),
                    true);
            revoked.computeIfAbsent(key.participantId(), id -> new ArrayDeque<>())
                    .add(find(key.publicKey()));
            trim(key.participantId(), MessageLimits.MAX_OWN_KEYS);
        } else {
            onParticipant(templateId, buffer, offset);
        }
    }

    private void onParticipant(int templateId, DirectBuffer buffer, int offset) {
        if (templateId == ParticipantDefinedDecoder.TEMPLATE_ID) {
            var event = new ParticipantDefinedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            if (!event.roles().operator()) {
                neverOperators.add(event.participantId());
            }
        } else if (templateId == ParticipantChangedDecoder.TEMPLATE_ID) {
            var event = new ParticipantChangedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            if (event.roles().operator()) {
                neverOperators.remove(event.participantId());
            }
        } else if (templateId == ParticipantClosedDecoder.TEMPLATE_ID) {
            var event = new ParticipantClosedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            trim(event.participantId(), 0);
            revoked.remove(event.participantId());
            neverOperators.remove(event.participantId());
        }
    }

    /** A server trusts the bootstrap keys and its own unless it finds them here. So the keys that may be either stay. */
    private void trim(int participantId, int kept) {
        Queue<Entry> own = revoked.get(participantId);
        while (own != null && own.size() > kept) {
            Entry oldest = own.remove();
            if (neverOperators.contains(participantId) && !oldest.roles().contains(KeyRole.VIEW)) {
                forget(oldest);
            }
        }
    }

    private void forget(Entry key) {
        if (byName.remove(key.publicKey().hex(), key)) {
            byName.remove(key.publicKey().fingerprint(), key);
            onForgotten.accept(key.keyId());
        }
    }

    /**
     * Takes a key from a list. A revoked key stays revoked, in whichever order events and reports come.
     *
     * @param key one answer to {@code listKeys}
     */
    public void onKeyReport(KeyReportDecoder key) {
        put(
                key.keyId(),
                key.participantId(),
                key.owner(),
                key.client(),
                key.publicKey(),
                key.roles().getRaw(),
                key.revoked() != 0);
    }

    /**
     * Takes a newer list, and drops the keys that it lacks. The others can be found throughout.
     *
     * @param listed all keys that the session may see
     */
    public void replaceWith(KeyTable listed) {
        byName.keySet().retainAll(listed.byName.keySet());
        listed.byName.forEach((name, key) ->
                byName.merge(name, key, (old, next) -> old.isRevoked() && old.keyId() == next.keyId() ? old : next));
    }

    private void put(
            int id, int participantId, String participant, String client, String hex, int roles, boolean isRevoked) {
        VerifyingKey key = new VerifyingKey(hex);
        Entry entry = new Entry(id, Math.max(0, participantId), participant, client, key, KeyRole.of(roles), isRevoked);
        Entry earlier = byName.get(hex);
        // The exchange has forgotten the key, and has then registered it again.
        boolean isAgain = earlier != null && id > earlier.keyId();
        for (String name : List.of(hex, key.fingerprint())) {
            if (isAgain) {
                byName.replace(name, earlier, entry);
            }
            byName.merge(name, entry, (old, next) -> old.isRevoked() || old.keyId() != id ? old : next);
        }
        if (isAgain) {
            onForgotten.accept(earlier.keyId());
        }
    }

    /**
     * {@return a key, live or revoked; null where there is none}
     *
     * @param name its fingerprint, or its 64 hexadecimal digits
     */
    public Entry find(String name) {
        return byName.get(name.toLowerCase(Locale.ROOT));
    }

    /** {@return all keys, in the order of their numbers} */
    public List<Entry> all() {
        return byName.values().stream()
                .distinct()
                .sorted(Comparator.comparingInt(Entry::keyId))
                .toList();
    }
}
