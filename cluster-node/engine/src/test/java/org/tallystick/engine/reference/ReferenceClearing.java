package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;
import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceContract.MILLION;
import static org.tallystick.engine.reference.ReferenceContract.big;
import static org.tallystick.engine.reference.ReferenceContract.share;

import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.reference.ReferenceLedger.Cause;
import org.tallystick.engine.reference.ReferenceLedger.Place;

/** What trades and busts do to money and positions: section 6 of {@code docs/reference/clearing.md}. */
final class ReferenceClearing {
    private record Fees(BigInteger buy, BigInteger sell) {}

    private final ReferenceMarket market;

    /** The last {@code FeeRatesRequest} of each participant. */
    private final Map<Integer, Fields> ownRates = new HashMap<>();

    private final Map<Long, Fees> feesOfTrades = new HashMap<>();

    ReferenceClearing(ReferenceMarket market) {
        this.market = market;
    }

    void setRates(Fields command) {
        market.customers.named(command, "participantId");
        long taker = command.number("takerFeePpm", 0);
        blameIf(taker < 0 || taker > MILLION, RejectReason.BAD_VALUE, "takerFeePpm", MILLION);
        blameIf(Math.abs(command.number("makerFeePpm", 0)) > MILLION, RejectReason.BAD_VALUE, "makerFeePpm", MILLION);
        ownRates.put(command.id("participantId"), command);
        market.tell(command.renamed("FeeRatesSet"));
    }

    /** The rate of that name which a participant pays. */
    long rate(ReferenceContract contract, int participantId, String name) {
        return Math.min(
                contract.terms.number(name),
                ownRates.getOrDefault(participantId, contract.terms).number(name, MILLION));
    }

    /** Follows the event of a trade at once. */
    void traded(Event.Trade trade, ReferenceOrder buy, ReferenceOrder sell) {
        ReferenceInstrument instrument = market.instrumentOf(buy);
        if (instrument.contract == null) {
            return;
        }
        int afterTrade = market.events.size();
        ReferenceFees rounded = market.isVersion7() ? new ReferenceFees(market, trade, buy, sell) : null;
        market.funds.hold(buy);
        market.funds.hold(sell);
        exchange(trade, false);
        market.reduceOnly.noteAccountsOf(trade);
        if (!isOfHouse(trade)) {
            instrument.contract.lastPrice = trade.price();
        }
        Fees fees;
        if (rounded != null) {
            rounded.pay();
            fees = new Fees(rounded.paidBy(buy), rounded.paidBy(sell));
        } else if (trade.aggressor() == AggressorSide.NONE) {
            fees = new Fees(payMean(trade, buy), payMean(trade, sell));
        } else if (trade.aggressor() == AggressorSide.BUY) {
            BigInteger taker = payTaker(trade, buy);
            fees = new Fees(taker, payMaker(trade, sell, taker));
        } else {
            BigInteger taker = payTaker(trade, sell);
            fees = new Fees(payMaker(trade, buy, taker), taker);
        }
        feesOfTrades.put(trade.tradeId(), fees);
        if (fees.buy.signum() != 0 || fees.sell.signum() != 0) {
            market.events.add(
                    afterTrade,
                    new Event.Told(Fields.of("fees").with("buyFee", fees.buy).with("sellFee", fees.sell)));
        }
        report(buy, fees.buy);
        report(sell, fees.sell);
    }

    private void report(ReferenceOrder order, BigInteger fee) {
        if (fee.signum() != 0) {
            market.report(
                    order.request.sessionId(),
                    Fields.of("fee").with("orderId", order.id).with("fee", fee));
        }
    }

    private static boolean isOfHouse(Event.Trade trade) {
        return trade.buy().accountId() == VenueAccess.HOUSE || trade.sell().accountId() == VenueAccess.HOUSE;
    }

    private ReferenceContract contractOf(Event.Trade trade) {
        return market.instruments.get(trade.instrumentId()).contract;
    }

    private BigInteger valueOf(Event.Trade trade) {
        return contractOf(trade).value(big(trade.quantity()), trade.price());
    }

    /** Books a trade without its fees, or the opposite trade. */
    private void exchange(Event.Trade trade, boolean busts) {
        ReferenceInstrument instrument = market.instruments.get(trade.instrumentId());
        ReferenceContract contract = instrument.contract;
        int buyer = trade.buy().accountId();
        int seller = trade.sell().accountId();
        if (!contract.isDerivative()) {
            int gets = busts ? seller : buyer;
            int gives = busts ? buyer : seller;
            int base = contract.baseAssetId();
            int quote = contract.quoteAssetId;
            Cause cause = new Cause(busts ? TransferKind.BUST : TransferKind.TRADE, instrument.id, trade.tradeId());
            market.ledger.move(contract.base(trade.quantity()), Place.cash(base, gives), Place.cash(base, gets), cause);
            market.ledger.move(valueOf(trade), Place.cash(quote, gets), Place.cash(quote, gives), cause);
        } else if (buyer != seller) {
            BigInteger bought = big(busts ? -trade.quantity() : trade.quantity());
            Fields why = Fields.of("PositionChanged")
                    .with("price", trade.price())
                    .with("tradeId", trade.tradeId())
                    .with("positionCause", busts ? PositionCause.BUST : PositionCause.TRADE);
            changePosition(instrument, buyer, bought, why);
            changePosition(instrument, seller, bought.negate(), why);
            if (market.keepsCover()) {
                contract.lastSessions.put(buyer, trade.buy().sessionId());
                contract.lastSessions.put(seller, trade.sell().sessionId());
            }
        }
    }

