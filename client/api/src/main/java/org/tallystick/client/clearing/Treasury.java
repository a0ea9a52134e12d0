package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.time.Duration;
import org.tallystick.client.BlockingClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.PayoutSource;
import org.tallystick.codecs.types.RejectReason;

/**
 * Sends the operator's money commands, taking symbols and decimal numbers. Each call blocks until the exchange
 * responds. The client's key needs the role {@code money}, unless a method names another. Not thread-safe.
 *
 * <pre>{@code
 * Treasury<IOException> money = new Treasury<>(client);
 * money.deposit("USD", accountId, new BigDecimal("1000"), paymentNumber);
 * money.mark("ABC-PERP", new BigDecimal("10.05"));
 * }</pre>
 *
 * <p>A rejection throws a {@link MoneyRefusedException}. An unknown symbol, or a number that would have to be rounded,
 * throws an {@link IllegalArgumentException}. In both cases nothing was booked.
 *
 * <p>A payment's <i>reference</i> is an idempotency key: the exchange books each reference of a participant once.
 * Number your payments consecutively. A repeat within 24 hours normally returns false. A later one is rejected with
 * {@code REFERENCE_TOO_OLD}, or booked again under version 3 of the rules.
 *
 * @param <E> what the client throws if the outcome is unknown; repeat a payment with the same reference then
 */
public final class Treasury<E extends Exception> {
    /** Stands for no reference: the payment is booked each time that it is sent, so a retry may pay twice. */
    public static final long NO_REFERENCE = OperatorCommand.ABSENT;

    private static final String INSTRUMENT = "instrumentId";
    private static final String ACCOUNT = "accountId";

    private final BlockingClient<E> client;

    /** Null until a symbol is looked up. */
    private ListedLedger definitions;

    private boolean hasRevisions;
    private long revision;

    /**
     * Creates a treasury that sends on the client's most recently attached session.
     *
     * @param client a client that has attached a session
     */
    public Treasury(BlockingClient<E> client) {
        this.client = client;
    }

    /**
     * Reads all assets, cleared instruments, balances and positions that the session may see. Any key may call this.
     *
     * @return an immutable copy of the ledger
     * @throws E if the exchange rejects a list, or a page times out
     */
    public ListedLedger ledger() throws E {
        return ListedLedger.read(client);
    }

    /**
     * Defines an asset with the highest free id, unless the asset exists with these decimals. Needs the role
     * {@code market}.
     *
     * @param symbol   a symbol that no instrument has
     * @param decimals the decimal places of an amount, 0 to 18
     * @return the new or existing asset
     * @throws E if the outcome is unknown
     */
    public Asset defineAsset(String symbol, int decimals) throws E {
        Asset known = definitionsWith(symbol).asset(symbol);
        if (known == null || known.decimals() != decimals) {
            ask(
                    "the definition of " + symbol,
                    OperatorCommand.of("AssetDefinition").set("symbol", symbol).set("decimals", decimals),
                    null);
        }
        return asset(symbol);
    }

    /**
     * Credits an account with money from outside the exchange.
     *
     * @param asset     the asset's symbol
     * @param accountId the receiving account
     * @param amount    a positive decimal amount
     * @param reference an {@linkplain Treasury idempotency key} that makes a retry safe, or {@link #NO_REFERENCE}
     * @return true if booked now, false if this reference was booked before
     * @throws E if the outcome is unknown
     */
    public boolean deposit(String asset, int accountId, BigDecimal amount, long reference) throws E {
        return move(
                "deposit", ofAsset("DepositRequest", asset).set(ACCOUNT, accountId), asset(asset), amount, reference);
    }

