package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.codecs.types.TradingPhase;

/** The commands that version 3 of the rules has added. Halts and busts are here: section 8 of {@code docs/reference/protection.md}. */
record ReferenceControls(ReferenceMarket market, ReferenceQuotes quotes) {
    private static final long REOPENING_SECONDS = 60;

    void apply(int sender, Fields command) {
        blameIf(
                !market.keepsCover() && "POSITION".equals(command.text("limitKind")),
                RejectReason.BAD_ENUM,
                "limitKind");
        refuseIf(!market.isFair() && "MMP".equals(command.text("list")), RejectReason.BAD_ENUM);
        switch (command.message()) {
            case "NewAlert" -> checkAlert(sender, command);
            case "MassQuote" -> quotes.enter(sender, command);
            case "MmpRequest" -> market.makers.set(sender, command);
            case "MmpGroupRequest" -> market.makers.group(sender, command);
            case "MmpResetRequest" -> market.makers.reset(sender, command);
            case "MassCancelRequest" -> market.massCancels.massCancel(sender, command);
            case "BlockRequest" -> market.massCancels.setStatus(sender, command, TraderStatus.BLOCKED);
            case "KillRequest" -> market.massCancels.setStatus(sender, command, TraderStatus.KILLED);
            case "ListRequest" ->
                list(sender, command.choice("list", ListKind.class)).forEach(entry -> market.report(sender, entry));
            case "DepositRequest", "WithdrawalRequest", "TransferRequest", "InsuranceRequest", "PayoutRequest" ->
                market.payments.pay(sender, command);
            default -> {
                refuseIf(!market.customers.isOperator(sender), RejectReason.NOT_AUTHORIZED);
                operate(sender, command);
            }
        }
    }

    private void operate(int sender, Fields command) {
        switch (command.message()) {
            case "ReleaseRequest" -> market.massCancels.setStatus(sender, command, TraderStatus.ACTIVE);
            case "LimitRequest" -> market.limits.set(command);
            case "SharesRequest" -> market.quotas.set(command);
            case "CalendarRequest" -> market.schedules.setCalendar(command);
            case "ScheduleRequest" -> market.schedules.follow(command);
            case "StepRequest" -> market.schedules.override(command);
            case "ProtectionRequest" ->
                ReferenceChecks.instrument(market, command).protection.set(market, command);
            case "ReferencePriceRequest" -> setReferencePrice(command);
            case "AuctionEndRequest" -> endAuction(command);
            case "HaltRequest" -> halt(command);
            case "ResumeRequest" -> resume(command);
            case "TradeBustRequest" -> bust(command);
            case "AssetDefinition" -> new ReferenceDefinitions(market).defineAsset(command);
            case "ClearedInstrumentDefinition" -> new ReferenceDefinitions(market).defineInstrument(command);
            case "FeeRatesRequest" -> market.clearing.setRates(command);
            case "MarkRequest" -> market.marks.mark(command);
            case "IndexRequest" -> market.marks.index(command);
            case "PriceConfirmationRequest" -> market.marks.confirm(command);
            case "PriceGuardRequest" -> market.marks.setGuard(command);
            case "MarginTermsRequest" -> market.marks.setTerms(command);
            case "LiquidationBudgetRequest" -> market.marks.setBudget(command);
            case "FundingRequest" -> market.funding.fund(command);
            case "LiquidationFeeRequest" -> new ReferenceSettlementTerms(market).setFee(command);
            case "FundingTermsRequest" -> new ReferenceSettlementTerms(market).setFunding(command);
            case "BasisRequest" -> new ReferenceSettlementTerms(market).setBasis(command);
            case "FinalPriceRequest" -> market.marks.expire(command);
            default -> change(sender, command);
        }
    }

