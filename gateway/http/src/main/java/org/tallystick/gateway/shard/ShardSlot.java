package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.base.AtomicFile;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.HistoryLoss;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Party;
import org.tallystick.gateway.market.Sparse;
import org.tallystick.gateway.socket.ShardFeeds;

/** A shard's place in a gateway: what serves it now, or why nothing does, and its instruments as they were last seen. */
public final class ShardSlot {
    /** The default reason for being unavailable. */
    public static final String SILENT = "it does not answer";

    /** A shard that runs has an event each second. */
    private static final long LEAST_SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

    private static final String ASSET_ID = "assetID";
    private static final String TICKER = "ticker";

    /** The definitions of instruments, as the API gives them. */
    private record Instruments(Map<String, JsonNode> byTicker, Map<String, JsonNode> byId) {
        static Instruments of(Stream<? extends JsonNode> definitions) {
            Instruments all = new Instruments(new LinkedHashMap<>(), new HashMap<>());
            definitions.forEach(each -> {
                all.byTicker.put(each.required(TICKER).asText(), each);
                all.byId.put(each.required(ASSET_ID).asText(), each);
            });
            return all;
        }
    }

    private final int number;
    private final Path file;
    private final long silenceNs;
    private volatile ServedShard served;
    private volatile String reason = "the gateway has not reached it yet";
    private volatile HistoryLoss loss;

    /** Null for a shard that no gateway of this folder has seen. */
    private volatile Instruments instruments;

    private boolean areCurrent;
    private volatile long termsSeq;
    private Instruments saved;

    /** The folder is the shard's own. A shard is unavailable when it has been silent for as long as a request waits. */
    public ShardSlot(int number, Path folder, Duration timeout, HistoryLoss loss) {
        this.number = number;
        this.loss = loss;
        file = folder.resolve("instruments.json");
        silenceNs = Math.max(LEAST_SILENCE_NS, timeout.toNanos());
        instruments = load(file);
        saved = instruments;
    }

    private static Instruments load(Path file) {
        try {
            JsonNode definitions = ApiJson.MAPPER.readTree(file.toFile());
            return definitions.isArray() ? Instruments.of(definitions.valueStream()) : null;
        } catch (IOException | IllegalArgumentException e) {
            // The shard reports them again.
            return null;
        }
    }

    public int number() {
        return number;
    }

    /** Gives it the requests from now on. */
    public synchronized void serve(ServedShard next) {
        list(next);
        areCurrent = true;
        loss = next.loss();
        served = next;
    }

    /** Takes it out of service. Anybody may read the reason. */
    public synchronized void leave(String why) {
        reason = why;
        served = null;
        areCurrent = false;
    }

    /** Learns the instruments that were defined, changed or delisted since the last time. */
    public synchronized void refresh() {
        if (areCurrent && served.market().termsSeq() != termsSeq) {
            list(served);
        }
    }

    private void list(ServedShard shard) {
        long seq = shard.market().termsSeq();
        instruments = Instruments.of(shard.market().definitions().stream());
        termsSeq = seq;
    }

    /** Writes the instruments for the gateway's next start, if they have changed. For one thread. */
    public void save() throws IOException {
        Instruments present = instruments;
        if (Objects.equals(present, saved)) {
            return;
        }
        saved = present;
        AtomicFile.ownerOnly(file).write(ApiJson.bytes(present.byTicker.values()));
    }

    public boolean isServing() {
        return isServing(served);
    }

    private boolean isServing(ServedShard shard) {
        return shard != null
                && shard.orders().link().isInService()
                && shard.market().silenceNs() < silenceNs;
    }

    /** {@return what serves it; an {@link ApiException} if it is unavailable} */
    ServedShard served() {
        ServedShard shard = served;
        if (!isServing(shard)) {
            throw away("");
        }
        return shard;
    }

    /** The rejection of a request that needs this shard. The subject may be empty. */
    ApiException away(String subject) {
        ApiException error = new ApiException(
                503, "SHARD_AWAY", "shard " + number + subject + " is unavailable: " + reason() + "; nothing was done");
        error.body().put(ShardDirectory.SHARD, number);
        return error;
    }

    /** {@return why it is away} */
    public String reason() {
        return served == null ? reason : Objects.requireNonNullElse(siteObstacle(), SILENT);
    }

    /** A retired site serves queries, but is not ready. */
    boolean isReady() {
        return isServing() && siteObstacle() == null;
    }

    private String siteObstacle() {
        ServedShard shard = served;
        return shard == null ? null : shard.orders().link().siteObstacle();
    }

    Map<Long, Long> takeover() {
        ServedShard shard = served;
        return shard == null ? Map.of() : shard.entrance().takeover();
    }

    HistoryLoss loss() {
        return loss;
    }

    ShardFeeds.Feed feed() {
        ServedShard shard = served;
        return shard == null
                ? new ShardFeeds.Feed(number, false, null, loss, null)
                : new ShardFeeds.Feed(
                        number, isServing(shard), shard.market(), shard.loss(), shard.identities()::recognize);
    }

    /** {@return the symbols and ids of its instruments and assets, as they were last seen} */
    NameDirectory names() {
        NameDirectory names = new NameDirectory();
        for (JsonNode each : definitions()) {
            int id = each.get(ASSET_ID).asInt();
            names.instruments().put(Tradable.named(id, each.get(TICKER).asText()));
        }
        ServedShard shard = served;
        if (shard != null) {
            MarketState market = shard.market();
            market.readLedger(LedgerView::assets).forEach(names.assets()::put);
            market.readLedger(LedgerView::instruments).forEach(it -> {
                names.putQuoteAsset(it.id(), it.quote().id());
                if (it.isExpired()) {
                    names.putExpired(it.id());
                }
            });
            names.genesis(market.rulesVersion(), Integer.parseInt(market.capacityLimit("maxInstruments")), 0);
        }
        return names;
    }

    /** {@return its participants and accounts; none if the gateway has no market of it} */
    NameDirectory owners() {
        NameDirectory names = new NameDirectory();
        ServedShard shard = served;
        for (Party party : shard == null ? List.<Party>of() : shard.market().participants()) {
            names.participants().put(party.listed());
            party.accounts()
                    .forEach(account -> names.put(new NameDirectory.Account(account.id(), party.id(), account.name())));
        }
        return names;
    }

    /** {@return false if the gateway has no market of it} */
    boolean test(Predicate<MarketState> question) {
        ServedShard shard = served;
        return shard != null && question.test(shard.market());
    }

    boolean wasSeen() {
        return instruments != null;
    }

    /** {@return the definitions of its instruments, which must not be changed} */
    Collection<JsonNode> definitions() {
        return wasSeen() ? instruments.byTicker.values() : List.of();
    }

    /** {@return the definition of an instrument, or null} */
    JsonNode instrument(String name, boolean isId) {
        if (test(market -> market.termsSeq() != termsSeq)) {
            refresh();
        }
        if (!wasSeen()) {
            return null;
        }
        return isId ? instruments.byId.get(Integer.toString(Asset.idIn(name))) : instruments.byTicker.get(name);
    }

    ObjectNode json() {
        ServedShard shard = served;
        boolean isServing = isServing(shard);
        ObjectNode json = Sparse.object()
                .put(ShardDirectory.SHARD, number)
                .put("state", isServing ? "SERVING" : "AWAY")
                .put("reason", isServing ? null : reason());
        if (shard != null) {
            json.put("seq", shard.market().seq());
        }
        if (wasSeen()) {
            instruments.byTicker.keySet().forEach(json.putArray("symbols")::add);
        }
        return json;
    }
}