    /**
     * Debits an account with money that leaves the exchange.
     *
     * @param asset     the asset's symbol
     * @param accountId the paying account
     * @param amount    a positive decimal amount, at most the available balance
     * @param reference an {@linkplain Treasury idempotency key} that makes a retry safe, or {@link #NO_REFERENCE}
     * @return true if booked now, false if this reference was booked before
     * @throws E if the outcome is unknown
     */
    public boolean withdraw(String asset, int accountId, BigDecimal amount, long reference) throws E {
        return move(
                "withdrawal",
                ofAsset("WithdrawalRequest", asset).set(ACCOUNT, accountId),
                asset(asset),
                amount,
                reference);
    }

    /**
     * Moves money between two accounts of one participant. The participant may also do so with the role {@code trade}.
     *
     * @param asset         the asset's symbol
     * @param fromAccountId the paying account
     * @param toAccountId   the receiving account
     * @param amount        a positive decimal amount, at most the payer's available balance
     * @param reference     an {@linkplain Treasury idempotency key} that makes a retry safe, or {@link #NO_REFERENCE}
     * @return true if booked now, false if this reference was booked before
     * @throws E if the outcome is unknown
     */
    public boolean transfer(String asset, int fromAccountId, int toAccountId, BigDecimal amount, long reference)
            throws E {
        OperatorCommand command =
                ofAsset("TransferRequest", asset).set(ACCOUNT, fromAccountId).set("toAccountId", toAccountId);
        return move("transfer", command, asset(asset), amount, reference);
    }

    /**
     * Credits an insurance fund (pool) with money from outside the exchange.
     *
     * @param symbol    a derivative's symbol for that derivative's fund, or an asset's symbol for the common fund
     * @param amount    a positive decimal amount, in the asset or the derivative's quote asset
     * @param reference an {@linkplain Treasury idempotency key} that makes a retry safe, or {@link #NO_REFERENCE}
     * @return true if booked now, false if this reference was booked before
     * @throws E if the outcome is unknown
     */
    public boolean insure(String symbol, BigDecimal amount, long reference) throws E {
        return moveOwn("insurance", OperatorCommand.of("InsuranceRequest"), symbol, amount, reference);
    }

    /**
     * Pays collected fees, or money of an insurance fund (pool), out of the exchange.
     *
     * @param source    {@code FEES}, or {@code POOL} for an insurance fund
     * @param symbol    an asset's symbol for the fees or the common fund, or a derivative's for that derivative's fund
     * @param amount    a positive decimal amount, in the asset or the derivative's quote asset
     * @param reference an {@linkplain Treasury idempotency key} that makes a retry safe, or {@link #NO_REFERENCE}
     * @return true if booked now, false if this reference was booked before
     * @throws E if the outcome is unknown
     */
    public boolean payout(PayoutSource source, String symbol, BigDecimal amount, long reference) throws E {
        return moveOwn(
                "payout", OperatorCommand.of("PayoutRequest").set("source", source.value()), symbol, amount, reference);
    }

    /**
     * Sets a derivative's mark price, which starts a settlement cycle and so can liquidate positions.
     *
     * @param derivative the derivative's symbol
     * @param price      a positive multiple of the tick size; null lets the exchange compute the price from the book
     *                   and the last trade, which needs continuous trading and an earlier mark price
     * @throws E if the outcome is unknown
     */
    public void mark(String derivative, BigDecimal price) throws E {
        price("mark", "MarkRequest", derivative, price);
    }

    /**
     * Sets a derivative's index price. The derivative must have a mark price, and a future needs version 4 of the
     * rules.
     *
     * @param derivative the derivative's symbol
     * @param price      a positive multiple of the tick size
     * @throws E if the outcome is unknown
     */
    public void index(String derivative, BigDecimal price) throws E {
        price("index", "IndexRequest", derivative, price);
    }

    /**
     * Replaces a derivative's margin tiers, liquidation range (house range) and maximum price age. If there is a mark
     * price, a settlement cycle follows, so higher margins can liquidate at once. Needs version 4 of the rules.
     *
     * @param derivative the derivative's symbol
     * @param terms      the new terms; an absent one takes the default. {@link ClearedInstrument#marginTerms} returns
     *                   the current terms
     * @throws E if the outcome is unknown
     */
    public void marginTerms(String derivative, MarginTerms terms) throws E {
        int instrumentId = instrument(derivative).id();
        isApplied(
                "the margin terms of " + derivative,
                client.request(() -> client.session().marginTerms(instrumentId, terms)),
                null);
    }

