package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Objects;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.client.protection.Protection;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.gateway.http.ApiText;

/** Collar, bands and next phase of one instrument. Every message has all of them. */
final class ProtectionChannel implements Channel {
    private final Asset asset;
    private String calendar = "";
    private Protection state;
    private long changedSeq;

    ProtectionChannel(Asset asset) {
        this.asset = asset;
    }

    /** The name is null for none. */
    void follow(String name) {
        calendar = Objects.requireNonNullElse(name, "");
    }

    void onCommit(long eventSeq, ReplicaBook book) {
        boolean hasNone = book.nextPhase() == null
                && calendar.isEmpty()
                && PriceProtection.Settings.NONE.equals(book.protection());
        Protection now = hasNone
                ? null
                : new Protection(
                        asset.id(),
                        book.protection(),
                        book.referencePrice(),
                        book.staticReferencePrice(),
                        book.lowerBand(),
                        book.upperBand(),
                        book.lowerCollar(),
                        book.upperCollar(),
                        book.nextPhase(),
                        calendar,
                        PriceProtection.ABSENT);
        if (!Objects.equals(now, state)) {
            state = now;
            changedSeq = eventSeq;
        }
    }

    /** Null where the instrument has none of them. */
    Protection state() {
        return state;
    }

    @Override
    public long seq() {
        return changedSeq;
    }

    @Override
    public long update(ObjectNode message, long afterSeq) {
        message.setAll(json(asset, state));
        return changedSeq;
    }

    static ObjectNode json(Asset asset, Protection state) {
        ObjectNode json = Sparse.object();
        if (state == null) {
            return json;
        }
        PriceProtection.Settings settings = state.settings();
        if (!PriceProtection.Settings.NONE.equals(settings)) {
            json.set(
                    "protection",
                    Sparse.object()
                            .put("collar", Limit.decimalText(settings.collar()))
                            .put("dynamicBand", Limit.decimalText(settings.dynamicBand()))
                            .put("staticBand", Limit.decimalText(settings.staticBand()))
                            .put("minTicks", Sparse.number(settings.minTicks()))
                            .put("auctionSeconds", Sparse.number(settings.auctionSeconds()))
                            .put("randomEndSeconds", Sparse.number(settings.randomEndSeconds()))
                            .put("referencePrice", asset.price(state.referencePrice()))
                            .put("staticReferencePrice", asset.price(state.staticReferencePrice()))
                            .put("lowerBand", asset.price(state.lowerBand()))
                            .put("upperBand", asset.price(state.upperBand()))
                            .put("lowerCollar", asset.price(state.lowerCollar()))
                            .put("upperCollar", asset.price(state.upperCollar())));
        }
        NextPhase next = state.nextPhase();
        if (next != null) {
            json.putObject("nextPhase")
                    .put("phase", next.phase().name())
                    .put("time", ApiText.time(next.timeNs()))
                    .put("latestTime", ApiText.time(next.latestTimeNs()))
                    .put("reason", next.reason().name());
        }
        return json.put("calendar", state.calendar().isEmpty() ? null : state.calendar());
    }

    void save(Capture out) {
        out.one(calendar, Format.TEXT).numbers(changedSeq);
    }

    void load(StateInput in, ReplicaBook book) {
        calendar = in.text();
        onCommit(0, book);
        changedSeq = in.number();
    }
}
