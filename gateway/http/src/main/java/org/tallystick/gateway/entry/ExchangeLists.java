package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.client.RequestOutcome;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.Call;

/** Responds to a request with lists that only the exchange has. The caller's session reads them, a page at a time. */
final class ExchangeLists {
    private static final int MAX_LISTED = 10_000;

    private final OrderRequests requests;
    private final Call call;
    private final boolean isSupported;
    private final ObjectNode lists = ApiJson.object();
    private CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
    private boolean isComplete = true;

    /** Under rules that lack the feature, the lists are empty. */
    ExchangeLists(OrderRequests requests, Call call, Rules.Feature feature) {
        this.requests = requests;
        this.call = call;
        isSupported = requests.rules().has(feature);
    }

    /** Reads a list into a field. Its entries become JSON once the market knows all names in them. */
    <T> ExchangeLists add(
            String field, ListKind kind, Function<RequestOutcome, Stream<T>> reader, Function<T, ObjectNode> json) {
        List<T> entries = new ArrayList<>();
        done = (isSupported ? done.thenCompose(before -> read(kind, reader, entries)) : done)
                .thenRunAsync(() -> entries.stream().map(json).forEach(lists.putArray(field)::add), call.executor());
        return this;
    }

    CompletableFuture<ObjectNode> answer() {
        return done.thenApply(all -> lists.put("complete", isComplete));
    }

    private <T> CompletableFuture<Void> read(
            ListKind kind, Function<RequestOutcome, Stream<T>> reader, List<T> entries) {
        List<ListEndDecoder> ends = new ArrayList<>();
        return requests.link()
                .lists(call.caller().participant(), call.executor())
                .pages(
                        session -> session.listing().begin(kind),
                        page -> {
                            reader.apply(page).forEach(entries::add);
                            ends.add(0, page.first(ListEndDecoder::new));
                        },
                        () -> entries.size() >= MAX_LISTED)
                .thenCompose(all -> {
                    isComplete &= ends.get(0).lastPage() == 1;
                    return requests.link().reached(ends.get(0).eventSeq());
                });
    }
}
