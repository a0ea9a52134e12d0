package org.tallystick.admin;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.admin.internal.ListingChoice;
import org.tallystick.admin.internal.ProtectionCommands;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.entry.ListedPositionDecoder;
import org.tallystick.codecs.entry.ListedProtectionDecoder;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.Reasons;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Moves an instrument to another shard. Shards share no transaction, so a move first builds a halted copy on the target
 * shard under a temporary symbol, then delists the original, and then renames the copy. No symbol is ever on two
 * shards, and no failure loses the instrument's parameters: repeating an interrupted move completes it. Positions and
 * traders' money do not move. Both shards need version 4 of the rules.
 */
public final class InstrumentMove {
    private static final String INSTRUMENT = "instrumentId";
    private static final String PRICE = "price";

    private final Map<Integer, NameDirectory> shards;
    private final IntFunction<ShardChannel> channels;
    private final String symbol;
    private final String temporary;
    private final int target;
    private final List<String> notes = new ArrayList<>();
    private int id;

    /** The result of a move: the instrument's id on the new shard, and notes on what the operator should know or do. */
    public record Moved(int id, List<String> notes) {}

    /**
     * Prepares one move; nothing is sent until {@link #run}.
     *
     * @param shards   the directories of all shards by number, with the {@linkplain Definition.Kind#lists lists} of the
     *                 kind {@code INSTRUMENT}
     * @param channels returns the channel to the shard with a given number
     * @param symbol   the instrument's symbol
     * @param target   the number of the shard to move to
     * @throws IllegalArgumentException if there is no such target shard
     */
    public InstrumentMove(
            Map<Integer, NameDirectory> shards, IntFunction<ShardChannel> channels, String symbol, int target) {
        if (!shards.containsKey(target)) {
            throw new IllegalArgumentException("The exchange has no shard " + target + ", only " + shards.keySet());
        }
        this.shards = shards;
        this.channels = channels;
        this.symbol = symbol;
        this.target = target;
        byte[] bytes = symbol.getBytes(StandardCharsets.UTF_8);
        temporary = "moving-" + Long.toHexString(Xxh64.hash(bytes, 0, bytes.length, 0));
    }

    /**
     * Moves the instrument, and blocks until done. The key needs the role {@code market}, for a derivative also
     * {@code money}, and to copy risk limits also {@code risk}.
     *
     * @param finalPrice returns the price at which the instrument's open positions are settled, without the decimal
     *                   point; or {@link OperatorCommand#ABSENT} if there are no open positions
     * @throws ShardException if the instrument cannot be moved, or a step is rejected or gets no response
     */
    public Moved run(ToLongFunction<Tradable> finalPrice) {
        List<Integer> holders = shards.keySet().stream()
                .filter(shard -> shards.get(shard).instruments().get(symbol) != null)
                .toList();
        Tradable leftover = shards.get(target).instruments().get(temporary);
        if (holders.isEmpty() && leftover != null) {
            id = leftover.id();
            rename();
            return new Moved(
                    id, List.of("An interrupted move was completed. " + symbol + " is halted until you resume it."));
        }
        if (holders.isEmpty()) {
            throw new ShardException(
                    RejectReason.UNKNOWN_INSTRUMENT.name(), "No shard has the instrument '" + symbol + "'.");
        }
        if (holders.equals(List.of(target))) {
            Tradable there = shards.get(target).instruments().get(symbol);
            return new Moved(there.id(), List.of(symbol + " was already there. Its phase is " + there.phase() + "."));
        }
        if (holders.size() > 1) {
            throw new ShardException(
                    RejectReason.DUPLICATE_ID.name(), symbol + " is on " + ShardResults.named(holders) + ".");
        }
        int source = holders.get(0);
        if (!Stream.of(source, target)
                .allMatch(shard -> shards.get(shard).rules().has(Rules.Feature.CHANGES))) {
            throw new ShardException(
                    RejectReason.UNSUPPORTED_RULES.name(), "A move needs version 4 of the rules on both shards.");
        }
        Tradable original = shards.get(source).instruments().get(symbol);
        long price = finalPrice.applyAsLong(original);
        if (leftover != null) {
            send(target, delisting(leftover.id()));
        }
        replace(source, original, price);
        rename();
        boolean endsByItself = original.phase() == TradingPhase.VOLATILITY_AUCTION
                || original.phase() == TradingPhase.REOPENING_AUCTION;
        send(
                target,
                endsByItself
                        ? command("ResumeRequest")
                        : command("TradingPhaseRequest")
                                .set("phase", original.phase().name()));
        return new Moved(id, List.copyOf(notes));
    }