    /**
     * Sets what the insurance funds may spend on a derivative's liquidation orders in one UTC day. Needs version 4 of
     * the rules.
     *
     * @param derivative the derivative's symbol
     * @param amount     a decimal amount of the quote asset, 0 or more
     * @throws E if the outcome is unknown
     */
    public void budget(String derivative, BigDecimal amount) throws E {
        ClearedInstrument instrument = instrument(derivative);
        ask(
                "the budget of " + derivative,
                OperatorCommand.of("LiquidationBudgetRequest")
                        .set(INSTRUMENT, instrument.id())
                        .set("amount", instrument.quote().units(amount)),
                null);
    }

    /**
     * Sets how far an index price, an operator's mark price or a final price may jump. A greater jump is rejected
     * ({@code PRICE_JUMP}), and the price is held for {@link #confirmPrice}. Needs version 4 of the rules, and the role
     * {@code market} or {@code money}.
     *
     * @param derivative the derivative's symbol
     * @param percent    the largest jump in percent of the {@linkplain Safeguards#anchor last accepted price}, 0.0001
     *                   to 100; null removes the guard
     * @throws E if the outcome is unknown
     */
    public void priceGuard(String derivative, BigDecimal percent) throws E {
        long digits =
                percent == null ? OperatorCommand.ABSENT : Steps.of("a percentage", percent, FieldKind.DECIMALS, 1);
        askAbout(
                "price guard",
                derivative,
                OperatorCommand.of("PriceGuardRequest").set("maxJump", digits));
    }

    /**
     * Confirms and applies the index, mark or final price that the {@linkplain #priceGuard price guard} holds. Needs
     * version 4 of the rules.
     *
     * @param derivative the derivative's symbol
     * @param price      the price to apply: the held price, or one within the guard's percentage of the held price
     * @throws E if the outcome is unknown
     */
    public void confirmPrice(String derivative, BigDecimal price) throws E {
        price("price confirmation", "PriceConfirmationRequest", derivative, price);
    }

    /**
     * Sets the fee that a liquidated account pays beyond the cost of closing. Needs version 5 of the rules.
     *
     * @param derivative the derivative's symbol
     * @param feePpm     parts per million of the liquidated value, from 0 to the rate of the liquidation range;
     *                   {@link ClearingTerms#ABSENT} for the default of 0.5%
     * @throws E if the outcome is unknown
     */
    public void liquidationFee(String derivative, int feePpm) throws E {
        askAbout(
                "liquidation fee",
                derivative,
                OperatorCommand.of("LiquidationFeeRequest").set("liquidationFeePpm", optional(feePpm)));
    }

    /**
     * Sets a perpetual's funding period and schedule. Each duration is a whole number of milliseconds, from a second to
     * 2^31 - 1 milliseconds. Needs version 5 of the rules.
     *
     * @param perpetual the perpetual's symbol
     * @param period    the time over which the whole premium (mark less index) is paid; null keeps the current period
     * @param interval  the time between automatic funding payments; zero ends the schedule, and null keeps it
     * @throws E if the outcome is unknown
     */
    public void fundingTerms(String perpetual, Duration period, Duration interval) throws E {
        askAbout(
                "funding terms",
                perpetual,
                OperatorCommand.of("FundingTermsRequest")
                        .set("fundingPeriodMs", millis(period))
                        .set("fundingIntervalMs", millis(interval)));
    }

    /**
     * Sets a future's basis, the expected distance from the index, with effect from the next index price. Needs version
     * 5 of the rules.
     *
     * @param future   the future's symbol
     * @param basisPpm parts per million of the index, negative for a discount; at most 100,000 (10%) either way
     * @throws E if the outcome is unknown
     */
    public void basis(String future, int basisPpm) throws E {
        basis(future, basisPpm, ClearingTerms.ABSENT);
    }

