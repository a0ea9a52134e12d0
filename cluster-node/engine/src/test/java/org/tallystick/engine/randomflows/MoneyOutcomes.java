package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.reference.RareCase;

/** Says which outcomes the flows with money must reach. */
final class MoneyOutcomes {
    /** A command, and the reasons for which it is rejected. */
    private static final String REFUSED = """
            AssetDefinition DUPLICATE_ID BOUND_REACHED
            ClearedInstrumentDefinition DUPLICATE_ID BOUND_REACHED UNKNOWN_ASSET BAD_VALUE MISSING_FIELD
            ClearedInstrumentDefinition FIELD_NOT_ALLOWED BAD_TIERS FRACTIONAL_VALUE NOT_AUTHORIZED
            DepositRequest NOT_AUTHORIZED UNKNOWN_ASSET UNSUPPORTED UNKNOWN_ACCOUNT BAD_VALUE BOUND_REACHED
            DepositRequest DUPLICATE_REQUEST REQUEST_KEY_REUSED
            WithdrawalRequest NOT_AUTHORIZED BAD_VALUE INSUFFICIENT_FUNDS DUPLICATE_REQUEST
            TransferRequest BAD_VALUE NOT_OWNER UNKNOWN_ACCOUNT INSUFFICIENT_FUNDS DUPLICATE_REQUEST
            InsuranceRequest UNKNOWN_INSTRUMENT UNSUPPORTED BOUND_REACHED EXPIRED
            PayoutRequest UNSUPPORTED INSUFFICIENT_FUNDS
            MarkRequest UNKNOWN_INSTRUMENT UNSUPPORTED PRICE_NOT_POSITIVE PRICE_OFF_TICK NOT_ALLOWED_IN_PHASE
            MarkRequest NO_REFERENCE_PRICE EXPIRED
            IndexRequest UNSUPPORTED NO_REFERENCE_PRICE
            FundingRequest UNSUPPORTED NO_REFERENCE_PRICE NOT_ALLOWED_IN_PHASE
            FinalPriceRequest EXPIRED
            DepositRequest REFERENCE_TOO_OLD
            MarkRequest PRICE_JUMP
            IndexRequest PRICE_JUMP
            PriceConfirmationRequest NO_HELD_PRICE PRICE_JUMP PRICE_OFF_TICK NOT_AUTHORIZED
            PriceGuardRequest UNSUPPORTED NOT_AUTHORIZED
            MarginTermsRequest UNSUPPORTED BAD_TIERS BAD_VALUE NOT_AUTHORIZED
            LiquidationBudgetRequest UNSUPPORTED BAD_VALUE NOT_AUTHORIZED
            LiquidationFeeRequest UNSUPPORTED BAD_VALUE NOT_AUTHORIZED
            FundingTermsRequest UNSUPPORTED BAD_VALUE NOT_AUTHORIZED
            BasisRequest UNSUPPORTED BAD_VALUE NOT_AUTHORIZED
            FinalPriceRequest PRICE_JUMP
            DelistRequest PRICE_JUMP
            FundingRequest PRICE_JUMP
            WithdrawalRequest STALE_PRICE
            TransferRequest STALE_PRICE
            TradeBustRequest LOSS_UNPAID STALE_PRICE
            LimitRequest UNSUPPORTED
            FeeRatesRequest UNKNOWN_PARTICIPANT BAD_VALUE
            TradeBustRequest EXPIRED UNSUPPORTED BOUND_REACHED INSUFFICIENT_FUNDS
            command EXPIRED UNSUPPORTED""";

    /** Other outcomes that a reason distinguishes. */
    private static final String REASONS = """
            cancelled INSUFFICIENT_FUNDS CLOSE_OUT NOT_REDUCING POSITION_BOUND FINAL_PRICE
            cancelled DELEVERAGED STALE_PRICE POSITION_LIMIT
            restated POSITION_REDUCED PRICE_BAND AMENDED
            refusal POSITION
            ListedLimit POSITION
            LiquidationReport CLOSE_OUT DELEVERAGING EXPIRY
            DebtChanged UNPAID REPAID WRITTEN_OFF
            ListedBalance CASH FEES COMMON_POOL POOL""";

    private MoneyOutcomes() {}

    static List<String> expected() {
        List<String> expected = new ArrayList<>(List.of(
                "AssetDefined",
                "ClearingSet",
                "FeeRatesSet",
                "IndexSet",
                "LossUnpaid",
                "HaircutApplied",
                "RunSettled",
                "ClosedOut",
                "Deleveraged",
                "LiquidationEnded",
                "PriceHeld",
                "MarginTermsSet",
                "PriceGuardSet",
                "LiquidationBudgetSet",
                "MarginCalled",
                "SettlementTermsSet",
                "FundingForecast",
                "PositionExpired",
                "ListedAsset",
                "ListedClearing",
                "ListedPosition",
                "fees",
                "fee",
                "order rejected: INSUFFICIENT_FUNDS",
                "order rejected: NOT_REDUCING",
                "order rejected: EXPIRED",
                "order rejected: STALE_PRICE",
                "change rejected: STALE_PRICE",
                "change rejected: NOT_REDUCING",
                "change rejected: INSUFFICIENT_FUNDS",
                "change rejected: EXPIRED"));
        Stream.of(RareCase.values())
                .filter(RareCase::needsMoney)
                .forEach(reached -> expected.add(ControlOutcomes.name(reached)));
        // The reference is one cluster. ShardTransfersTest has the random transfers between shards.
        EnumSet.complementOf(EnumSet.of(
                        TransferKind.NULL_VAL,
                        TransferKind.TO_SHARD,
                        TransferKind.FROM_SHARD,
                        TransferKind.SHARD_RETURN))
                .forEach(kind -> expected.add("TransferBooked: " + kind));
        EnumSet.complementOf(EnumSet.of(MarkKind.NULL_VAL)).forEach(kind -> expected.add("MarkSet: " + kind));
        EnumSet.complementOf(EnumSet.of(PositionCause.NULL_VAL))
                .forEach(cause -> expected.add("PositionChanged: " + cause));
        ControlOutcomes.addAll(REFUSED, " refused: ", expected);
        ControlOutcomes.addAll(REASONS, ": ", expected);
        return expected;
    }
}
