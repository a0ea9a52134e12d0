package org.tallystick.client.access;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.tallystick.base.Sha256;
import org.tallystick.client.EventHandler;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.TokenReportDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.TokenRegisteredDecoder;
import org.tallystick.codecs.events.TokenRevokedDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.RejectReason;

/**
 * The API tokens of an exchange, from the events of topic {@code ACCOUNTS} or from the responses to {@code listTokens}.
 * One thread updates the table; any thread may read.
 *
 * <p>The exchange forgets some tokens, above all the tokens of a closed participant. From then on, an older token that
 * the table lacks is <em>in doubt</em> (possibly revoked) until {@link #submit} has asked the exchange.
 */
@InternalApi
public final class TokenTable implements EventHandler {
    /**
     * An API token that the exchange knows.
     *
     * @param sha256      the token's SHA-256 hash, in hexadecimal
     * @param participant the name of the participant for which the bearer acts
     * @param roles       what the bearer may do until revocation; empty if the token was revoked without being
     *                    registered
     * @param label       a note
     * @param createdNs   when the token was created, in nanoseconds since the epoch
     * @param isRevoked   whether the token has been revoked, which is permanent
     */
    public record Entry(
            String sha256, String participant, Set<KeyRole> roles, String label, long createdNs, boolean isRevoked) {
        /** {@return the id under which the token is listed and revoked: the first twelve digits of the hash} */
        public String id() {
            return idOf(sha256);
        }

        /** {@return a copy of this entry that is marked as revoked} */
        public Entry revoked() {
            return new Entry(sha256, participant, roles, label, createdNs, true);
        }

        /**
         * Sends the token's revocation if this entry is revoked, and otherwise the registration.
         *
         * @param session a session whose key may register and revoke the token
         * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
         */
        public long send(ExchangeSession session) {
            return isRevoked
                    ? session.revokeToken(sha256, participant)
                    : session.registerToken(sha256, participant, roles, label, createdNs);
        }

        /**
         * {@return a copy without roles, whose registration always fails} The reason is {@code TOKEN_REVOKED} if the
         * real registration would fail for that reason.
         */
        public Entry probe() {
            return new Entry(sha256, participant, Set.of(), label, createdNs, false);
        }
    }

    /** The exchange gives these only after it has found that a token is not a forgotten one. */
    private static final Set<RejectReason> CLEARING_ANSWERS = Set.of(
            RejectReason.KEY_REQUIRED,
            RejectReason.NOT_AUTHORIZED,
            RejectReason.MISSING_ROLE,
            RejectReason.TOO_MANY_TOKENS);

    private final Map<String, Entry> byId = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();

    /** Tokens that the log lacks: true if the exchange has not called them revoked, false while it is being asked. */
    private final Map<Entry, Boolean> cleared = new ConcurrentHashMap<>();

    /** Ids from events, the oldest first. */
    private final Set<String> revoked = new LinkedHashSet<>();

    private final AtomicLong doubtedUntilNs = new AtomicLong(-1);
    private volatile boolean isPartial;
    private int nextChange = 1;

    /**
     * {@return the SHA-256 of a token, in hexadecimal}
     *
     * @param token the token as the bearer sends it
     */
    public static String hashOf(String token) {
        return Sha256.of(token.getBytes(StandardCharsets.UTF_8), 0);
    }

    /**
     * {@return the id of a token: the first twelve digits of the hash}
     *
     * @param sha256 the token's hash, in hexadecimal
     */
    public static String idOf(String sha256) {
        return sha256.substring(0, MessageLimits.TOKEN_ID_LENGTH);
    }

    /**
     * Requests the next page of registrations and revocations, for {@link #onPage}.
     *
     * @param session the session that asks
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long requestPage(ExchangeCommands session) {
        return session.listTokens(nextChange);
    }

    /**
     * Adds the tokens in a response to {@link #requestPage}.
     *
     * @param page a response that was applied, and has all its reports
     * @return whether the table has all changes now
     */
    public boolean onPage(RequestOutcome page) {

        List<TokenReportDecoder> reports = page.all(TokenReportDecoder::new);
        for (TokenReportDecoder token : reports) {
            put(new Entry(
                    token.sha256(),
                    token.owner(),
                    KeyRole.of(token.roles().getRaw()),
                    token.label(),
                    token.created(),
                    token.revoked() != 0));
        }
        nextChange = page.first(AdminReportDecoder::new).entityId();
        return reports.size() < MessageLimits.TOKENS_PER_PAGE;
    }