    /**
     * Sets a future's basis like {@link #basis(String, int)}, but with another limit than 10%.
     *
     * @param future      the future's symbol
     * @param basisPpm    parts per million of the index, negative for a discount
     * @param maxBasisPpm the largest absolute basis that the exchange should accept, at most 500,000
     * @throws E if the outcome is unknown
     */
    public void basis(String future, int basisPpm, int maxBasisPpm) throws E {
        askAbout(
                "basis",
                future,
                OperatorCommand.of("BasisRequest").set("basisPpm", basisPpm).set("maxBasisPpm", optional(maxBasisPpm)));
    }

    /**
     * Pays a perpetual's funding between longs and shorts now, in a settlement cycle at the current mark price.
     *
     * @param perpetual the perpetual's symbol
     * @param rate      the fraction of a position's value that longs pay, such as 0.0001, with up to nine decimals;
     *                  negative if shorts pay. Null pays the premium over the index that has accrued so far
     * @throws E if the outcome is unknown
     */
    public void funding(String perpetual, BigDecimal rate) throws E {
        long digits = rate == null ? OperatorCommand.ABSENT : Steps.of("a rate", rate, FieldKind.RATE_DECIMALS, 1);
        askAbout("funding", perpetual, OperatorCommand.of("FundingRequest").set("rate", digits));
    }

    /**
     * Expires a derivative: cancels all orders, settles and ends all positions at this price, and ends trading for
     * good.
     *
     * @param derivative the derivative's symbol
     * @param price      a positive multiple of the tick size
     * @throws E if the outcome is unknown
     */
    public void finalPrice(String derivative, BigDecimal price) throws E {
        price("final price", "FinalPriceRequest", derivative, price);
    }

    /**
     * Sets a participant's own fee rates, in parts per million of a trade's value. Each rate applies only to
     * instruments whose own rate is higher.
     *
     * @param participantId the participant's id
     * @param makerFeePpm   -1,000,000 to 1,000,000, negative for a rebate; {@link ClearingTerms#ABSENT} for the
     *                      instrument's rate
     * @param takerFeePpm   0 to 1,000,000; {@link ClearingTerms#ABSENT} for the instrument's rate
     * @throws E if the outcome is unknown
     */
    public void feeRates(int participantId, int makerFeePpm, int takerFeePpm) throws E {
        OperatorCommand command = OperatorCommand.of("FeeRatesRequest")
                .set("participantId", participantId)
                .set("makerFeePpm", optional(makerFeePpm))
                .set("takerFeePpm", optional(takerFeePpm));
        ask("the fee rates of participant " + participantId, command, null);
    }

    private void price(String what, String message, String symbol, BigDecimal price) throws E {
        ClearedInstrument instrument = instrument(symbol);
        long units = price == null
                ? OperatorCommand.ABSENT
                : instrument.ticks(price) * instrument.contract().units().tickSize();
        askAbout(what, instrument, OperatorCommand.of(message).set("price", units));
    }

    private void askAbout(String what, String symbol, OperatorCommand command) throws E {
        askAbout(what, instrument(symbol), command);
    }

    private void askAbout(String what, ClearedInstrument instrument, OperatorCommand command) throws E {
        String subject = "the " + what + " of " + instrument.symbol();
        command.set(INSTRUMENT, instrument.id());
        RequestOutcome outcome = client.request(() -> client.session().command(command));
        if (outcome.status() == RequestOutcome.Status.REFUSED && outcome.badField() != null) {
            throw new MoneyRefusedException(subject, outcome, null, instrument);
        }
        isApplied(subject, outcome, null);
    }

    private static long optional(int ppm) {
        return ppm == ClearingTerms.ABSENT ? OperatorCommand.ABSENT : ppm;
    }

