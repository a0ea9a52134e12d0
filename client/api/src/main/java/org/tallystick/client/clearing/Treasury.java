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
 * The operator's commands about money, by symbol and with decimal numbers. Each waits for its response. They need a key
 * with the role {@code money}; defining an asset needs {@code market}.
 *
 * <pre>{@code
 * Treasury<IOException> money = new Treasury<>(client);
 * money.deposit("USD", accountId, new BigDecimal("1000"), paymentNumber);
 * money.mark("ABC-PERP", new BigDecimal("10.05"));
 * }</pre>
 *
 * <p>A rejection is a {@link MoneyRefusedException}. An unknown symbol, or a number that would have to be rounded, is
 * an {@link IllegalArgumentException}. In both cases nothing was booked.
 *
 * @param <E> what the client throws where the outcome is not known; repeat the command with the same reference then
 */
public final class Treasury<E extends Exception> {
    /** A command without a reference takes effect each time that it is given. */
    public static final long NO_REFERENCE = OperatorCommand.ABSENT;

    private static final String INSTRUMENT = "instrumentId";
    private static final String ACCOUNT = "accountId";

    private final BlockingClient<E> client;

    /** Null until a symbol is looked up. */
    private ListedLedger definitions;

    private boolean hasRevisions;
    private long revision;

    /**
     * Sends on the newest session of a client.
     *
     * @param client that has attached a session
     */
    public Treasury(BlockingClient<E> client) {
        this.client = client;
    }

    /**
     * {@return all balances and positions that the session may see now}
     *
     * @throws E where a list does not come
     */
    public ListedLedger ledger() throws E {
        return ListedLedger.read(client);
    }

    /**
     * Defines an asset, with the highest free id. One that exists with these decimals stays as it is.
     *
     * @param symbol   that no instrument has
     * @param decimals of its smallest unit, 0 to 18
     * @return the asset
     * @throws E where the outcome is not known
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
     * Books money from outside into an account.
     *
     * @param asset     its symbol
     * @param accountId that receives
     * @param amount    positive
     * @param reference makes it safe to repeat (under version 3 of the rules, for 24 hours); or {@link #NO_REFERENCE}
     * @return false where this reference was booked before
     * @throws E where the outcome is not known
     */
    public boolean deposit(String asset, int accountId, BigDecimal amount, long reference) throws E {
        return move(
                "deposit", ofAsset("DepositRequest", asset).set(ACCOUNT, accountId), asset(asset), amount, reference);
    }

    /**
     * Books available money of an account to outside.
     *
     * @param asset     its symbol
     * @param accountId that pays
     * @param amount    positive
     * @param reference makes it safe to repeat (under version 3 of the rules, for 24 hours); or {@link #NO_REFERENCE}
     * @return false where this reference was booked before
     * @throws E where the outcome is not known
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
     * Moves available money between two accounts of one participant, which may also ask for it with the role {@code trade}.
     *
     * @param asset         its symbol
     * @param fromAccountId that pays
     * @param toAccountId   that receives
     * @param amount        positive
     * @param reference     makes it safe to repeat (under version 3 of the rules, for 24 hours); or {@link #NO_REFERENCE}
     * @return false where this reference was booked before
     * @throws E where the outcome is not known
     */
    public boolean transfer(String asset, int fromAccountId, int toAccountId, BigDecimal amount, long reference)
            throws E {
        OperatorCommand command =
                ofAsset("TransferRequest", asset).set(ACCOUNT, fromAccountId).set("toAccountId", toAccountId);
        return move("transfer", command, asset(asset), amount, reference);
    }

    /**
     * Books money from outside into an insurance fund (pool).
     *
     * @param symbol    of a derivative for its own fund, or of an asset for the common fund
     * @param amount    positive
     * @param reference makes it safe to repeat (under version 3 of the rules, for 24 hours); or {@link #NO_REFERENCE}
     * @return false where this reference was booked before
     * @throws E where the outcome is not known
     */
    public boolean insure(String symbol, BigDecimal amount, long reference) throws E {
        return moveOwn("insurance", OperatorCommand.of("InsuranceRequest"), symbol, amount, reference);
    }

    /**
     * Pays out fees, or money of an insurance fund (pool).
     *
     * @param source    the fees or a fund
     * @param symbol    of an asset for its fees or its common fund, or of a derivative for its own fund
     * @param amount    positive
     * @param reference makes it safe to repeat (under version 3 of the rules, for 24 hours); or {@link #NO_REFERENCE}
     * @return false where this reference was booked before
     * @throws E where the outcome is not known
     */
    public boolean payout(PayoutSource source, String symbol, BigDecimal amount, long reference) throws E {
        return moveOwn(
                "payout", OperatorCommand.of("PayoutRequest").set("source", source.value()), symbol, amount, reference);
    }