    private void change(int sender, Fields command) {
        switch (command.message()) {
            case "InstrumentDefinition" -> new ReferenceDefinitions(market).defineUncleared(command);
            case "ParticipantDefinition" -> market.customers.defineParticipant(command);
            case "AccountDefinition" -> market.customers.defineAccount(command);
            case "AmendRequest", "RenameRequest" -> new ReferenceAmendment(market, command).apply();
            case "DelistRequest" -> market.listings.delist(command);
            case "RolesRequest" -> market.customers.setRoles(sender, command);
            case "RepresentRequest" -> market.customers.represent(command, true);
            case "UnrepresentRequest" -> market.customers.represent(command, false);
            case "FreezeRequest" -> market.massCancels.freeze(sender, command);
            case "UnfreezeRequest" -> market.massCancels.unfreeze(command);
            case "AccountClosureRequest" -> market.customers.closeAccount(command);
            case "ParticipantClosureRequest" -> market.customers.closeParticipant(sender, command);
            case "CapacityRequest" -> market.capacities.set(command);
            default -> throw new IllegalArgumentException("the reference does not know " + command);
        }
    }

    /** The reference keeps no alerts. Flows have them because the engine's snapshots must survive their instruments and accounts. */
    private void checkAlert(int sender, Fields command) {
        RejectReason denied = market.customers.checkAccess(sender, command.id("accountId"));
        refuseIf(denied != RejectReason.NONE, denied);
        ReferenceChecks.checkPrice(
                ReferenceChecks.instrument(market, command.id("instrumentId")), command.number("price"), null);
    }

    /** Limits and blocks are as the operator sees them. */
    private List<Fields> list(int sender, ListKind kind) {
        ReferenceMoneyLists money = new ReferenceMoneyLists(market, VenueAccess.participantOf(sender));
        return switch (kind) {
            case LIMITS -> market.limits.list();
            case BLOCKS -> market.massCancels.list();
            case FREEZES ->
                market.massCancels.frozen.stream()
                        .map(owner -> owner.in("ListedFreeze"))
                        .toList();
            case DIRECTORY -> List.of(market.customers.directory());
            case MMP -> market.makers.list(VenueAccess.participantOf(sender));
            case ASSETS -> money.assets();
            case CLEARING -> money.clearing();
            case BALANCES -> money.balances();
            case POSITIONS -> money.positions();
            default -> protections();
        };
    }

    private List<Fields> protections() {
        List<Fields> entries = new ArrayList<>();
        for (ReferenceInstrument instrument : market.instruments.values()) {
            ReferenceTimetable timetable = instrument.timetable;
            if (instrument.protection.isOn() || timetable.calendar != null || timetable.auctionEnd != null) {
                entries.add(timetable
                        .shownIn(instrument.protection.listed(), instrument.phase, market.rulesVersion)
                        .with("calendar", timetable.calendar)
                        .with("calendarEnd", timetable.steps.isEmpty() ? null : timetable.steps.lastKey()));
            }
        }
        return entries;
    }