    private static long millis(Duration time) {
        if (time == null) {
            return OperatorCommand.ABSENT;
        }
        if (time.isNegative()
                || time.compareTo(Duration.ofMillis(Integer.MAX_VALUE)) > 0
                || !time.equals(Duration.ofMillis(time.toMillis()))) {
            throw new IllegalArgumentException("a funding period or interval must be 0 to " + Integer.MAX_VALUE
                    + " whole milliseconds, but is " + time);
        }
        return time.toMillis();
    }

    private OperatorCommand ofAsset(String message, String symbol) throws E {
        return OperatorCommand.of(message).set("assetId", asset(symbol).id());
    }

    /** Moves the exchange's money, which belongs to an asset or to a derivative. */
    private boolean moveOwn(String what, OperatorCommand command, String symbol, BigDecimal amount, long reference)
            throws E {
        ClearedInstrument instrument = definitionsWith(symbol).instrument(symbol);
        Asset asset = instrument == null ? asset(symbol) : instrument.quote();
        return move(
                what,
                command.set(INSTRUMENT, instrument == null ? asset.id() : instrument.id()),
                asset,
                amount,
                reference);
    }

    private boolean move(String what, OperatorCommand command, Asset asset, BigDecimal amount, long reference)
            throws E {
        command.set("amount", asset.units(amount)).set("reference", reference);
        return ask("the " + what + " of " + asset.text(amount), command, asset);
    }

    private boolean ask(String what, OperatorCommand command, Asset asset) throws E {
        return isApplied(what, client.request(() -> client.session().command(command)), asset);
    }

    private boolean isApplied(String what, RequestOutcome outcome, Asset asset) throws E {
        if (outcome.reason() == RejectReason.DUPLICATE_REQUEST) {
            return false;
        }
        if (outcome.status() == RequestOutcome.Status.REFUSED) {
            throw new MoneyRefusedException(what, outcome, asset);
        }
        if (outcome.status() != RequestOutcome.Status.APPLIED) {
            throw client.failure("no answer to " + what + " (" + outcome.status() + ")");
        }
        return true;
    }

    private Asset asset(String symbol) throws E {
        return known(definitionsWith(symbol).asset(symbol), "asset", symbol);
    }

    private ClearedInstrument instrument(String symbol) throws E {
        return known(definitionsWith(symbol).instrument(symbol), "cleared instrument", symbol);
    }

    private <T> T known(T found, String kind, String symbol) {
        if (found == null) {
            throw new IllegalArgumentException("there is no " + kind + " '" + symbol + "'"
                    + (definitions.isSupported()
                            ? ""
                            : ": the exchange's rules are too old; run 'tally cluster upgrade'"));
        }
        return found;
    }

    /** Assets never change. The symbol of an instrument may have gone to another, which must not get its prices or money. */
    private ListedLedger definitionsWith(String symbol) throws E {
        if (definitions == null
                || definitions.asset(symbol) == null && (isRevised() || definitions.instrument(symbol) == null)) {
            definitions = LedgerListing.ofDefinitions(client.session()).read(client);
        }
        return definitions;
    }

    /** Whether any instrument may have been amended, renamed or delisted since the last call. */
    private boolean isRevised() throws E {
        ListKind kind = hasRevisions ? ListKind.DIRECTORY : ListKind.NOTHING;
        RequestOutcome page = client.request(client.session().listing().begin(kind)::requestPage);
        if (!hasRevisions) {
            ListEndDecoder end = page.first(ListEndDecoder::new);
            hasRevisions = end != null && new Rules(end.rulesVersion()).has(Rules.Feature.CHANGES);
            return end == null || hasRevisions && isRevised();
        }
        ListedDirectoryDecoder directory = page.first(ListedDirectoryDecoder::new);
        if (directory != null && directory.instrumentRevision() == revision) {
            return false;
        }
        revision = directory == null ? revision : directory.instrumentRevision();
        // They stay unknown if reading them fails.
        definitions = null;
        return true;
    }
}
