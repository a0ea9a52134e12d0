package org.tallystick.client.trading;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListedMmpDecoder;
import org.tallystick.codecs.entry.ListedMmpMemberDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;

/**
 * Manages the market maker protections (MMP) of one account of a {@link Trader}. A protection cancels the account's
 * quotes, and orders marked {@code mmp()}, when those trade too much within a time window. New ones are then rejected
 * during a freeze. Needs version 5 of the exchange's rules.
 *
 * <pre>{@code
 * trader.mmp().set(MmpLimits.within(Duration.ofSeconds(1)).quantityLimit("500")).join();
 * trader.mmp().reset();    // after TraderListener.onMmpTriggered
 * }</pre>
 *
 * <p>Call the methods on the trader's thread. Changes are sent in order with the trader's orders, so a quote may follow
 * a reset without waiting. A future completes when the exchange has applied the change, or fails with a
 * {@link TradingException}. An unknown symbol throws an {@link IllegalArgumentException}, and nothing is sent.
 *
 * <p>Each shard or venue counts fills separately, and a call without a symbol goes to every shard or venue. If one
 * fails, the others still apply the change.
 */
public final class Mmp {
    private static final String SET = "MmpRequest";
    private static final String RESET = "MmpResetRequest";
    private static final String GROUP = "MmpGroupRequest";
    private static final Consumer<OperatorCommand> NO_FIELDS = request -> {};

    private final Trader trader;
    private final List<VenueSession> venues;

    /** 0 for each venue's default account. */
    private final int accountId;

    private record Target(VenueSession venue, long instrumentId) {}

    Mmp(Trader trader, List<VenueSession> venues, int accountId) {
        if (venues.isEmpty()) {
            throw new IllegalStateException("the router has no venue: add one first");
        }
        this.trader = trader;
        this.venues = venues;
        this.accountId = accountId;
    }

    /** Sets or changes the protection that covers all instruments together. */
    public CompletableFuture<Void> set(MmpLimits limits) {
        return sendToAll(SET, limits::writeTo);
    }

    /** Sets or changes the protection of one instrument. */
    public CompletableFuture<Void> set(String symbol, MmpLimits limits) {
        return send(target(symbol), SET, limits::writeTo);
    }

    /** Sets or changes the protection of a group, named by 1 to 24 characters. {@link #group} adds instruments. */
    public CompletableFuture<Void> setGroup(String group, MmpLimits limits) {
        return sendToAll(SET, naming(group).andThen(limits::writeTo));
    }

    /** Moves instruments into a group that {@link #setGroup} has created. Each move succeeds or fails separately. */
    public CompletableFuture<Void> group(String group, String... symbols) {
        return move(naming(group), symbols);
    }

    /** Takes each instrument out of the protection group to which the instrument belongs. */
    public CompletableFuture<Void> ungroup(String... symbols) {
        return move(NO_FIELDS, symbols);
    }

    /** Removes the protection that covers all instruments together. Protections of instruments and groups stay. */
    public CompletableFuture<Void> remove() {
        return sendToAll(SET, NO_FIELDS);
    }

    /** Removes the protection of one instrument. */
    public CompletableFuture<Void> remove(String symbol) {
        return send(target(symbol), SET, NO_FIELDS);
    }

    /** Removes the protection of a group, and dissolves the group. */
    public CompletableFuture<Void> removeGroup(String group) {
        return sendToAll(SET, naming(group));
    }

    /** Resets all protections of the account: ends each freeze, and clears the quantities counted so far. */
    public CompletableFuture<Void> reset() {
        return sendToAll(RESET, NO_FIELDS);
    }

    /** Resets every protection that covers an instrument: ends each freeze, and clears the counted quantities. */
    public CompletableFuture<Void> reset(String symbol) {
        return send(target(symbol), RESET, NO_FIELDS);
    }

    /** Resets the protection of a group: ends the freeze, and clears the quantities counted so far. */
    public CompletableFuture<Void> resetGroup(String group) {
        return sendToAll(RESET, naming(group));
    }

    /** Fetches the account's protections, ordered by venue and age. The list reflects all earlier requests. */
    public CompletableFuture<List<MmpStatus>> list() {
        CompletableFuture<Stream<MmpStatus>> all = completed(Stream.empty());
        for (VenueSession venue : venues) {
            all = all.thenCombine(list(venue), Stream::concat);
        }
        return all.thenApply(Stream::toList);
    }

