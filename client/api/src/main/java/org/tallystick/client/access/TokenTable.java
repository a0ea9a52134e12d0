package org.tallystick.client.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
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
import org.tallystick.codecs.events.TokenRegisteredDecoder;
import org.tallystick.codecs.events.TokenRevokedDecoder;
import org.tallystick.codecs.keys.KeyRole;

/**
 * The API tokens of an exchange, from its events of topic {@code ACCOUNTS} or from the answers to {@code listTokens}. One thread
 * feeds it, any may read it.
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
     * @param isRevoked   whether it has ended, for ever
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
    }

    private final Map<String, Entry> byId = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();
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
     * Takes the answer to {@link #requestPage}.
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

    /** Forgets all, as it must where the exchange may have another history. */
    public void clear() {
        byId.clear();
        nextChange = 1;
        changes.incrementAndGet();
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
}
