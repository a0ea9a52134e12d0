package org.tallystick.gateway.door;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Request;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.LogOuts;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.common.KeyLookup;
import org.tallystick.gateway.common.LoginLimits;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Party;

/** Turns a signature, a token or a cookie into a caller. A credential is {@code key:}, {@code token:} or {@code demo:} and a name. */
public final class Identities {
    static final String DEMO = "demo:";
    static final String KEY = "key:";
    private static final String TOKEN = "token:";
    private static final String BEARER = "Bearer ";

    /** What a request says of its sender; to be proved after catching up with the log, where it needs that. */
    record Claim(boolean needsLog, Supplier<CompletableFuture<Caller>> proof) {
        static Claim of(boolean needsLog, Supplier<Caller> proof) {
            return new Claim(needsLog, () -> CompletableFuture.completedFuture(proof.get()));
        }

        /** For a claim that does not need the log. Only a signature may have to wait, and that always needs it. */
        Caller prove() {
            return proof.get().join();
        }
    }

    private record Holder(String participant, List<String> roles) {}

    private final GatewayConfig config;
    private final MarketState market;
    private final KeyLookup keys;
    private final TokenStore tokens;
    private final LogOuts logOuts;
    private final LogIns logIns;
    private final LoginLimits limits;

    public Identities(GatewayConfig config, MarketState market, Credentials logged, Allowances allowances)
            throws IOException {
        this.config = config;
        this.market = market;
        logOuts = logged.logOuts();
        ClientKey own = config.exchange() == null
                ? null
                : config.exchange().connectionConfig("").key();
        // The exchange has let the gateway in with it. If the state does not know it, it is the nodes' bootstrap key.
        keys = new KeyLookup(logged.keys(), own == null ? List.of() : List.of(own.publicKey()), config.principal());
        tokens = new TokenStore(config.folder(), logged.tokens());
        logIns = new LogIns(config.folder(), config.cookieSecret(), config.clock());
        limits = allowances.logins();
    }

    public TokenStore tokens() {
        return tokens;
    }

    LogIns logIns() {
        return logIns;
    }

    Claim claim(Call call) {
        if (SignedRequest.isSigned(call)) {
            SignedRequest signed = SignedRequest.of(call, config.clock().millis());
            return new Claim(true, () -> signer(call, signed));
        }
        String token = token(call);
        if (token != null) {
            TokenStore.Grant grant = tokens.find(token);
            // It may have been registered a moment ago.
            boolean needsLog = grant == null
                    ? hasLoggedTokens() && !tokens.isRevoked(TokenStore.idOf(token))
                    : market.participant(grant.participant()) == null;
            return Claim.of(needsLog, () -> bearer(token));
        }
        LogIns.LogIn logIn = logIn(call);
        boolean needsLog = logIn != null && (logIn.credential().startsWith(KEY) || isNewToken(logIn.credential()));
        return Claim.of(needsLog, () -> logIn == null ? null : caller(logIn));
    }

    /** {@return whether the exchange's rules keep tokens and log-outs in the log} */
    boolean hasLoggedTokens() {
        return config.exchange() != null && new Rules(market.rulesVersion()).has(Rules.Feature.TOKENS);
    }

    /** Another gateway may have made a cookie for a token that this one has not read yet. */
    private boolean isNewToken(String credential) {
        return credential.startsWith(TOKEN)
                && holder(credential) == null
                && hasLoggedTokens()
                && !tokens.isRevoked(credential.substring(TOKEN.length()));
    }

    private Caller bearer(String token) {
        TokenStore.Grant grant = tokens.find(token);
        if (grant == null) {
            throw new ApiException(
                    401,
                    "BAD_API_KEY",
                    "the token is unknown or revoked; tally gateway token new makes one",
                    "api_key");
        }
        return known(TOKEN + grant.id(), new Holder(grant.participant(), grant.roles()));
    }

    /** {@return the token of a request, or null} */
    static String token(Call call) {
        if (call.query().containsKey("api_key")) {
            throw ApiException.badValue(
                    "api_key", "addresses end up in logs: send the token in the body, or as Authorization: Bearer");
        }
        String header = call.header("Authorization");
        boolean isBearer = header != null && header.regionMatches(true, 0, BEARER, 0, BEARER.length());
        return isBearer ? header.substring(BEARER.length()).strip() : call.param("api_key");
    }

