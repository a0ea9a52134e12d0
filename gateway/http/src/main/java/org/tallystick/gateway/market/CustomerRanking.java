package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;

/** The operator's list of all accounts with their balances and positions, those nearest to liquidation first. */
public final class CustomerRanking {
    private static final String ROWS = "customers";
    private static final String RATIO = "marginRatio";
    private static final String ACCOUNT_ID = "accountID";
    private static final String AFTER = "after";
    private static final int DEFAULT_ROWS = 50;
    private static final int MAX_ROWS = 1_000;
    private static final Pattern CURSOR = Pattern.compile("(\\d{1,80}(?:\\.\\d\\d)?):(\\d{1,9})");
    private static final Comparator<Rank> ORDER =
            Comparator.comparing(Rank::ratio).reversed().thenComparingInt(Rank::accountId);

    private final MarketState market;

    /** A place in the list, which means the same on every shard. */
    private record Rank(BigDecimal ratio, int accountId) {
        static Rank of(JsonNode row) {
            return new Rank(
                    new BigDecimal(row.path(RATIO).asText("0")),
                    row.get(ACCOUNT_ID).asInt());
        }

        static Rank parse(String text) {
            Matcher parts = CURSOR.matcher(text);
            if (!parts.matches()) {
                throw ApiException.badValue(
                        AFTER, "after must be the next of an answer, not " + ApiException.quote(text));
            }
            return new Rank(new BigDecimal(parts.group(1)), Integer.parseInt(parts.group(2)));
        }
    }

    private record Customer(Party owner, Party.Holding account) {}

    CustomerRanking(MarketState market) {
        this.market = market;
    }

    void addTo(Routes routes) {
        routes.get("/admin/customers", RouteRole.MONEY, Scope.RANKING, this::page)
                .jsonOnly()
                .reads();
    }

    /** The market waits for one account at a time, however many there are. */
    private ObjectNode page(Call call) {
        call.caller().requireOperator(market.isOperator(call.caller().participantId()), RouteRole.MONEY, null);
        int limit = limit(call);
        Rank after = call.param(AFTER) == null ? null : Rank.parse(call.param(AFTER));
        String search = Objects.requireNonNullElse(call.param("search"), "").toLowerCase(Locale.ROOT);
        NavigableMap<Rank, Customer> first = new TreeMap<>(ORDER);
        for (Party owner : market.participants()) {
            if (!owner.name().toLowerCase(Locale.ROOT).contains(search)) {
                continue;
            }
            for (Party.Holding account : owner.accounts()) {
                Rank rank = market.read(() -> rank(account.id()));
                if (after == null || ORDER.compare(rank, after) > 0) {
                    first.put(rank, new Customer(owner, account));
                }
                if (first.size() > limit + 1) {
                    first.pollLastEntry();
                }
            }
        }
        ObjectNode answer = Sparse.object();
        ArrayNode rows = answer.putArray(ROWS);
        first.forEach((rank, customer) -> rows.add(market.read(() -> json(rank, customer))));
        return cut(call, answer, false);
    }

    private static int limit(Call call) {
        return (int) call.number("limit", 1, MAX_ROWS, DEFAULT_ROWS);
    }

    /**
     * Sorts the rows of a response, and ends it at the request's limit. Rows of several shards with one rank stay
     * together.
     */
    public static ObjectNode cut(Call call, ObjectNode answer, boolean hasMore) {
        List<JsonNode> rows = answer.get(ROWS)
                .valueStream()
                .sorted(Comparator.comparing(Rank::of, ORDER))
                .toList();
        if (rows.isEmpty()) {
            return answer;
        }
        Rank last = Rank.of(rows.get(Math.min(limit(call), rows.size()) - 1));
        List<JsonNode> shown = rows.stream()
                .takeWhile(row -> ORDER.compare(Rank.of(row), last) <= 0)
                .toList();
        answer.putArray(ROWS).addAll(shown);
        return hasMore || shown.size() < rows.size()
                ? answer.put("next", last.ratio.toPlainString() + ":" + last.accountId)
                : answer;
    }

    private Optional<Holdings> holdings(int accountId) {
        return Optional.ofNullable(market.model().money.ownerOf(accountId))
                .map(owner -> owner.holdings.find(accountId));
    }

    private Rank rank(int accountId) {
        return new Rank(holdings(accountId).map(Holdings::marginRatio).orElse(BigDecimal.ZERO), accountId);
    }

    private ObjectNode json(Rank rank, Customer customer) {
        ObjectNode json = Sparse.object()
                .put("participant", customer.owner.name())
                .put("participantID", customer.owner.id())
                .put("account", customer.account.name())
                .put(ACCOUNT_ID, rank.accountId)
                .put(RATIO, rank.ratio.signum() == 0 ? null : rank.ratio.toPlainString());
        ArrayNode balances = json.putArray("balances");
        ArrayNode positions = json.putArray("positions");
        holdings(rank.accountId).ifPresent(held -> {
            held.putBalances(balances);
            held.putPositions(positions, -1);
        });
        return json;
    }
}
