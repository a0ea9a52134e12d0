package org.tallystick.gateway.door;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpHeader;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerReplica;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.gateway.GatewayConfig;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.CommandApi;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Party;

/** Log-in, log-out, and what a page must know first: who it is, and which other gateways there are. */
public record SessionRoutes(
        GatewayConfig config, MarketState market, Identities identities, Sites sites, RequestAuthenticator.Log log) {
    private static final int LOG_OUT_SECONDS = 2;

    public void addTo(Routes routes) {
        routes.get(
                        "/session",
                        RouteRole.PUBLIC,
                        Scope.ANY,
                        call -> describe(call, call.caller(), identities.logIn(call)))
                .local();
        routes.post("/session", RouteRole.PUBLIC, Scope.ANY, this::logIn)
                .local()
                .once();
        routes.add("DELETE", "/session", RouteRole.PUBLIC, Scope.ANY, this::logOut)
                .local();
    }

    private Object logIn(Call call) {
        String demoUser = call.param("demoUser");
        if (demoUser != null && !config.demoUsers().containsKey(demoUser)) {
            throw new ApiException(
                    401, "UNAUTHENTICATED", "there is no demo user " + ApiException.quote(demoUser), "demoUser");
        }
        // A cookie does not buy the next one, or it would never expire.
        if (demoUser == null && !SignedRequest.isSigned(call) && Identities.token(call) == null) {
            throw new ApiException(
                    401, "UNAUTHENTICATED", "to log in, send a token as api_key, or sign the request", "api_key");
        }
        String cookie =
                identities.logIns().begin(demoUser == null ? call.caller().credential() : Identities.DEMO + demoUser);
        setCookie(call, cookie, LogIns.LIFE);
        LogIns.LogIn logIn = identities.logIns().read(cookie);
        return describe(call, identities.caller(logIn), logIn);
    }

    private Object logOut(Call call) {
        // Each shard logs it, also after the first has ended it in the folder.
        LogIns.LogIn logIn = call.shared("log-out", LogIns.LogIn.class, () -> identities.logIn(call));
        Caller caller = logIn == null ? null : identities.callerInLog(logIn);
        if (logIn != null) {
            identities.logIns().end(logIn);
        }
        setCookie(call, "", Duration.ZERO);
        ObjectNode answer = describe(call, null, null);
        if (caller == null || !identities.hasLoggedTokens()) {
            return answer;
        }
        // Without a leader the answer does not wait: the browser drops its cookie, and the command is still sent.
        return log.logOut(caller.participant(), logIn.number(), TimeUnit.MILLISECONDS.toNanos(logIn.expiresMs()))
                .handleAsync(
                        (done, failure) -> answer,
                        CompletableFuture.delayedExecutor(
                                Credentials.LAG.toMillis(), TimeUnit.MILLISECONDS, call.executor()))
                .completeOnTimeout(answer, LOG_OUT_SECONDS, TimeUnit.SECONDS);
    }

    private void setCookie(Call call, String value, Duration life) {
        call.response()
                .getHeaders()
                .add(
                        HttpHeader.SET_COOKIE,
                        identities.logIns().cookieName() + "=" + value + "; Path=" + Routes.PREFIX + "; Max-Age="
                                + life.toSeconds() + "; HttpOnly; SameSite=Strict"
                                + (sites.isSecure() ? "; Secure" : "")
                                + (config.cookieDomain() == null ? "" : "; Domain=" + config.cookieDomain()));
    }

    /** The exchange's own schedule replaces the one that the gateway was given. */
    private Collection<ObjectNode> fundingSchedules() {
        Map<String, ObjectNode> schedules = new LinkedHashMap<>();
        config.fundingIntervals()
                .forEach((ticker, interval) -> schedules.put(ticker, schedule(ticker, interval.toMillis())));
        for (ClearedInstrument each : market.readLedger(LedgerReplica::instruments)) {
            if (each.nextFunding() != null) {
                schedules.put(
                        each.symbol(),
                        schedule(each.symbol(), each.settlementTerms().fundingIntervalMs())
                                .put("byExchange", true));
            }
        }
        return schedules.values();
    }

    private static ObjectNode schedule(String ticker, long intervalMs) {
        return ApiJson.object().put("ticker", ticker).put("intervalMs", intervalMs);
    }

    private ObjectNode describe(Call call, Caller caller, LogIns.LogIn logIn) {
        ObjectNode answer = ApiJson.object().putNull("user");
        Party party = caller == null ? null : market.participant(caller.participantId());
        if (party != null) {
            ObjectNode user = answer.putObject("user")
                    .put("participant", party.name())
                    .put("participantID", party.id())
                    .put("operator", market.isOperator(party.id()))
                    .putPOJO("roles", caller.roles());
            ArrayNode accounts = user.putArray("accounts");
            party.accounts()
                    .forEach(account ->
                            accounts.addObject().put("accountID", account.id()).put("name", account.name()));
            user.set("commands", CommandApi.formsFor(caller, market.rulesVersion()));
            if (logIn != null) {
                user.put("expires", ApiText.time(TimeUnit.MILLISECONDS.toNanos(logIn.expiresMs())));
            }
        }
        ArrayNode demoUsers = answer.putArray("demoUsers");
        config.demoUsers()
                .forEach((name, roles) ->
                        demoUsers.addObject().put("participant", name).putPOJO("roles", roles));
        answer.putArray("fundingSchedules").addAll(fundingSchedules());
        return answer.putPOJO("peers", sites.peers(call.request()))
                .putPOJO(
                        "callPhases",
                        Stream.of(TradingPhase.values())
                                .filter(CallPhases::include)
                                .toList())
                .put("mode", config.exchange() == null ? "recorded" : "live")
                .put("rulesVersion", market.rulesVersion())
                .put("timeMs", config.clock().millis());
    }
}