    private void setReferencePrice(Fields command) {
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, command);
        long price = command.number("price");
        blameIf(price <= 0 && instrument.kind != InstrumentKind.SPREAD, RejectReason.PRICE_NOT_POSITIVE, "price");
        blameIf(price % instrument.tick != 0, RejectReason.PRICE_OFF_TICK, "price");
        instrument.protection.setReferences(market, price);
        if (market.isFair()) {
            new ReferenceCurrentPrice(market, instrument).given(price);
        }
    }

    private void endAuction(Fields command) {
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, command);
        refuseIf(!instrument.isCall(), RejectReason.NOT_ALLOWED_IN_PHASE);
        refuseIf(market.isBehind(instrument) || instrument.expiring, RejectReason.WORK_PENDING);
        TradingPhase usual =
                instrument.phase == TradingPhase.CLOSING_AUCTION ? TradingPhase.CLOSED : TradingPhase.CONTINUOUS;
        market.phases.leaveCall(
                instrument, Objects.requireNonNullElse(command.choice("phase", TradingPhase.class), usual), null);
        market.schedules.tellNext(instrument);
    }

    private void halt(Fields command) {
        if (command.has("instrumentId")) {
            halt(ReferenceChecks.instrument(market, command));
            return;
        }
        for (ReferenceInstrument instrument : market.instruments.values()) {
            if (!instrument.timetable.haltedByOperator
                    && (instrument.phase != TradingPhase.CLOSED || instrument.timetable.calendar != null)) {
                halt(instrument);
            }
        }
    }

    private void halt(ReferenceInstrument instrument) {
        market.phases.enter(instrument, TradingPhase.HALTED, null, null);
        market.schedules.tellNext(instrument);
    }

    private void resume(Fields command) {
        if (command.has("instrumentId")) {
            ReferenceInstrument instrument = ReferenceChecks.instrument(market, command);
            refuseIf(instrument.phase != TradingPhase.HALTED, RejectReason.NOT_ALLOWED_IN_PHASE);
            refuseIf(instrument.expiring, RejectReason.WORK_PENDING);
        }
        for (ReferenceInstrument instrument : market.instruments.values()) {
            if (command.number("instrumentId", instrument.id) == instrument.id
                    && instrument.phase == TradingPhase.HALTED
                    && !instrument.expiring) {
                resume(instrument, command);
            }
        }
    }

    private void resume(ReferenceInstrument instrument, Fields command) {
        TradingPhase scheduled = instrument.timetable.scheduledPhase;
        if (scheduled != null && scheduled != TradingPhase.CONTINUOUS) {
            market.note(RareCase.RESUMED_INTO_SCHEDULED_PHASE);
            market.phases.enter(instrument, scheduled, null, null);
            instrument.timetable.haltedByOperator = false;
            market.schedules.tellNext(instrument);
        } else {
            market.phases.enter(instrument, TradingPhase.REOPENING_AUCTION, null, null);
            long usual = instrument.protection.settings.number("auctionSeconds", REOPENING_SECONDS);
            market.schedules.endAfter(instrument, command.number("auctionSeconds", usual), PhaseReason.AUCTION_END);
        }
    }

    private void bust(Fields command) {
        ReferenceInstrument instrument = ReferenceChecks.instrument(market, command);
        Event.Trade trade = market.recentTrades.get(command.number("tradeId"));
        blameIf(trade == null || trade.instrumentId() != instrument.id, RejectReason.UNKNOWN_TRADE, "tradeId");
        boolean isOfClosed = market.customers.isClosed(trade.buy().accountId())
                || market.customers.isClosed(trade.sell().accountId());
        blameIf(market.noteIf(isOfClosed, RareCase.BUST_OF_CLOSED_ACCOUNT), RejectReason.UNKNOWN_TRADE, "tradeId");
        blameIf(market.bustedTrades.contains(trade.tradeId()), RejectReason.ALREADY_BUSTED, "tradeId");
        market.clearing.checkBust(trade);
        market.bustedTrades.add(trade.tradeId());
        market.limits.busted(trade.tradeId());
        Fields busted = command.with("price", trade.price()).with("quantity", trade.quantity());
        market.tell(busted.renamed("TradeBusted")
                .with("buyOrderId", trade.buy().orderId())
                .with("sellOrderId", trade.sell().orderId())
                .with("buyClOrdId", trade.buy().clOrdId())
                .with("sellClOrdId", trade.sell().clOrdId())
                .with("buyAccountId", trade.buy().accountId())
                .with("sellAccountId", trade.sell().accountId())
                .with("buyFee", refundedFee(trade, Side.BUY))
                .with("sellFee", refundedFee(trade, Side.SELL)));
        market.clearing.bust(trade);
        market.reduceOnly.noteAccountsOf(trade);
        if (market.isFair()) {
            market.reduceOnly.followAll(RareCase.FOLLOWS_POSITION);
            new ReferenceCurrentPrice(market, instrument).busted(trade);
        }
        for (Side side : List.of(Side.BUY, Side.SELL)) {
            Event.TradeSide order = side == Side.BUY ? trade.buy() : trade.sell();
            market.report(
                    order.sessionId(),
                    busted.renamed("TradeBustReport")
                            .with("orderId", order.orderId())
                            .with("clOrdId", order.clOrdId())
                            .with("accountId", order.accountId())
                            .with("side", side)
                            .with("fee", refundedFee(trade, side)));
        }
    }

    /** Null before version 7. */
    private Long refundedFee(Event.Trade trade, Side side) {
        return market.rulesVersion >= 7 ? market.clearing.feeOf(trade, side) : null;
    }
}
