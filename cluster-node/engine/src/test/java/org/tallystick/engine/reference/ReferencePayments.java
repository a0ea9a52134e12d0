package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;
import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.PayoutSource;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.reference.ReferenceLedger.Cause;
import org.tallystick.engine.reference.ReferenceLedger.Place;

/** The commands that move money: section 3 of {@code docs/reference/clearing.md}. */
final class ReferencePayments {
    private static final long DAY_NS = 24 * 3_600 * ReferenceStep.SECOND_NS;

    private record Reference(int participantId, long number) {}

    private record Use(Fields command, long timeNs) {}

    private final ReferenceMarket market;
    private final Map<Reference, Use> used = new LinkedHashMap<>();

    /** Those whose request keys were forgotten under version 4. */
    private final Set<Reference> tooOld = new HashSet<>();

    ReferencePayments(ReferenceMarket market) {
        this.market = market;
    }

    void pay(int sender, Fields command) {
        boolean isTransfer = "TransferRequest".equals(command.message());
        refuseIf(!isTransfer && !market.customers.isOperator(sender), RejectReason.NOT_AUTHORIZED);
        Reference reference = new Reference(VenueAccess.participantOf(sender), command.number("reference", 0));
        if (command.has("reference")) {
            forgetOldReferences();
        }
        Use earlier = used.get(reference);
        if (earlier != null) {
            blameIf(
                    true,
                    earlier.command.equals(command) ? RejectReason.DUPLICATE_REQUEST : RejectReason.REQUEST_KEY_REUSED,
                    "reference");
        }
        blameIf(tooOld.contains(reference), RejectReason.REFERENCE_TOO_OLD, "reference");
        switch (command.message()) {
            case "DepositRequest" ->
                bookIn(command, unfrozen(cash(command, "accountId"), "accountId"), TransferKind.DEPOSIT);
            case "WithdrawalRequest" ->
                bookOut(command, unfrozen(cash(command, "accountId"), "accountId"), TransferKind.WITHDRAWAL);
            case "InsuranceRequest" -> bookIn(command, pool(command), TransferKind.INSURANCE);
            case "PayoutRequest" -> bookOut(command, source(command), TransferKind.PAYOUT);
            default -> transfer(sender, command);
        }
        if (command.has("reference")) {
            used.put(reference, new Use(command, market.nowNs));
        }
    }

    /** As with request keys, a step forgets a bounded number, the oldest first. */
    void forgetOldReferences() {
        List<Reference> old = used.keySet().stream()
                .filter(each -> market.nowNs - used.get(each).timeNs >= DAY_NS)
                .limit(market.terms.maxWorkPerStep())
                .toList();
        old.forEach(used::remove);
        if (market.keepsCover()) {
            tooOld.addAll(old);
        }
    }

    void forget(int participantId) {
        used.keySet().removeIf(each -> each.participantId == participantId);
    }

    private Place unfrozen(Place cash, String field) {
        blameIf(market.massCancels.isFrozen(cash.accountId()), RejectReason.FROZEN, field);
        return cash;
    }

    private Place cash(Fields command, String accountField) {
        int asset = command.id("assetId");
        blameIf(market.instruments.containsKey(asset), RejectReason.UNSUPPORTED, "assetId");
        blameIf(!market.assets.containsKey(asset), RejectReason.UNKNOWN_ASSET, "assetId");
        blameIf(
                !market.customers.accounts.containsKey(command.id(accountField)),
                RejectReason.UNKNOWN_ACCOUNT,
                accountField);
        return Place.cash(asset, command.id(accountField));
    }

    private Place pool(Fields command) {
        if (market.assets.containsKey(command.id("instrumentId"))) {
            return Place.of(command.id("instrumentId"), LedgerAccount.COMMON_POOL);
        }
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, command);
        blameIf(!instrument.isDerivative(), RejectReason.UNSUPPORTED, "instrumentId");
        return Place.pool(instrument);
    }

    private Place source(Fields command) {
        Place pool = pool(command);
        if (command.choice("source", PayoutSource.class) == PayoutSource.POOL) {
            return pool;
        }
        blameIf(pool.kind() == LedgerAccount.POOL, RejectReason.UNSUPPORTED, "instrumentId");
        return Place.of(pool.assetId(), LedgerAccount.FEES);
    }

    private void transfer(int sender, Fields command) {
        Place from = cash(command, "accountId");
        int owner = VenueAccess.sessionOf(from.accountId());
        blameIf(
                !market.customers.isOperator(sender) && VenueAccess.participantOf(sender) != owner,
                RejectReason.NOT_OWNER,
                "accountId");
        unfrozen(from, "accountId");
        Place to = cash(command, "toAccountId");
        blameIf(VenueAccess.sessionOf(to.accountId()) != owner, RejectReason.NOT_OWNER, "toAccountId");
        unfrozen(to, "toAccountId");
        blameIf(from.equals(to), RejectReason.BAD_VALUE, "toAccountId");
        book(command, from, to, TransferKind.TRANSFER);
    }

    private void bookIn(Fields command, Place to, TransferKind kind) {
        book(command, Place.of(to.assetId(), LedgerAccount.OUTSIDE), to, kind);
    }

    private void bookOut(Fields command, Place from, TransferKind kind) {
        book(command, from, Place.of(from.assetId(), LedgerAccount.OUTSIDE), kind);
    }

    private void book(Fields command, Place from, Place to, TransferKind kind) {
        BigInteger amount = command.wide("amount");
        blameIf(amount.signum() <= 0, RejectReason.BAD_VALUE, "amount");
        BigInteger most = switch (from.kind()) {
            case OUTSIDE -> ReferenceContract.GREATEST.add(market.ledger.balance(from));
            case CASH ->
                ReferenceMargins.of(market, from.accountId(), from.assetId())
                        .available()
                        .max(ZERO);
            case POOL -> market.ledger.balance(from).subtract(houseLoss(from)).max(ZERO);
            default -> market.ledger.balance(from);
        };
        RejectReason tooMuch =
                from.kind() == LedgerAccount.OUTSIDE ? RejectReason.BOUND_REACHED : RejectReason.INSUFFICIENT_FUNDS;
        blameIf(amount.compareTo(most) > 0, tooMuch, "amount", most.longValueExact());
        if (market.isFair() && from.kind() == LedgerAccount.CASH) {
            ReferenceMargins margins = ReferenceMargins.of(market, from.accountId(), from.assetId());
            boolean isInDoubt = market.noteIf(
                    amount.compareTo(margins.withdrawable()) > 0,
                    margins.isLocked() ? RareCase.LOCKED_PAYMENT : RareCase.GAIN_NOT_CONFIRMED_BY_QUOTES);
            blameIf(
                    isInDoubt,
                    RejectReason.STALE_PRICE,
                    "amount",
                    margins.withdrawable().longValueExact());
        }
        boolean isOfPool = from.kind() == LedgerAccount.POOL || to.kind() == LedgerAccount.POOL;
        market.ledger.move(
                amount,
                from,
                to,
                new Cause(kind, isOfPool ? command.id("instrumentId") : null, command.number("reference")));
    }

    /** What a payout must leave in a derivative's insurance fund. */
    private BigInteger houseLoss(Place pool) {
        ReferenceContract contract = market.instruments.get(pool.ownerId()).contract;
        if (!market.keepsCover() || contract.mark == null) {
            return ZERO;
        }
        BigInteger loss =
                contract.unsettled(VenueAccess.HOUSE, contract.mark).negate().max(ZERO);
        market.noteIf(loss.signum() > 0, RareCase.PAYOUT_LEAVES_HOUSE_LOSS);
        return loss;
    }
}
