package org.tallystick.engine;

import static org.tallystick.engine.request.Owner.NO_ID;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.entry.AssetDefinitionDecoder;
import org.tallystick.codecs.entry.BasisRequestDecoder;
import org.tallystick.codecs.entry.ClearedInstrumentDefinitionDecoder;
import org.tallystick.codecs.entry.CommandHeaderDecoder;
import org.tallystick.codecs.entry.DepositRequestDecoder;
import org.tallystick.codecs.entry.FeeRatesRequestDecoder;
import org.tallystick.codecs.entry.FinalPriceRequestDecoder;
import org.tallystick.codecs.entry.FundingRequestDecoder;
import org.tallystick.codecs.entry.FundingTermsRequestDecoder;
import org.tallystick.codecs.entry.IndexRequestDecoder;
import org.tallystick.codecs.entry.InsuranceRequestDecoder;
import org.tallystick.codecs.entry.LiquidationBudgetRequestDecoder;
import org.tallystick.codecs.entry.LiquidationFeeRequestDecoder;
import org.tallystick.codecs.entry.MarginTermsRequestDecoder;
import org.tallystick.codecs.entry.MarkRequestDecoder;
import org.tallystick.codecs.entry.PayoutRequestDecoder;
import org.tallystick.codecs.entry.PriceConfirmationRequestDecoder;
import org.tallystick.codecs.entry.PriceGuardRequestDecoder;
import org.tallystick.codecs.entry.ShardConfirmationDecoder;
import org.tallystick.codecs.entry.ShardDeliveryDecoder;
import org.tallystick.codecs.entry.ShardDifferenceRequestDecoder;
import org.tallystick.codecs.entry.ShardExcessRequestDecoder;
import org.tallystick.codecs.entry.ShardGenerationRequestDecoder;
import org.tallystick.codecs.entry.ShardLinkRequestDecoder;
import org.tallystick.codecs.entry.ShardOutcomeDecoder;
import org.tallystick.codecs.entry.ShardReceiptDecoder;
import org.tallystick.codecs.entry.ShardReleaseRequestDecoder;
import org.tallystick.codecs.entry.ShardResetRequestDecoder;
import org.tallystick.codecs.entry.ShardTransferRequestDecoder;
import org.tallystick.codecs.entry.TransferRequestDecoder;
import org.tallystick.codecs.entry.WithdrawalRequestDecoder;
import org.tallystick.codecs.internal.CommandHandler;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.PayoutSource;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.event.EventSink;
import org.tallystick.engine.event.ReportEncoder;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balance;
import org.tallystick.engine.market.Clearing;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.market.ListedInstruments;
import org.tallystick.engine.market.SettlementCycles;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.KeyedRequest;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.Session;

/** Decodes and applies the commands of {@code docs/reference/clearing.md}, and decides who may ask for them. */
final class ClearingCommands {
    /** The high half of the request key that stands for a reference; the reference is the low half. */
    static final long REFERENCE_KEY = 0x7265_6665_7265_6E63L;

    private static final String INSTRUMENT = "instrumentId";
    private static final String REFERENCE = "reference";
    private static final String TO_ACCOUNT = "toAccountId";
    private static final Problem NOT_AUTHORIZED = Problem.of(RejectReason.NOT_AUTHORIZED);
    private static final Problem MONEY_HELD = Problem.of(RejectReason.MONEY_HELD);
    private static final Problem UNSUPPORTED = new Problem(RejectReason.UNSUPPORTED, INSTRUMENT);

    private final TradingVenue venue;
    private final ListedInstruments instruments;
    private final Clearing clearing;
    private final EventSink events;
    private final ShardCommands shards;
    private final ReconcileCommands reconciliation;
    private final DepositRequestDecoder depositRequest = new DepositRequestDecoder();
    private final MarkRequestDecoder markRequest = new MarkRequestDecoder();
    private final IndexRequestDecoder indexRequest = new IndexRequestDecoder();
    private final KeyedRequest keyed = new KeyedRequest();

