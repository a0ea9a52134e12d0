package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.tallystick.admin.InstrumentMove;
import org.tallystick.admin.ShardChannel;
import org.tallystick.admin.ShardException;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketState;

/** A request to move an instrument to another shard. It blocks its thread, and only one runs at a time. */
record ShardMove(ShardDirectory directory, ShardNames known, Call call) {
    private static final String TICKER = "ticker";
    private static final String TO_SHARD = "toShard";
    private static final String PRICE = "price";
    private static final List<String> FIELDS = List.of(TICKER, TO_SHARD, PRICE, "requestID");

    ObjectNode run() {
        checkFields();
        String ticker = call.param(TICKER);
        int target = directory.number(call.param(TO_SHARD));
        if (!known.away().isEmpty()) {
            throw directory.slot(known.away().get(0)).away("");
        }
        for (ShardSlot slot : directory.all) {
            MarketState market = slot.served().market();
            Caller caller = slot.served().copyFor(call, slot.number()).caller();
            Asset asset = slot.instrument(ticker, false) == null ? null : market.asset(ticker);
            caller.requireOperator(market.isOperator(caller.participantId()), RouteRole.MARKET, null);
            if (asset != null) {
                if (asset.isDerivative() && !caller.may(RouteRole.MONEY)) {
                    throw new ApiException(403, "MISSING_ROLE", "moving a derivative needs the role money too");
                }
                channel(slot.number())
                        .list(ListKind.INSTRUMENTS, asset.id(), ListedInstrumentDecoder::new)
                        .forEach(each ->
                                known.byShard().get(slot.number()).instruments().put(Tradable.of(each, "")));
            }
        }
        return move(ticker, target);
    }

    private void checkFields() {
        Stream.concat(
                        call.query().keySet().stream(),
                        call.body().propertyStream().map(Map.Entry::getKey))
                .filter(name -> !FIELDS.contains(name) && !"api_key".equals(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new ApiException(
                            400,
                            "UNKNOWN_FIELD",
                            "there is no field " + ApiException.quote(name) + "; this request takes "
                                    + String.join(", ", FIELDS),
                            name);
                });
        for (String name : List.of(TICKER, TO_SHARD)) {
            if (call.param(name) == null) {
                throw new ApiException(400, "MISSING_FIELD", name + " is missing", name);
            }
        }
    }

    private ObjectNode move(String ticker, int target) {
        ApiException error;
        try {
            InstrumentMove.Moved moved =
                    new InstrumentMove(known.byShard(), this::channel, ticker, target).run(this::price);
            ObjectNode answer = ApiJson.object()
                    .put(ShardDirectory.ASSET, moved.id())
                    .put(TICKER, ticker)
                    .put(ShardDirectory.SHARD, target);
            moved.notes().forEach(answer.putArray("notes")::add);
            return answer;
        } catch (ShardException e) {
            error = Stream.of(RejectReason.values())
                    .filter(e::is)
                    .findFirst()
                    .map(reason -> new ApiException(ApiException.statusOf(reason), e.code(), e.getMessage()))
                    .orElseGet(() -> interrupted(e));
        } catch (CompletionException e) {
            error = interrupted(e.getCause());
        }
        throw error;
    }

    private static ApiException interrupted(Throwable cause) {
        return new ApiException(
                504,
                "TIMEOUT",
                "The move was interrupted. Repeat the request to complete it. Its last step: " + cause.getMessage());
    }

    private ShardChannel channel(int shard) {
        // A shard that is lost midway must not be reported as "nothing was done".
        return CompletableFuture.completedFuture(directory.slot(shard))
                .thenApply(ShardSlot::served)
                .join()
                .orders()
                .link()
                .channelOf(call.caller().participant());
    }

    private long price(Tradable instrument) {
        if (call.param(PRICE) == null) {
            return OperatorCommand.ABSENT;
        }
        long units = ApiText.units(call.param(PRICE), instrument.priceDecimals());
        if (units <= 0 || units % instrument.tickSize() != 0) {
            throw ApiException.badValue(
                    PRICE,
                    "price must be a positive multiple of "
                            + DecimalText.toString(instrument.tickSize(), instrument.priceDecimals()));
        }
        return units;
    }
}