    /** {@return the log-in of a request's cookie, or null} */
    LogIns.LogIn logIn(Call call) {
        return Request.getCookies(call.request()).stream()
                .filter(cookie -> cookie.getName().equals(logIns.cookieName()))
                .map(cookie -> logIns.read(cookie.getValue()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** {@return who has logged in; null where his key or token does not hold any more} */
    Caller caller(LogIns.LogIn logIn) {
        Holder holder = holder(logIn.credential());
        Party party = holder == null ? null : market.participant(holder.participant());
        BooleanSupplier lasts = () -> logIns.holds(logIn) && !logOuts.has(party.id(), logIn.number());
        return party == null || !lasts.getAsBoolean() ? null : caller(logIn.credential(), holder, lasts);
    }

    /** {@return the same by the log alone, whatever the folder says of the log-in} */
    Caller callerInLog(LogIns.LogIn logIn) {
        Caller caller = caller(logIn.credential(), holder(logIn.credential()), () -> true);
        return caller == null || logOuts.has(caller.participantId(), logIn.number()) ? null : caller;
    }

    /** {@return a caller whom another shard has admitted, as this one knows him; null where it does not} */
    public Caller recognize(Caller admitted) {
        return caller(admitted.credential(), holder(admitted.credential()), admitted.validity());
    }

    private Caller caller(String credential, Holder holder, BooleanSupplier lasts) {
        Party party = holder == null ? null : market.participant(holder.participant());
        BooleanSupplier isOpen = () -> market.participant(party.id()) != null;
        String name = nameOf(credential);
        BooleanSupplier holds =
                credential.startsWith(TOKEN) ? () -> tokens.holds(name) : () -> holder(credential) != null;
        return party == null
                ? null
                : new Caller(
                        party.name(),
                        party.id(),
                        holder.roles(),
                        credential,
                        () -> isOpen.getAsBoolean() && holds.getAsBoolean() && lasts.getAsBoolean());
    }

    private Caller known(String credential, Holder holder) {
        Caller caller = caller(credential, holder, () -> true);
        if (caller == null) {
            throw new ApiException(
                    403,
                    "UNKNOWN_PARTICIPANT",
                    credential + " is for " + holder.participant()
                            + ", whom the exchange does not know; tally participant add defines one");
        }
        return caller;
    }

    private KeyTable.Entry liveKey(SignedRequest signed) {
        KeyTable.Entry key = keys.live(signed.key());
        if (key == null) {
            throw new ApiException(
                    401,
                    "UNKNOWN_KEY",
                    "the key " + ApiException.quote(signed.key()) + " is not registered, or is revoked",
                    SignedRequest.KEY);
        }
        return key;
    }

    private CompletableFuture<Caller> signer(Call call, SignedRequest signed) {
        KeyTable.Entry key = liveKey(signed);
        String credential = KEY + key.publicKey().fingerprint();
        CompletableFuture<?> check = call.shared(
                key.publicKey().hex(),
                CompletableFuture.class,
                () -> limits.verify(
                        origin(call), credential, () -> key.publicKey().verify(signed.text(), signed.signature())));
        return check.thenApply(isValid -> {
            if (!Boolean.TRUE.equals(isValid)) {
                throw new ApiException(
                        401,
                        "BAD_SIGNATURE",
                        "the signature is not this key's for the text: "
                                + new String(signed.text(), StandardCharsets.UTF_8),
                        SignedRequest.SIGNATURE);
            }
            // The key may have been revoked while the check waited.
            return known(credential, holder(liveKey(signed)));
        });
    }

    static String origin(Call call) {
        return LoginLimits.origin(call.request().getConnectionMetaData().getRemoteSocketAddress());
    }

    private static String nameOf(String credential) {
        return credential.substring(credential.indexOf(':') + 1);
    }

    private Holder holder(String credential) {
        String name = nameOf(credential);
        if (credential.startsWith(TOKEN)) {
            TokenStore.Grant grant = tokens.byId(name);
            return grant == null ? null : new Holder(grant.participant(), grant.roles());
        }
        if (credential.startsWith(DEMO)) {
            return config.demoUsers().containsKey(name)
                    ? new Holder(name, config.demoUsers().get(name))
                    : null;
        }
        return holder(keys.live(name));
    }

    private static Holder holder(KeyTable.Entry key) {
        return key == null
                ? null
                : new Holder(
                        key.participant(),
                        key.roles().stream().sorted().map(KeyRole::toString).toList());
    }
}