    /**
     * Replaces the contents with a newer list. Tokens that are in both tables stay visible to readers throughout.
     *
     * @param listed all tokens that the session may see
     */
    public void replaceWith(TokenTable listed) {
        isPartial = true;
        cleared.clear();
        byId.putAll(listed.byId);
        byId.keySet().retainAll(listed.byId.keySet());
        nextChange = listed.nextChange;
        changes.incrementAndGet();
    }

    /**
     * {@return whether {@link #replaceWith} has filled the table from a list} A gateway's list lacks the participants
     * that the gateway does not represent.
     */
    public boolean isPartial() {
        return isPartial;
    }

    /** Notes that the exchange may have forgotten tokens that were created until now. Thread-safe. */
    public void doubtOlderTokens() {
        doubtedUntilNs.accumulateAndGet(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()), Math::max);
        changes.incrementAndGet();
    }

    /**
     * {@return whether the exchange may have revoked and forgotten a token}
     *
     * @param token a token that is stored in a file
     */
    public boolean doubts(Entry token) {
        return token.createdNs() <= doubtedUntilNs.get()
                && find(token.id()) == null
                && !cleared.getOrDefault(token, false);
    }

    /**
     * Sends a token to the exchange, and ends the doubt if the response shows that the token was not forgotten.
     * Thread-safe.
     *
     * @param token  a token that is stored in a file
     * @param sender calls {@link Entry#send}, and returns the response
     * @return the exchange's response
     */
    public CompletableFuture<RejectReason> submit(
            Entry token, Function<Entry, CompletableFuture<RejectReason>> sender) {
        // A closure removes the entry, so a response from before it clears nothing.
        cleared.putIfAbsent(token, false);
        return sender.apply(token).whenComplete((answer, failure) -> {
            if (answer != null && CLEARING_ANSWERS.contains(answer) && !token.isRevoked()) {
                cleared.replace(token, true);
            } else if (answer == RejectReason.TOKEN_REVOKED) {
                cleared.remove(token);
            } else {
                cleared.remove(token, false);
            }
        });
    }

    /**
     * Forgets the responses to {@link #submit}, except for the given tokens.
     *
     * @param unlogged the tokens that are stored in a file, but are not in the exchange's log
     */
    public void retainAnswers(Set<Entry> unlogged) {
        cleared.keySet().retainAll(unlogged);
    }

    private void forget(String id) {
        revoked.remove(id);
        byId.remove(id);
    }

    private void onClosed(String participant) {
        doubtOlderTokens();
        cleared.keySet().removeIf(token -> token.participant().equals(participant));
        byId.values().stream()
                .filter(token -> token.participant().equals(participant))
                .forEach(token -> forget(token.id()));
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == TokenRegisteredDecoder.TEMPLATE_ID) {
            TokenRegisteredDecoder token =
                    new TokenRegisteredDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            put(new Entry(
                    token.sha256(),
                    token.owner(),
                    KeyRole.of(token.roles().getRaw()),
                    token.label(),
                    token.created(),
                    false));
        } else if (templateId == TokenRevokedDecoder.TEMPLATE_ID) {
            TokenRevokedDecoder token =
                    new TokenRevokedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            put(new Entry(
                    token.sha256(),
                    token.owner(),
                    KeyRole.of(token.roles().getRaw()),
                    token.label(),
                    token.created(),
                    true));
            revoked.add(idOf(token.sha256()));
            if (revoked.size() > MessageLimits.MAX_TOKENS) {
                doubtOlderTokens();
                forget(revoked.iterator().next());
            }
        } else if (templateId == ParticipantClosedDecoder.TEMPLATE_ID) {
            onClosed(new ParticipantClosedDecoder()
                    .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                    .name());
        }
    }

    /**
     * Adds or updates a token. A revoked token stays revoked, even if the registration arrives later.
     *
     * @param token the token's state at the exchange, or at another shard
     */
    public void put(Entry token) {
        byId.merge(token.id(), token, (old, next) -> old.isRevoked() ? old : next);
        changes.incrementAndGet();
    }

    /**
     * {@return the token with an id, live or revoked; null if there is none} Compare the whole hash before you trust
     * the bearer.
     *
     * @param id the first twelve digits of the token's hash
     */
    public Entry find(String id) {
        return byId.get(id);
    }

    /**
     * {@return whether the table has the token's id as revoked, or as live while the given entry is live too}
     *
     * @param token a live or revoked token
     */
    public boolean covers(Entry token) {
        Entry known = find(token.id());
        return known != null && (known.isRevoked() || !token.isRevoked());
    }

    /** {@return all tokens, the oldest first} */
    public List<Entry> all() {
        return byId.values().stream()
                .sorted(Comparator.comparingLong(Entry::createdNs).thenComparing(Entry::sha256))
                .toList();
    }

    /** {@return a number that grows when the table changes} */
    public long changes() {
        return changes.get();
    }
}