    /**
     * Sets a mark price, which starts a settlement cycle.
     *
     * @param derivative its symbol
     * @param price      null lets the exchange compute it from the book and the last trade
     * @throws E where the outcome is not known
     */
    public void mark(String derivative, BigDecimal price) throws E {
        price("mark", "MarkRequest", derivative, price);
    }

    /**
     * Sets an index price. A future takes one under version 4 of the rules.
     *
     * @param derivative its symbol
     * @param price      on the tick
     * @throws E where the outcome is not known
     */
    public void index(String derivative, BigDecimal price) throws E {
        price("index", "IndexRequest", derivative, price);
    }

    /**
     * Replaces margin tiers, liquidation range (house range) and price age. A settlement cycle follows, so higher
     * margins can liquidate at once. This command and the next three need version 4 of the rules.
     *
     * @param derivative its symbol
     * @param terms      what they leave out takes its default; {@link ClearedInstrument#marginTerms} has the present
     *                   ones
     * @throws E where the outcome is not known
     */
    public void marginTerms(String derivative, MarginTerms terms) throws E {
        int instrumentId = instrument(derivative).id();
        isApplied(
                "the margin terms of " + derivative,
                client.request(() -> client.session().marginTerms(instrumentId, terms)),
                null);
    }

    /**
     * Sets what the insurance fund may spend on liquidation orders in one UTC day.
     *
     * @param derivative its symbol
     * @param amount     0 or more, in its quote asset
     * @throws E where the outcome is not known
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
     * Sets how far an index, a given mark or a final price may jump. A greater
     * jump is rejected ({@code PRICE_JUMP}) and held.
     *
     * @param derivative its symbol
     * @param percent    of the price before, 0.0001 to 100; null removes the guard
     * @throws E where the outcome is not known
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
     * Applies the index, mark or final price that the price guard holds.
     *
     * @param derivative its symbol
     * @param price      the held price, or one within the guard's rate of it
     * @throws E where the outcome is not known
     */
    public void confirmPrice(String derivative, BigDecimal price) throws E {
        price("price confirmation", "PriceConfirmationRequest", derivative, price);
    }

    /**
     * Sets what a liquidated account pays beyond the cost of closing. Like funding terms and a basis, it needs version 5 of the rules.
     *
     * @param derivative its symbol
     * @param feePpm     of the liquidated value, up to the liquidation range; {@link ClearingTerms#ABSENT} for the default
     * @throws E where the outcome is not known
     */
    public void liquidationFee(String derivative, int feePpm) throws E {
        askAbout(
                "liquidation fee",
                derivative,
                OperatorCommand.of("LiquidationFeeRequest").set("liquidationFeePpm", optional(feePpm)));
    }

    /**
     * Sets a funding period and schedule. Each time is at least a second, and at most 2^31 - 1 whole milliseconds.
     *
     * @param perpetual its symbol
     * @param period    in which the whole premium is paid; null leaves it
     * @param interval  at which the exchange pays by itself; zero ends the schedule, and null leaves it
     * @throws E where the outcome is not known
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
     * Sets how far a future stands from its index, from the next index price on.
     *
     * @param future   its symbol
     * @param basisPpm of the index, negative for a discount; at most 10% either way
     * @throws E where the outcome is not known
     */
    public void basis(String future, int basisPpm) throws E {
        basis(future, basisPpm, ClearingTerms.ABSENT);
    }

    /**
     * Sets a basis with another maximum than 10%.
     *
     * @param future      its symbol
     * @param basisPpm    of the index, negative for a discount
     * @param maxBasisPpm the largest to accept, at most 500,000
     * @throws E where the outcome is not known
     */
    public void basis(String future, int basisPpm, int maxBasisPpm) throws E {
        askAbout(
                "basis",
                future,
                OperatorCommand.of("BasisRequest").set("basisPpm", basisPpm).set("maxBasisPpm", optional(maxBasisPpm)));
    }

    /**
     * Lets longs and shorts pay each other.
     *
     * @param perpetual its symbol
     * @param rate      the share of their value that longs pay, such as 0.0001; null to pay the premium so far
     * @throws E where the outcome is not known
     */
    public void funding(String perpetual, BigDecimal rate) throws E {
        long digits = rate == null ? OperatorCommand.ABSENT : Steps.of("a rate", rate, FieldKind.RATE_DECIMALS, 1);
        askAbout("funding", perpetual, OperatorCommand.of("FundingRequest").set("rate", digits));
    }

    /**
     * Settles a derivative for the last time, and closes it permanently.
     *
     * @param derivative its symbol
     * @param price      on the tick
     * @throws E where the outcome is not known
     */
    public void finalPrice(String derivative, BigDecimal price) throws E {
        price("final price", "FinalPriceRequest", derivative, price);
    }

    /**
     * Sets a participant's own fee rates. Each applies where it is below the instrument's.
     *
     * @param participantId number of the participant
     * @param makerFeePpm   negative for a rebate; {@link ClearingTerms#ABSENT} for the instrument's
     * @param takerFeePpm   0 to 1,000,000; likewise
     * @throws E where the outcome is not known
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