    // The command that is being applied.
    private Session sender;
    private DirectBuffer buffer;
    private int body;
    private int entityId;

    ClearingCommands(TradingVenue venue, EventSink events, ReportEncoder reports) {
        shards = new ShardCommands(venue, reports);
        reconciliation = new ReconcileCommands(venue, shards);
        this.venue = venue;
        this.events = events;
        instruments = venue.exchange().instruments();
        clearing = venue.exchange().clearing();
    }

    void dispatch(Session session, int templateId, DirectBuffer from, int offset) {
        sender = session;
        buffer = from;
        body = offset;
        entityId = buffer.getInt(body + CommandHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        boolean isForOwners = templateId == TransferRequestDecoder.TEMPLATE_ID
                || templateId == ShardTransferRequestDecoder.TEMPLATE_ID;
        Problem problem = isOperator() || isForOwners ? apply(templateId) : NOT_AUTHORIZED;
        if (problem == null) {
            events.adminApplied(session.id(), templateId, entityId);
        } else {
            events.commandRejected(session.id(), templateId, entityId, problem);
        }
    }

    private boolean isSiteClosed() {
        return !venue.exchange().blocks().isSiteOpen();
    }

    private boolean isOperator() {
        return venue.participants().hasRole(sender.participantId(), Participant.OPERATOR);
    }

    private <D extends MessageDecoderFlyweight> D wrap(D decoder) {
        decoder.wrap(buffer, body, decoder.sbeBlockLength(), 0);
        return decoder;
    }

    private Problem apply(int templateId) {
        return switch (templateId) {
            case AssetDefinitionDecoder.TEMPLATE_ID -> defineAsset(wrap(new AssetDefinitionDecoder()));
            case ClearedInstrumentDefinitionDecoder.TEMPLATE_ID ->
                defineInstrument(wrap(new ClearedInstrumentDefinitionDecoder()));
            case DepositRequestDecoder.TEMPLATE_ID, WithdrawalRequestDecoder.TEMPLATE_ID ->
                once(templateId, DepositRequestDecoder.BLOCK_LENGTH);
            case TransferRequestDecoder.TEMPLATE_ID -> once(templateId, TransferRequestDecoder.BLOCK_LENGTH);
            case InsuranceRequestDecoder.TEMPLATE_ID -> once(templateId, InsuranceRequestDecoder.BLOCK_LENGTH);
            case PayoutRequestDecoder.TEMPLATE_ID -> once(templateId, PayoutRequestDecoder.BLOCK_LENGTH);
            case FeeRatesRequestDecoder.TEMPLATE_ID -> setFeeRates(wrap(new FeeRatesRequestDecoder()));
            case ShardTransferRequestDecoder.TEMPLATE_ID -> once(templateId, ShardTransferRequestDecoder.BLOCK_LENGTH);
            case ShardLinkRequestDecoder.TEMPLATE_ID -> shards.link(wrap(new ShardLinkRequestDecoder()));
            case ShardDeliveryDecoder.TEMPLATE_ID -> reconciliation.deliver(wrap(new ShardDeliveryDecoder()));
            case ShardConfirmationDecoder.TEMPLATE_ID -> reconciliation.confirm(wrap(new ShardConfirmationDecoder()));
            case ShardResetRequestDecoder.TEMPLATE_ID -> shards.reset(wrap(new ShardResetRequestDecoder()));
            case ShardReceiptDecoder.TEMPLATE_ID ->
                reconciliation.receive(wrap(new ShardReceiptDecoder()), wrap(new ShardDeliveryDecoder()));
            case ShardOutcomeDecoder.TEMPLATE_ID -> reconciliation.end(wrap(new ShardOutcomeDecoder()));
            case ShardGenerationRequestDecoder.TEMPLATE_ID ->
                reconciliation.register(wrap(new ShardGenerationRequestDecoder()));
            case ShardReleaseRequestDecoder.TEMPLATE_ID ->
                reconciliation.release(sender, wrap(new ShardReleaseRequestDecoder()));
            case ShardDifferenceRequestDecoder.TEMPLATE_ID ->
                reconciliation.resolve(sender, wrap(new ShardDifferenceRequestDecoder()));
            case ShardExcessRequestDecoder.TEMPLATE_ID -> reconciliation.list(wrap(new ShardExcessRequestDecoder()));
            default -> applyToDerivative(templateId);
        };
    }

    private Problem defineAsset(AssetDefinitionDecoder message) {
        int id = entityId == NO_ID ? clearing.freeId() : entityId;
        Problem problem = clearing.defineAsset(id, message.symbol(), message.decimals());
        entityId = problem == null ? id : entityId;
        return problem;
    }

    private Problem defineInstrument(ClearedInstrumentDefinitionDecoder message) {
        return clearing.defineInstrument(
                new InstrumentDefinition(
                        entityId,
                        message.symbol(),
                        message.description(),
                        InstrumentKind.SPOT,
                        message.priceDecimals(),
                        message.qtyDecimals(),
                        message.tickSize(),
                        message.lotSize(),
                        message.minQty(),
                        message.maxQty()),
                ClearingTerms.read(message.clearing(), body + ClearedInstrumentDefinitionDecoder.BLOCK_LENGTH));
    }

    private Problem setFeeRates(FeeRatesRequestDecoder message) {
        Problem problem = venue.checkOwner(entityId, NO_ID, NO_ID);
        if (problem == null) {
            problem = clearing.feeRates().set(entityId, message.makerFeePpm(), message.takerFeePpm());
        }
        if (problem == null) {
            events.feeRatesSet(entityId, message.makerFeePpm(), message.takerFeePpm());
        }
        return problem;
    }

    /** Applies a payment, unless its reference is known. That is the last field of each. */
    private Problem once(int templateId, int blockLength) {
        long reference = buffer.getLong(body + blockLength - Long.BYTES, ByteOrder.LITTLE_ENDIAN);
        if (reference == NewOrder.ABSENT) {
            return pay(templateId, reference);
        }
        long bodyHash = Xxh64.hash(
                buffer,
                body + CommandHeaderDecoder.ENCODED_LENGTH,
                blockLength - CommandHeaderDecoder.ENCODED_LENGTH,
                templateId);
        keyed.participantId = sender.participantId();
        keyed.keyHigh = REFERENCE_KEY;
        keyed.keyLow = reference;
        venue.requests().expire(clearing.nowNs(), venue.genesis().maxWorkPerStep());
        boolean hasKey = venue.requests().find(keyed);
        boolean isLasting = venue.references().isInForce();
        // A client can send any request key, so a key alone does not prove that a payment was booked.
        if (isLasting ? venue.references().contains(keyed.participantId, reference) : hasKey) {
            RejectReason compared =
                    keyed.bodyHash == bodyHash ? RejectReason.DUPLICATE_REQUEST : RejectReason.REQUEST_KEY_REUSED;
            return new Problem(hasKey ? compared : RejectReason.REFERENCE_TOO_OLD, REFERENCE);
        }
        Problem problem = isLasting ? payAndKeepReference(templateId, reference) : pay(templateId, reference);
        if (problem == null && !hasKey) {
            keyed.bodyHash = bodyHash;
            keyed.timeNs = clearing.nowNs();
            keyed.templateId = templateId;
            keyed.eventSeq = events.eventSeq();
            keyed.createdId = NewOrder.ABSENT;
            keyed.reason = RejectReason.NONE;
            venue.requests().add(keyed);
        }
        return problem;
    }

    private Problem payAndKeepReference(int templateId, long reference) {
        if (!venue.references().hasRoom(sender.participantId(), reference, clearing.nowNs())) {
            return new Problem(RejectReason.BOUND_REACHED, REFERENCE);
        }
        Problem problem = pay(templateId, reference);
        if (problem == null) {
            venue.references().add(sender.participantId(), reference, clearing.nowNs());
        }
        return problem;
    }

    /** An upgrade to rules that keep references takes over those that are still among the request keys. */
    static void upgradeReferences(TradingVenue venue, Rules next) {
        boolean wasInForce = venue.references().isInForce();
        venue.references().follow(next);
        if (!wasInForce && venue.references().isInForce()) {
            venue.requests().forEach(key -> {
                if (key.keyHigh == REFERENCE_KEY
                        && key.reason == RejectReason.NONE
                        && CommandHandler.of(key.templateId) == CommandHandler.CLEARING) {
                    venue.references().takeOver(key.participantId, key.keyLow, key.timeNs);
                }
            });
        }
    }

    private Problem pay(int templateId, long reference) {
        Asset asset = clearing.ledger().assets().get(entityId);
        if (templateId == InsuranceRequestDecoder.TEMPLATE_ID || templateId == PayoutRequestDecoder.TEMPLATE_ID) {
            return payWithPool(templateId, asset, reference);
        }
        if (asset == null) {
            return new Problem(
                    instruments.get(entityId) == null ? RejectReason.UNKNOWN_ASSET : RejectReason.UNSUPPORTED,
                    "assetId");
        }
        // A withdrawal has the fields of a deposit, and a transfer begins as they do.
        DepositRequestDecoder message = wrap(depositRequest);
        int ownerId = venue.accounts().ownerOf(message.accountId());
        if (ownerId == 0 || ownerId != sender.participantId() && !isOperator()) {
            return new Problem(ownerId == 0 ? RejectReason.UNKNOWN_ACCOUNT : RejectReason.NOT_OWNER, "accountId");
        }
        if (templateId != DepositRequestDecoder.TEMPLATE_ID
                && venue.exchange().blocks().isMoneyHeld(ownerId)) {
            return MONEY_HELD;
        }
        Problem frozen = venue.checkUnfrozen(message.accountId(), "accountId");
        if (frozen != null) {
            return frozen;
        }
        return switch (templateId) {
            case DepositRequestDecoder.TEMPLATE_ID ->
                clearing.payments().deposit(asset, message.accountId(), message.amount(), reference);
            case WithdrawalRequestDecoder.TEMPLATE_ID ->
                clearing.payments().withdraw(asset, message.accountId(), message.amount(), reference, isSiteClosed());
            case ShardTransferRequestDecoder.TEMPLATE_ID ->
                shards.send(sender, asset, wrap(new ShardTransferRequestDecoder()));
            default -> transfer(asset, ownerId, wrap(new TransferRequestDecoder()));
        };
    }

    private Problem transfer(Asset asset, int ownerId, TransferRequestDecoder message) {
        int receiverId = venue.accounts().ownerOf(message.toAccountId());
        if (receiverId != ownerId) {
            return new Problem(receiverId == 0 ? RejectReason.UNKNOWN_ACCOUNT : RejectReason.NOT_OWNER, TO_ACCOUNT);
        }
        Problem frozen = venue.checkUnfrozen(message.toAccountId(), TO_ACCOUNT);
        if (frozen != null) {
            return frozen;
        }
        return message.accountId() == message.toAccountId()
                ? new Problem(RejectReason.BAD_VALUE, TO_ACCOUNT)
                : clearing.payments()
                        .transfer(
                                asset,
                                message.accountId(),
                                message.toAccountId(),
                                message.amount(),
                                message.reference(),
                                isSiteClosed());
    }

    /** The asset is null where the command names a derivative. */
    private Problem payWithPool(int templateId, Asset named, long reference) {
        Problem problem = named == null ? checkDerivative() : null;
        if (problem != null) {
            return problem;
        }
        Asset asset = named == null ? instruments.get(entityId).cleared().quote() : named;
        Balance pool = named == null ? asset.pools().get(entityId) : asset.commonPool();
        int instrumentId = named == null ? entityId : NO_ID;
        if (templateId == InsuranceRequestDecoder.TEMPLATE_ID) {
            return clearing.payments()
                    .insure(
                            asset,
                            pool,
                            instrumentId,
                            wrap(new InsuranceRequestDecoder()).amount(),
                            reference);
        }
        if (venue.exchange().blocks().isMoneyHeld()) {
            return MONEY_HELD;
        }
        PayoutRequestDecoder message = wrap(new PayoutRequestDecoder());
        boolean takesFees = message.source() == PayoutSource.FEES;
        return takesFees && named == null
                ? UNSUPPORTED
                : clearing.payments()
                        .payOut(asset, takesFees ? asset.fees() : pool, instrumentId, message.amount(), reference);
    }

    private Problem checkDerivative() {
        RejectReason reason = instruments.refusalOf(entityId);
        if (reason != RejectReason.NONE) {
            return new Problem(reason, INSTRUMENT);
        }
        return instruments.get(entityId).isDerivative() ? null : UNSUPPORTED;
    }

    private Problem applyToDerivative(int templateId) {
        Problem problem = checkDerivative();
        if (problem != null) {
            return problem;
        }
        Instrument instrument = instruments.get(entityId);
        // A settlement cycle would judge accounts by balances that are not known yet.
        if (venue.exchange().blocks().isMoneyHeld()
                && templateId != PriceGuardRequestDecoder.TEMPLATE_ID
                && templateId != LiquidationBudgetRequestDecoder.TEMPLATE_ID) {
            return MONEY_HELD;
        }
        SettlementCycles cycles = clearing.cycles();
        return switch (templateId) {
            case MarkRequestDecoder.TEMPLATE_ID ->
                cycles.mark(instrument, wrap(markRequest).price());
            case IndexRequestDecoder.TEMPLATE_ID ->
                cycles.index(instrument, wrap(indexRequest).price());
            case FundingRequestDecoder.TEMPLATE_ID ->
                cycles.fund(instrument, wrap(new FundingRequestDecoder()).rate());
            case MarginTermsRequestDecoder.TEMPLATE_ID ->
                cycles.replaceTerms(instrument, MarginTerms.read(wrap(new MarginTermsRequestDecoder())));
            case LiquidationBudgetRequestDecoder.TEMPLATE_ID ->
                clearing.setBudget(
                        instrument.cleared(),
                        wrap(new LiquidationBudgetRequestDecoder()).amount());
            case PriceGuardRequestDecoder.TEMPLATE_ID -> {
                clearing.setPriceGuard(
                        instrument.cleared(),
                        wrap(new PriceGuardRequestDecoder()).maxJump());
                yield null;
            }
            case LiquidationFeeRequestDecoder.TEMPLATE_ID ->
                clearing.setLiquidationFee(
                        instrument.cleared(),
                        wrap(new LiquidationFeeRequestDecoder()).liquidationFeePpm());
            case FundingTermsRequestDecoder.TEMPLATE_ID -> {
                FundingTermsRequestDecoder message = wrap(new FundingTermsRequestDecoder());
                yield clearing.setFundingTerms(
                        instrument.cleared(), message.fundingPeriodMs(), message.fundingIntervalMs());
            }
            case BasisRequestDecoder.TEMPLATE_ID -> {
                BasisRequestDecoder message = wrap(new BasisRequestDecoder());
                yield clearing.setBasis(instrument.cleared(), message.basisPpm(), message.maxBasisPpm());
            }
            case PriceConfirmationRequestDecoder.TEMPLATE_ID ->
                cycles.confirm(
                        instrument, wrap(new PriceConfirmationRequestDecoder()).price());
            case FinalPriceRequestDecoder.TEMPLATE_ID ->
                cycles.expire(instrument, wrap(new FinalPriceRequestDecoder()).price());
            default -> Problem.of(RejectReason.UNKNOWN_TEMPLATE);
        };
    }
}