    /** The session that hears of the end of a position. */
    int sessionOf(ReferenceContract contract, int account) {
        market.noteIf(!contract.lastSessions.containsKey(account), RareCase.REPORT_TO_HIGHEST_SESSION);
        return contract.lastSessions.getOrDefault(
                account,
                VenueAccess.sessionOf(account) == VenueAccess.TRADER
                        ? VenueAccess.SESSIONS
                        : VenueAccess.sessionOf(account));
    }

    /** The event that is given has the price and the cause. */
    void changePosition(ReferenceInstrument derivative, int accountId, BigInteger change, Fields why) {
        ReferenceContract contract = derivative.contract;
        ReferencePosition position = contract.position(accountId).traded(contract, change, why.number("price"));
        contract.position(accountId, position);
        if (position.quantity().abs().compareTo(ReferenceContract.GREATEST) > 0) {
            market.note(RareCase.POSITION_BEYOND_63_BITS);
        }
        market.tell(why.with("instrumentId", derivative.id)
                .with("accountId", accountId)
                .with("change", change)
                .with("position", position.quantity())
                .with("settledValue", position.settledValue())
                .with("cost", position.cost()));
    }

    private BigInteger payTaker(Event.Trade trade, ReferenceOrder order) {
        long rate = order.request.accountId() == VenueAccess.HOUSE
                ? 0
                : rate(contractOf(trade), order.participantId(), "takerFeePpm");
        return pay(trade, order, share(valueOf(trade), rate, MILLION, RoundingMode.UP));
    }

    private BigInteger payMean(Event.Trade trade, ReferenceOrder order) {
        long both = rate(contractOf(trade), order.participantId(), "takerFeePpm")
                + rate(contractOf(trade), order.participantId(), "makerFeePpm");
        return pay(trade, order, share(valueOf(trade), Math.max(0, both), 2 * MILLION, RoundingMode.UP));
    }

    private BigInteger payMaker(Event.Trade trade, ReferenceOrder order, BigInteger takerPaid) {
        long rate = rate(contractOf(trade), order.participantId(), "makerFeePpm");
        if (rate >= 0) {
            return pay(trade, order, share(valueOf(trade), rate, MILLION, RoundingMode.UP));
        }
        BigInteger rebate = share(valueOf(trade), -rate, MILLION, RoundingMode.DOWN);
        if (rebate.compareTo(takerPaid) > 0) {
            market.note(RareCase.REBATE_CUT);
            rebate = takerPaid;
        }
        return payRebate(trade, order, rebate);
    }

    /** Returns the rebate as a negative fee. */
    BigInteger payRebate(Event.Trade trade, ReferenceOrder order, BigInteger rebate) {
        int asset = contractOf(trade).quoteAssetId;
        market.ledger.move(
                rebate,
                Place.of(asset, LedgerAccount.FEES),
                Place.cash(asset, order.request.accountId()),
                new Cause(TransferKind.REBATE, trade.instrumentId(), trade.tradeId()));
        return rebate.negate();
    }

    /** Returns what was paid of a fee. */
    BigInteger pay(Event.Trade trade, ReferenceOrder order, BigInteger fee) {
        int asset = contractOf(trade).quoteAssetId;
        int account = order.request.accountId();
        BigInteger paid = fee;
        if (contractOf(trade).isDerivative()) {
            ReferenceMargins margins = ReferenceMargins.of(market, account, asset);
            paid = fee.min(margins.cash().subtract(margins.unsettledLosses()).max(ZERO));
            if (market.keepsCover() && paid.signum() > 0) {
                BigInteger most = margins.cashLessStresses().max(ZERO);
                market.noteIf(most.compareTo(paid) < 0, RareCase.FEE_CUT_BY_STRESS);
                paid = fee.min(most);
            }
        }
        if (!paid.equals(fee)) {
            market.note(RareCase.FEE_CUT);
        }
        market.ledger.move(
                paid,
                Place.cash(asset, account),
                Place.of(asset, LedgerAccount.FEES),
                new Cause(TransferKind.FEE, trade.instrumentId(), trade.tradeId()));
        return paid;
    }

