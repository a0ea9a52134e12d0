package org.tallystick.terminal.web;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;

/** The operator of the demo's money: it defines the cleared instruments, funds accounts, and gives the index. */
final class DemoMoney {
    static final int SPOT = 5;
    static final int PERPETUAL = 6;

    static final long TICK = 50;
    static final long CENTS = 100;

    static final Asset DOLLAR = new Asset(101, "USD", 2);

    private static final int USD = DOLLAR.id();
    private static final int ETH = 102;
    private static final long ETH_UNITS = 10_000;
    private static final int MARK_INTERVAL_MS = 2_000;
    private static final int FUNDING_INTERVAL_MS = 60_000;

    /** Far shorter than at a real venue, so that a visitor sees money move. */
    private static final int FUNDING_PERIOD_MS = 600_000;

    /** Below the maintenance margin, so that a liquidation can leave a refund. */
    private static final int LIQUIDATION_FEE_PPM = 1_000;

    private static final List<ClearingTerms.Tier> TIERS = List.of(
            new ClearingTerms.Tier(0, 10_000, 5_000),
            new ClearingTerms.Tier(100_000 * CENTS, 20_000, 10_000),
            new ClearingTerms.Tier(500_000 * CENTS, 50_000, 25_000));

    private final Consumer<ToLongFunction<ExchangeSession>> operator;
    private long indexMs;

    DemoMoney(Consumer<ToLongFunction<ExchangeSession>> operator) {
        this.operator = operator;
    }

    /** Defines the assets and both instruments. */
    void define() {
        asset(USD, DOLLAR.symbol(), DOLLAR.decimals());
        asset(ETH, "ETH", 4);
        instrument(SPOT, "ETH-USD", "Ether for dollars", ClearingTerms.spot(ETH, USD, 500, 1_000));
        instrument(
                PERPETUAL,
                "ETH-PERP",
                "Perpetual on Ether",
                ClearingTerms.derivative(ClearingKind.PERPETUAL, USD, 200, 500, TIERS)
                        .withMarkInterval(MARK_INTERVAL_MS));
        send(OperatorCommand.of("FundingTermsRequest")
                .set("instrumentId", PERPETUAL)
                .set("fundingPeriodMs", FUNDING_PERIOD_MS)
                .set("fundingIntervalMs", FUNDING_INTERVAL_MS));
        send(OperatorCommand.of("LiquidationFeeRequest")
                .set("instrumentId", PERPETUAL)
                .set("liquidationFeePpm", LIQUIDATION_FEE_PPM));
        send(OperatorCommand.of("InsuranceRequest")
                .set("instrumentId", PERPETUAL)
                .set("amount", 50_000 * CENTS));
    }

    private void asset(int id, String symbol, int decimals) {
        send(OperatorCommand.of("AssetDefinition")
                .set("newId", id)
                .set("symbol", symbol)
                .set("decimals", decimals));
    }

    private void instrument(int id, String symbol, String name, ClearingTerms terms) {
        operator.accept(
                session -> session.defineClearedInstrument(id, symbol, name, 2, TICK, 1, 1, 1, 1_000_000, terms));
    }

    void fund(int account, long dollars, long ether) {
        addCash(account, dollars * CENTS);
        send(booking("DepositRequest", ETH, account, ether * ETH_UNITS));
    }

    /** Deposits cents, or withdraws them if they are negative. */
    void addCash(int account, long cents) {
        if (cents != 0) {
            send(booking(cents > 0 ? "DepositRequest" : "WithdrawalRequest", USD, account, Math.abs(cents)));
        }
    }

    private static OperatorCommand booking(String message, int asset, int account, long amount) {
        return OperatorCommand.of(message)
                .set("assetId", asset)
                .set("accountId", account)
                .set("amount", amount);
    }

    void waiveFees(int participant) {
        send(OperatorCommand.of("FeeRatesRequest")
                .set("participantId", participant)
                .set("makerFeePpm", 0)
                .set("takerFeePpm", 0));
    }

    void mark(long price) {
        send(OperatorCommand.of("MarkRequest").set("instrumentId", PERPETUAL).set("price", price));
    }

    void index(long price) {
        send(OperatorCommand.of("IndexRequest").set("instrumentId", PERPETUAL).set("price", price));
    }

    /** Gives the index when it is due. */
    void step(long nowMs, long index) {
        if (nowMs >= indexMs) {
            indexMs = nowMs + MARK_INTERVAL_MS;
            index(index);
        }
    }

    private void send(OperatorCommand command) {
        operator.accept(session -> session.command(command));
    }
}
