package org.tallystick.gateway.door;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.client.access.TokenTable;
import org.tallystick.gateway.common.TokenStore;

/** The API tokens of a gateway, for programs that embed one. {@link TokenStore} implements and documents each method. */
public final class ApiTokens {
    public static final List<String> ROLES = TokenStore.ROLES;

    private final TokenStore store;

    /** What is stored of a token. */
    public record Grant(
            String id, String participant, List<String> roles, String label, String created, String sha256) {
        public static Grant of(TokenTable.Entry token) {
            return from(TokenStore.Grant.of(token));
        }

        private static Grant from(TokenStore.Grant it) {
            return it == null
                    ? null
                    : new Grant(it.id(), it.participant(), it.roles(), it.label(), it.created(), it.sha256());
        }

        private TokenStore.Grant stored() {
            return new TokenStore.Grant(id, participant, roles, label, created, sha256);
        }

        public TokenTable.Entry entry() {
            return stored().entry();
        }
    }

    /** A token that is not stored yet. */
    public record Made(String token, Grant grant) {}

    public ApiTokens(Path gatewayFolder) {
        store = new TokenStore(gatewayFolder);
    }

    public ApiTokens(Path gatewayFolder, TokenTable log) {
        store = new TokenStore(gatewayFolder, log);
    }

    public static Made make(String participant, List<String> roles, String label) {
        TokenStore.Made made = TokenStore.make(participant, roles, label);
        return new Made(made.token(), Grant.from(made.grant()));
    }

    public static String idOf(String token) {
        return TokenStore.idOf(token);
    }

    public String create(String participant, List<String> roles, String label) {
        return store.create(participant, roles, label);
    }

    public void add(Grant grant, boolean isInLog) {
        store.add(grant.stored(), isInLog);
    }

    public List<Grant> list() {
        return store.list().stream().map(Grant::from).toList();
    }

    public List<TokenTable.Entry> entries() {
        return store.entries();
    }

    public TokenTable.Entry entry(String id) {
        return store.entry(id);
    }

    public boolean revoke(String id) throws IOException {
        return store.revoke(id);
    }

    public boolean isRevoked(String id) {
        return store.isRevoked(id);
    }

    public boolean isMoved(String id) {
        return store.isMoved(id);
    }

    public void follow(TokenTable.Entry logged) throws IOException {
        store.follow(logged);
    }

    public Grant find(String token) {
        return Grant.from(store.find(token));
    }

    public Grant byId(String id) {
        return Grant.from(store.byId(id));
    }
}