    /** Books the bust on trial, and takes it back. */
    void checkBust(Event.Trade trade) {
        ReferenceContract contract = contractOf(trade);
        if (contract == null) {
            return;
        }
        int buyer = trade.buy().accountId();
        int seller = trade.sell().accountId();
        ReferenceInstrument instrument = market.instruments.get(trade.instrumentId());
        blameIf(trade.price() % instrument.tick != 0, RejectReason.PRICE_OFF_TICK, "tradeId");
        blameIf(trade.quantity() % instrument.lot != 0, RejectReason.QUANTITY_OFF_LOT, "tradeId");
        blameIf(isOfHouse(trade), RejectReason.UNSUPPORTED, "tradeId");
        blameIf(market.debts.followed(trade), RejectReason.LOSS_UNPAID, "tradeId");
        refuseIf(buyer != seller && !market.funds.hasRoom(instrument, buyer, seller), RejectReason.BOUND_REACHED);
        Map<Place, BigInteger> balances = Map.copyOf(market.ledger.balances);
        List<ReferencePosition> positions = List.of(contract.position(buyer), contract.position(seller));
        Map<Integer, Integer> sessions = Map.copyOf(contract.lastSessions);
        int events = market.events.size();

        Fees paid = feesOfTrades.get(trade.tradeId());
        boolean lacksMoney = market.ledger
                                .balance(Place.cash(contract.quoteAssetId, buyer))
                                .add(paid.buy)
                                .signum()
                        < 0
                || market.ledger
                                .balance(Place.cash(contract.quoteAssetId, seller))
                                .add(paid.sell)
                                .signum()
                        < 0;
        Map<ReferenceMargins, BigInteger> locked = lockedAvailable(trade);
        bust(trade);
        boolean spendsLocked = locked.entrySet().stream()
                .anyMatch(each -> each.getKey().available().compareTo(each.getValue()) < 0);
        lacksMoney |= market.ledger
                        .balance(Place.of(contract.quoteAssetId, LedgerAccount.FEES))
                        .signum()
                < 0;
        for (int asset : contract.assetIds()) {
            lacksMoney |= ReferenceMargins.of(market, buyer, asset).available().signum() < 0
                    || ReferenceMargins.of(market, seller, asset).available().signum() < 0;
        }

        market.events.subList(events, market.events.size()).clear();
        contract.position(buyer, positions.get(0));
        contract.position(seller, positions.get(1));
        contract.lastSessions.clear();
        contract.lastSessions.putAll(sessions);
        market.ledger.balances.clear();
        market.ledger.balances.putAll(balances);
        blameIf(lacksMoney, RejectReason.INSUFFICIENT_FUNDS, "tradeId");
        blameIf(spendsLocked, RejectReason.STALE_PRICE, "tradeId");
    }

    /** How much of their available balances stale prices lock for a trade's accounts. */
    private Map<ReferenceMargins, BigInteger> lockedAvailable(Event.Trade trade) {
        Map<ReferenceMargins, BigInteger> locked = new HashMap<>();
        for (int asset : contractOf(trade).assetIds()) {
            for (Event.TradeSide side : List.of(trade.buy(), trade.sell())) {
                ReferenceMargins margins = ReferenceMargins.of(market, side.accountId(), asset);
                if (market.isFirm()) {
                    locked.put(margins, margins.available().min(new ReferenceLocks(margins).ofStalePrices()));
                } else if (margins.isLocked()) {
                    locked.put(margins, margins.available());
                }
            }
        }
        return locked;
    }

    /** What a side has paid for a trade; 0 in an instrument that is not cleared. */
    long feeOf(Event.Trade trade, Side side) {
        Fees paid = feesOfTrades.get(trade.tradeId());
        return paid == null ? 0 : (side == Side.BUY ? paid.buy : paid.sell).longValueExact();
    }

    void bust(Event.Trade trade) {
        if (contractOf(trade) == null) {
            return;
        }
        int asset = contractOf(trade).quoteAssetId;
        Fees paid = feesOfTrades.get(trade.tradeId());
        Place fees = Place.of(asset, LedgerAccount.FEES);
        Place buyer = Place.cash(asset, trade.buy().accountId());
        Place seller = Place.cash(asset, trade.sell().accountId());
        boolean isNet = market.rulesVersion >= 7;
        Cause back = new Cause(isNet ? TransferKind.REBATE : TransferKind.BUST, trade.instrumentId(), trade.tradeId());
        Cause refund = new Cause(isNet ? TransferKind.FEE : TransferKind.BUST, trade.instrumentId(), trade.tradeId());
        market.ledger.move(paid.buy.negate().max(ZERO), buyer, fees, back);
        market.ledger.move(paid.sell.negate().max(ZERO), seller, fees, back);
        market.ledger.move(paid.buy.max(ZERO), fees, buyer, refund);
        market.ledger.move(paid.sell.max(ZERO), fees, seller, refund);
        exchange(trade, true);
    }
}
