package org.tallystick.gateway.door;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.eclipse.jetty.server.Request;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.LogOuts;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.gateway.GatewayConfig;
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
    record Claim(boolean needsLog, Supplier<Caller> proof) {
        Caller prove() {
            return proof.get();
        }
    }

    private record Holder(String participant, List<String> roles) {}

    private final GatewayConfig config;
    private final MarketState market;
    private final KeyTable keys;
    private final KeyTable.Entry ownKey;
    private final ApiTokens tokens;
    private final LogOuts logOuts;
    private final LogIns logIns;
    private final Buckets badSignatures;

    public Identities(GatewayConfig config, MarketState market, Credentials logged, Allowances allowances)
            throws IOException {
        this.config = config;
        this.market = market;
        keys = logged.keys();
        logOuts = logged.logOuts();
        ClientKey own = config.exchange() == null
                ? null
                : config.exchange().connectionConfig("").key();
        // The exchange has let the gateway in with it. If the state does not know it, it is the nodes' bootstrap key.
        ownKey = own == null
                ? null
                : new KeyTable.Entry(0, 0, config.principal(), "", own.publicKey(), KeyRole.of(KeyRole.ALL), false);
        tokens = new ApiTokens(config.folder(), logged.tokens());
        logIns = new LogIns(config.folder(), config.cookieSecret(), config.clock());
        badSignatures = allowances.badSignatures();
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
            ApiTokens.Grant grant = tokens.find(token);
            // It may have been registered a moment ago.
            boolean needsLog = grant == null
                    ? hasLoggedTokens() && !tokens.isRevoked(ApiTokens.idOf(token))
                    : market.participant(grant.participant()) == null;
            return new Claim(needsLog, () -> bearer(token));
        }
        LogIns.LogIn logIn = logIn(call);
        boolean needsLog = logIn != null && (logIn.credential().startsWith(KEY) || isNewToken(logIn.credential()));
        return new Claim(needsLog, () -> logIn == null ? null : caller(logIn));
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
        ApiTokens.Grant grant = tokens.find(token);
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
        return party == null
                ? null
                : new Caller(
                        party.name(),
                        party.id(),
                        holder.roles(),
                        credential,
                        () -> holder(credential) != null && lasts.getAsBoolean());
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

    private Caller signer(Call call, SignedRequest signed) {
        KeyTable.Entry key = liveKey(signed.key());
        if (key == null) {
            throw new ApiException(
                    401,
                    "UNKNOWN_KEY",
                    "the key " + ApiException.quote(signed.key()) + " is not registered, or is revoked",
                    SignedRequest.KEY);
        }
        String credential = KEY + key.publicKey().fingerprint();
        String attempt = credential + Request.getRemoteAddr(call.request());

        if (!call.charge(key.publicKey().hex(), () -> verifies(key, signed, attempt))) {
            throw new ApiException(
                    401,
                    "BAD_SIGNATURE",
                    "the signature is not this key's for the text: "
                            + new String(signed.text(), StandardCharsets.UTF_8),
                    SignedRequest.SIGNATURE);
        }
        return known(credential, holder(key));
    }

    /** To verify takes a millisecond, which a flood of wrong signatures does not get. */
    private boolean verifies(KeyTable.Entry key, SignedRequest signed, String attempt) {
        boolean isRight = badSignatures.left(attempt) >= 1 && key.publicKey().verify(signed.text(), signed.signature());
        if (!isRight) {
            badSignatures.take(attempt);
        }
        return isRight;
    }

    private KeyTable.Entry liveKey(String name) {
        KeyTable.Entry key = keys.find(name);
        if (key == null
                && ownKey != null
                && (name.equals(ownKey.publicKey().hex())
                        || name.equals(ownKey.publicKey().fingerprint()))) {
            return ownKey;
        }
        return key == null || key.isRevoked() ? null : key;
    }

    private Holder holder(String credential) {
        String name = credential.substring(credential.indexOf(':') + 1);
        if (credential.startsWith(TOKEN)) {
            ApiTokens.Grant grant = tokens.byId(name);
            return grant == null ? null : new Holder(grant.participant(), grant.roles());
        }
        if (credential.startsWith(DEMO)) {
            return config.demoUsers().containsKey(name)
                    ? new Holder(name, config.demoUsers().get(name))
                    : null;
        }
        return holder(liveKey(name));
    }

    private static Holder holder(KeyTable.Entry key) {
        return key == null
                ? null
                : new Holder(
                        key.participant(),
                        key.roles().stream().sorted().map(KeyRole::toString).toList());
    }
}