    private CompletableFuture<Stream<MmpStatus>> list(VenueSession venue) {
        long refusal = venue.writer.refusal();
        if (refusal < 0 && refusal != ExchangeSession.BACK_PRESSURED) {
            return PolledFuture.ofResult(trader, refusal);
        }
        if (!venue.rules.has(Rules.Feature.MAKER_PROTECTION)) {
            return PolledFuture.failed(
                    trader,
                    new TradingException(
                            "market maker protection needs version 5 of the rules: run 'tally cluster upgrade', then call refresh().join()",
                            RejectReason.UNSUPPORTED_RULES));
        }
        List<ListedMmpDecoder> protections = new ArrayList<>();
        List<ListedMmpMemberDecoder> members = new ArrayList<>();
        return venue.money
                .list(ListKind.MMP, venue.funds(accountId).accountId(), page -> {
                    protections.addAll(page.all(ListedMmpDecoder::new));
                    members.addAll(page.all(ListedMmpMemberDecoder::new));
                })
                .thenApply(done -> protections.stream().map(each -> status(venue.catalogue, each, members)));
    }

    private static MmpStatus status(Catalogue names, ListedMmpDecoder listed, List<ListedMmpMemberDecoder> members) {
        String group = listed.mmpGroup();
        return new MmpStatus(
                names.venue,
                symbol(names, listed.instrumentId()),
                group.isEmpty() ? null : group,
                members.stream()
                        .filter(member -> member.mmpGroup().equals(group))
                        .map(member -> names.symbol(member.instrumentId()))
                        .toList(),
                MmpLimits.of(listed),
                MmpLimits.decimal(listed.boughtQty()),
                MmpLimits.decimal(listed.soldQty()),
                listed.frozen() == 1,
                time(listed.frozenUntil()));
    }

    static MmpTrigger trigger(Catalogue names, MmpReportDecoder report) {
        return new MmpTrigger(
                names.venue,
                report.accountId(),
                symbol(names, report.instrumentId()),
                report.mmpGroup().isEmpty() ? null : report.mmpGroup(),
                report.mmpLimit(),
                MmpLimits.decimal(report.boughtQty()),
                MmpLimits.decimal(report.soldQty()),
                time(report.frozenUntil()));
    }

    private static String symbol(Catalogue names, int instrumentId) {
        return instrumentId > 0 ? names.symbol(instrumentId) : null;
    }

    private static Instant time(long timeNs) {
        return timeNs == Dialog.ABSENT ? null : Instant.EPOCH.plusNanos(timeNs);
    }

    private static Consumer<OperatorCommand> naming(String group) {
        return request -> {
            // On the wire, an empty name means the whole account.
            if (group.isEmpty()) {
                throw new IllegalArgumentException("a group needs a name");
            }
            request.set("mmpGroup", group);
        };
    }

    private Target target(String symbol) {
        VenueSession venue = trader.venueOf(symbol);
        if (!venues.contains(venue)) {
            throw new IllegalArgumentException(symbol + " is not at the venue of this account");
        }
        return new Target(venue, venue.instrumentId(symbol));
    }

    private CompletableFuture<Void> move(Consumer<OperatorCommand> fields, String... symbols) {
        CompletableFuture<Void> all = completed(null);
        for (Target target : Stream.of(symbols).map(this::target).toList()) {
            all = all.runAfterBoth(send(target, GROUP, fields), () -> {});
        }
        return all;
    }

    /** One venue that has the protection is enough, so a call that has failed in part can be repeated. */
    private CompletableFuture<Void> sendToAll(String message, Consumer<OperatorCommand> fields) {
        CompletableFuture<Void> all = completed(null);
        List<VenueSession> lacking = new ArrayList<>();
        for (VenueSession venue : venues) {
            CompletableFuture<Void> one = send(new Target(venue, OperatorCommand.ABSENT), message, fields)
                    .exceptionally(cause -> {
                        if (cause instanceof TradingException e
                                && e.reason() == RejectReason.UNKNOWN_MMP
                                && lacking.size() + 1 < venues.size()) {
                            lacking.add(venue);
                            return null;
                        }
                        throw new CompletionException(cause);
                    });
            all = all.runAfterBoth(one, () -> {});
        }
        return all;
    }

    private CompletableFuture<Void> send(Target target, String message, Consumer<OperatorCommand> fields) {
        VenueSession venue = target.venue;
        long result = venue.writer.refusal();
        if (result == 0) {
            try {
                OperatorCommand request = OperatorCommand.of(message)
                        .set("accountId", venue.funds(accountId).accountId())
                        .set("instrumentId", target.instrumentId);
                fields.accept(request);
                result = venue.writer.command(request);
            } catch (IllegalArgumentException e) {
                return PolledFuture.failed(
                        trader, new TradingException("not sent: " + e.getMessage(), RejectReason.BAD_VALUE));
            } catch (TradingException e) {
                return PolledFuture.failed(trader, e);
            }
        }
        return trader.answerTo(result, trader.mmpFutures);
    }

    private <T> CompletableFuture<T> completed(T value) {
        CompletableFuture<T> future = trader.newFuture();
        future.complete(value);
        return future;
    }
}