    private void replace(int source, Tradable original, long price) {
        ShardChannel from = channels.apply(source);
        ListedClearingDecoder clearing =
                from.list(ListKind.CLEARING, original.id(), ListedClearingDecoder::new).stream()
                        .findFirst()
                        .orElse(null);
        ClearingTerms terms = clearing == null ? null : ClearingTerms.read(clearing.clearing(), clearing.limit());
        if (clearing != null) {
            checkClearing(source, clearing, terms, price);
        }
        id = new ShardRules(shards, List.of(), target).freeId(target, Definition.instrument(temporary, 0));
        check(
                target,
                "InstrumentDefinition",
                channels.apply(target).request(session -> Definition.send(session, id, temporary, original, terms)));
        try {
            send(target, command("HaltRequest"));
            from.list(ListKind.PROTECTIONS, original.id(), ListedProtectionDecoder::new)
                    .forEach(this::copyProtection);
            from.list(ListKind.LIMITS, original.id(), ListedLimitDecoder::new).stream()
                    .filter(limit -> limit.instrumentId() == original.id())
                    .forEach(this::copyLimit);
            if (terms != null && terms.isDerivative()) {
                copySafeguards(clearing, terms, price);
            }
            send(source, delisting(original.id()).set(PRICE, price));
        } catch (ShardException e) {
            // Unless the original is certainly still listed, the copy is all that is left of it.
            if (!ShardException.OUTCOME_UNKNOWN.equals(e.code()) && !ShardException.UNAVAILABLE.equals(e.code())) {
                send(target, delisting(id));
            }
            throw e;
        }
    }

    private void checkClearing(int source, ListedClearingDecoder clearing, ClearingTerms terms, long price) {
        if (clearing.expired() != 0) {
            throw new ShardException(RejectReason.EXPIRED.name(), symbol + " has expired.");
        }
        if (clearing.stale() == 1) {
            throw new ShardException(
                    RejectReason.STALE_PRICE.name(),
                    "The price of " + symbol + " is stale, and would count as new on another shard.");
        }
        if (clearing.indexPrice() == OperatorCommand.ABSENT
                && ListingChoice.neededFor(terms, true).contains(ListingChoice.INDEX)) {
            throw new ShardException(
                    RejectReason.NO_REFERENCE_PRICE.name(),
                    ListingChoice.INDEX.cause() + " Give " + symbol + " an index price, and move it then.");
        }
        if (!settlementTerms(clearing).equals(SettlementTerms.NONE) && !isFair(target)) {
            throw new ShardException(
                    RejectReason.UNSUPPORTED_RULES.name(),
                    "The settlement terms of " + symbol + " need version 5 of the rules on shard " + target + ".");
        }
        if (isFair(source)) {
            checkGuard(shards.get(source).instruments().get(symbol), clearing, price);
        }
        for (int assetId : new int[] {terms.quoteAssetId(), terms.baseAssetId()}) {
            Asset asset = shards.get(source).assets().get(assetId);
            if (asset != null && !asset.equals(shards.get(target).assets().get(assetId))) {
                throw new ShardException(
                        RejectReason.UNKNOWN_ASSET.name(),
                        "Shard " + target + " does not have the same " + asset.symbol()
                                + ". See 'tally shards check'.");
            }
        }
        if (price == OperatorCommand.ABSENT
                && channels
                        .apply(source)
                        .list(ListKind.POSITIONS, clearing.instrumentId(), ListedPositionDecoder::new)
                        .stream()
                        .anyMatch(it -> new ExactNumber()
                                        .read(it.buffer(), it.offset() + ListedPositionDecoder.positionEncodingOffset())
                                        .signum()
                                != 0)) {
            throw new ShardException(
                    RejectReason.OPEN_POSITIONS.name(),
                    symbol + " has open positions, which cannot move. Give a final price to settle them.");
        }
        notes.add("Traders' money stays on shard " + source + " until they send it.");
        if (clearing.pool() > 0) {
            notes.add("The insurance fund has joined the common fund of shard " + source + ". The new one is empty.");
        }
    }

    private boolean isFair(int shard) {
        return shards.get(shard).rules().has(Rules.Feature.FAIR_CLEARING);
    }

    /** A held final price would leave the original stale, and so block the next attempt. */
    private void checkGuard(Tradable original, ListedClearingDecoder listed, long price) {
        if (price <= 0 || listed.anchorPrice() <= 0 || listed.maxJump() <= 0) {
            return;
        }
        long tick = original.tickSize();
        long most = tick * ProtectionCommands.guardTicks(listed.anchorPrice() / tick, listed.maxJump());
        if (Math.abs(price - listed.anchorPrice()) > most) {
            throw new ShardException(
                    RejectReason.PRICE_JUMP.name(),
                    "The final price " + original.priceText(price) + " is further from the last accepted price, "
                            + original.priceText(listed.anchorPrice()) + ", than the price guard allows: "
                            + original.priceText(most) + ". If it is right, widen the guard for the move.");
        }
    }

    private static SettlementTerms settlementTerms(ListedClearingDecoder listed) {
        return new SettlementTerms(
                listed.liquidationFeePpm(), listed.fundingPeriodMs(), listed.fundingIntervalMs(), listed.basisPpm());
    }

