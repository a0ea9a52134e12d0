package org.tallystick.client.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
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
import org.tallystick.client.BlockingClient;
import org.tallystick.client.EventHandler;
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
 * The API tokens of an exchange, from its events of topic {@code ACCOUNTS} or from the responses to {@code listTokens}.
 * One thread feeds it, any may read it.
 *
 * <p>The exchange forgets tokens, above all those of a closed participant. From then on, an older token that the table
 * lacks is <em>in doubt</em> until the exchange has been asked about it.
 */
@InternalApi
public final class TokenTable implements EventHandler {
    /**
     * A token that the exchange knows.
     *
     * @param sha256      of the token, in hexadecimal
     * @param participant for whom its bearer acts
     * @param roles       what it may do while it is live; none if it was revoked without being registered
     * @param label       a note
     * @param createdNs   when it was made
     * @param isRevoked   whether it has been revoked, which is permanent
     */
    public record Entry(
            String sha256, String participant, Set<KeyRole> roles, String label, long createdNs, boolean isRevoked) {
        /** {@return the name under which it is listed and revoked} */
        public String id() {
            return idOf(sha256);
        }

        /** {@return the same token after its revocation} */
        public Entry revoked() {
            return new Entry(sha256, participant, roles, label, createdNs, true);
        }

        /**
         * Registers or revokes it, so that the exchange has it like this.
         *
         * @param session of a key that may do so
         * @return clientSeq or a negative result
         */
        public long send(ExchangeSession session) {
            return isRevoked
                    ? session.revokeToken(sha256, participant)
                    : session.registerToken(sha256, participant, roles, label, createdNs);
        }

        /** {@return a registration that always fails: with {@code TOKEN_REVOKED} if the real one would} */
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
     * @param token as its bearer sends it
     */
    public static String hashOf(String token) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * {@return the id of a token}
     *
     * @param sha256 its hash
     */
    public static String idOf(String sha256) {
        return sha256.substring(0, MessageLimits.TOKEN_ID_LENGTH);
    }

    /**
     * {@return the tokens that a session may see; null under rules that have none}
     *
     * @param client with that session
     * @param <E>    what a wait throws
     * @throws E where a page does not come in time
     */
    public static <E extends Exception> TokenTable read(BlockingClient<E> client) throws E {
        TokenTable table = new TokenTable();
        RequestOutcome page;
        do {
            page = client.request(() -> table.requestPage(client.session()));
            if (page.status() == RequestOutcome.Status.REFUSED) {
                return null;
            }
        } while (!table.onPage(page));
        return table;
    }

    /**
     * Asks for the changes that no page has brought yet.
     *
     * @param session any
     * @return clientSeq or a negative result
     */
    public long requestPage(ExchangeSession session) {
        return session.listTokens(nextChange);
    }

    /**
     * Takes the response to {@link #requestPage}.
     *
     * @param page one that is not whole is left out
     * @return whether the table has all changes now
     */
    public boolean onPage(RequestOutcome page) {
        if (page.status() != RequestOutcome.Status.APPLIED || page.hasLostReports()) {
            return false;
        }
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
     * Takes a newer list, and drops the tokens that it lacks. The others can be found throughout.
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

    /** {@return whether it follows lists, which lack the participants that a gateway does not represent} */
    public boolean isPartial() {
        return isPartial;
    }

    /** Notes that the exchange may have forgotten tokens that were created until now. Any thread may call it. */
    public void doubtOlderTokens() {
        doubtedUntilNs.accumulateAndGet(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()), Math::max);
        changes.incrementAndGet();
    }

    /**
     * {@return whether the exchange may have revoked and forgotten a token}
     *
     * @param token of a file
     */
    public boolean doubts(Entry token) {
        return token.createdNs() <= doubtedUntilNs.get()
                && find(token.id()) == null
                && !cleared.getOrDefault(token, false);
    }

    /**
     * {@return the exchange's response to a token, which may end the doubt about it} Any thread may call it.
     *
     * @param token  of a file
     * @param sender returns the response to {@link Entry#send}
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
     * Forgets the responses about all other tokens.
     *
     * @param unlogged those that have a file, and are not in the log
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
     * Takes a token. A revoked one stays revoked, in whichever order they come.
     *
     * @param token as the exchange, or another shard, has it
     */
    public void put(Entry token) {
        byId.merge(token.id(), token, (old, next) -> old.isRevoked() ? old : next);
        changes.incrementAndGet();
    }

    /**
     * {@return a token, live or revoked; null where there is none} Compare its whole hash before you trust its bearer.
     *
     * @param id the first twelve digits of its hash
     */
    public Entry find(String id) {
        return byId.get(id);
    }

    /**
     * {@return whether the table has the token like this already, or has it revoked}
     *
     * @param token live or revoked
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

    /** Forgets all tokens. Readers find none until they are read again; {@link #replaceWith} has no such gap. */
    public void clear() {
        replaceWith(new TokenTable());
    }
}