    private void copySettlementTerms(ListedClearingDecoder listed, boolean isPerpetual) {
        SettlementTerms terms = settlementTerms(listed);
        if (terms.liquidationFeePpm() == ClearingTerms.ABSENT) {
            notes.add("It was liquidated as under version 4 of the rules, and now has the default liquidation fee.");
        } else if (terms.liquidationFeePpm() != SettlementTerms.DEFAULT_FEE_PPM) {
            OperatorCommand fee = copy("LiquidationFeeRequest", listed);
            RequestOutcome outcome = channels.apply(target).request(session -> session.command(fee));
            if (outcome.reason() == RejectReason.BAD_VALUE) {
                send(target, fee.set("liquidationFeePpm", outcome.badFieldBound()));
                notes.add("Its liquidation fee was lowered to its liquidation range, which already capped it.");
            } else {
                check(target, "LiquidationFeeRequest", outcome);
            }
        }
        if (terms.fundingPeriodMs() != ClearingTerms.ABSENT) {
            send(target, copy("FundingTermsRequest", listed));
        } else if (isPerpetual) {
            notes.add("It paid funding as under version 4 of the rules, and now has the default funding period.");
        }
        if (terms.basisPpm() != ClearingTerms.ABSENT) {
            send(
                    target,
                    command("BasisRequest")
                            .set("basisPpm", terms.basisPpm())
                            .set("maxBasisPpm", SettlementTerms.MAX_BASIS_PPM));
        }
    }

    private void copyProtection(ListedProtectionDecoder listed) {
        send(target, copy("ProtectionRequest", listed));
        sendPrice("ReferencePriceRequest", listed.referencePrice());
        if (!listed.calendar().isEmpty()) {
            send(target, command("ScheduleRequest").set("calendar", listed.calendar()));
        }
    }

    private void copyLimit(ListedLimitDecoder listed) {
        if (listed.targetSessionId() == ListedLimitDecoder.targetSessionIdNullValue()) {
            send(target, copy("LimitRequest", listed));
        } else {
            notes.add("The limit " + listed.limitKind() + " of session " + listed.targetSessionId()
                    + " has ended: sessions belong to one shard.");
        }
    }

    private void copySafeguards(ListedClearingDecoder listed, ClearingTerms terms, long finalPrice) {
        check(
                target,
                "MarginTermsRequest",
                channels.apply(target)
                        .request(session -> session.marginTerms(id, MarginTerms.of(terms, listed.maxPriceAgeMs()))));
        if (isFair(target)) {
            copySettlementTerms(listed, terms.kind() == ClearingKind.PERPETUAL);
        }
        sendPrice("MarkRequest", finalPrice == OperatorCommand.ABSENT ? listed.markPrice() : finalPrice);
        sendPrice("IndexRequest", listed.indexPrice());
        send(target, copy("PriceGuardRequest", listed));
        send(target, command("LiquidationBudgetRequest").set("amount", listed.budget()));
    }

    /** A command whose parameters are the fields of the same names in a list's entry. */
    private OperatorCommand copy(String message, MessageDecoderFlyweight entry) {
        OperatorCommand command = OperatorCommand.of(message);
        for (CommandParameter parameter : command.definition().parameters()) {
            WireField field = WireSchema.orderEntry()
                    .message(entry.sbeTemplateId())
                    .field(parameter.wire().name());
            long value = field.number(entry.buffer(), entry.offset());
            command.set(parameter, field.isAbsent(value) ? OperatorCommand.ABSENT : value);
        }
        return command.set(INSTRUMENT, id);
    }

    private void sendPrice(String message, long price) {
        if (price != OperatorCommand.ABSENT) {
            send(target, command(message).set(PRICE, price));
        }
    }

    private void rename() {
        send(target, command("RenameRequest").set("newSymbol", symbol));
    }

    private static OperatorCommand delisting(int instrumentId) {
        return OperatorCommand.of("DelistRequest").set(INSTRUMENT, instrumentId);
    }

    private OperatorCommand command(String message) {
        return OperatorCommand.of(message).set(INSTRUMENT, id);
    }

    private void send(int shard, OperatorCommand command) {
        check(
                shard,
                command.definition().message().name(),
                channels.apply(shard).request(session -> session.command(command)));
    }

    private void check(int shard, String message, RequestOutcome outcome) {
        if (outcome.status() != RequestOutcome.Status.APPLIED) {
            throw new ShardException(
                    outcome.status() == RequestOutcome.Status.REFUSED
                            ? outcome.reason().name()
                            : ShardException.OUTCOME_UNKNOWN,
                    "The move of " + symbol + " stopped at its " + message + " on shard " + shard + ". "
                            + Reasons.of("CommandRejected", outcome.reason().name())
                                    .text(fact -> null));
        }
    }
}
