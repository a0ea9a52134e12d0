package org.tallystick.archive.query;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MarginTermsSetDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireSchema;

/**
 * What a settlement cycle did to the account that one of its events is about, in sentences. It keeps only a few events
 * of the cycle.
 */
final class RunStory implements EventHandler {
    private static final Set<String> OF_ACCOUNTS =
            Set.of("ClosedOut", "Deleveraged", "MarginCalled", "LossUnpaid", "HaircutApplied");
    private static final Set<String> CAUSED_BY_RUNS =
            Set.of("CLOSE_OUT", "DELEVERAGED", "DELEVERAGING", "INSUFFICIENT_FUNDS", "SETTLEMENT", "FUNDING", "REFUND");
    private static final String ACCOUNT = "accountId";
    private static final String POSITION = "position";

    private final FoundEvent asked;
    private final Names names;
    private final MessageLines lines;
    private final long accountId;

    /**
     * The last event of each kind that concerns the settlement cycle as a whole, the account or the liquidation
     * account. Of liquidation orders, it is the first.
     */
    private final Map<Part, FoundEvent> parts = new EnumMap<>(Part.class);

    private final SettlementTerms settlementTerms;
    private Contract contract;
    private FrameHeaderDecoder header;
    private long cancelledOrders;
    private long calledOrders;
    private long deleveraged;

    /** The account's place among the deleveraged ones, from 1. */
    private long rank;

    private long closedOut;
    private long houseOrders;
    private long houseTrades;
    private BigInteger houseQuantity = BigInteger.ZERO;
    private boolean isOver;

    private enum Part {
        MARK,
        PAYMENT,
        UNPAID,
        HAIRCUT,
        SUMS,
        CLOSE_OUT,
        TO_POOL,
        REFUND,
        DEBT,
        MARGIN_CALL,
        HOUSE_ORDER,
        HOUSE_POSITION,
        DELEVERAGING,
        LIQUIDATION_END
    }

    private RunStory(
            FoundEvent asked, Names names, long accountId, Contract contract, SettlementTerms settlementTerms) {
        this.settlementTerms = settlementTerms;
        this.contract = contract;
        this.asked = asked;
        this.names = names;
        this.lines = new MessageLines(WireSchema.events(), names);
        this.accountId = accountId;
    }

    /** No sentence for an event that no run caused, or that is about no account. Contract and terms are those before the transaction. */
    static List<String> of(NodeSource node, FoundEvent asked, Names names, Contract contract, SettlementTerms terms) {
        Long account = first(asked, FoundEvent::number, ACCOUNT, "fromAccountId", "toAccountId");
        String cause = first(asked, FoundEvent::word, "reason", "positionCause", "transferKind");
        boolean mayBeOfRun = OF_ACCOUNTS.contains(asked.at().event())
                || cause != null
                        && CAUSED_BY_RUNS.contains(cause)
                        && !asked.at().event().endsWith("Rejected");
        if (!mayBeOfRun || account == null || account == Contract.HOUSE) {
            return List.of();
        }
        RunStory story = new RunStory(asked, names, account, contract, terms);
        try (EventReader reader = new EventReader(node, story)) {
            reader.seekLogPosition(asked.at().logPosition());
            reader.readWhile(() -> !story.isOver);
        }
        boolean isOfRun =
                story.parts.containsKey(Part.SUMS) && (!"INSUFFICIENT_FUNDS".equals(cause) || story.isMarginCall());
        return isOfRun ? story.sentences() : List.of();
    }

    private static <T> T first(FoundEvent event, BiFunction<FoundEvent, String, T> value, String... fields) {
        return Stream.of(fields)
                .map(field -> value.apply(event, field))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /**
     * A stop triggered by the liquidation account's trade may lack funds too. It is cancelled later than the orders of
     * a margin call.
     */
    private boolean isMarginCall() {
        FoundEvent call = parts.get(Part.MARGIN_CALL);
        FoundEvent house = parts.get(Part.HOUSE_ORDER);
        return call != null && (house == null || asked.at().seq() < house.at().seq());
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        header = frame;
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        FoundEvent event = FoundEvent.of(seq, templateId, header, names, buffer, offset, length);
        if (isOver || !asked.instrumentId().equals(event.instrumentId())) {
            return;
        }
        if (templateId == MarkSetDecoder.TEMPLATE_ID) {
            onMark(event);
        } else if (templateId == MarginTermsSetDecoder.TEMPLATE_ID
                && seq < asked.at().seq()) {
            MarginTerms terms = MarginTerms.read(
                    new MarginTermsSetDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()));
            contract = new Contract(terms.applyTo(contract.terms()), contract.units());
        } else if (templateId == TradeDecoder.TEMPLATE_ID) {
            TradeDecoder trade = new TradeDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            if (trade.buy().accountId() == Contract.HOUSE || trade.sell().accountId() == Contract.HOUSE) {
                houseTrades++;
                houseQuantity = houseQuantity.add(BigInteger.valueOf(trade.quantity()));
            }
        } else {
            take(event);
        }
    }

    /** A transaction may have two settlement cycles of an instrument: a timed one, and that of its command. */
    private void onMark(FoundEvent mark) {
        isOver = mark.at().seq() > asked.at().seq();
        if (!isOver) {
            parts.clear();
            parts.put(Part.MARK, mark);
            cancelledOrders = 0;
            calledOrders = 0;
            deleveraged = 0;
            closedOut = 0;
            houseOrders = 0;
            houseTrades = 0;
            houseQuantity = BigInteger.ZERO;
        }
    }

    private void take(FoundEvent event) {
        String name = event.at().event();
        Long account = first(event, FoundEvent::number, ACCOUNT, "fromAccountId", "toAccountId");
        closedOut += "ClosedOut".equals(name) ? 1 : 0;
        deleveraged += "Deleveraged".equals(name) ? 1 : 0;
        Part part = null;
        if (account == null) {
            part = Map.of("RunSettled", Part.SUMS, "LiquidationEnded", Part.LIQUIDATION_END)
                    .get(name);
        } else if (account == Contract.HOUSE) {
            part = Map.of("OrderAccepted", Part.HOUSE_ORDER, "PositionChanged", Part.HOUSE_POSITION)
                    .get(name);
        } else if (account == accountId) {
            cancelledOrders += "CLOSE_OUT".equals(event.word("reason")) ? 1 : 0;
            part = ownPart(event);
            calledOrders += part == Part.MARGIN_CALL ? event.number("orders") : 0;
            rank = part == Part.DELEVERAGING ? deleveraged : rank;
        }
        houseOrders += part == Part.HOUSE_ORDER ? 1 : 0;
        if (part != null && (part != Part.HOUSE_ORDER || houseOrders == 1)) {
            parts.put(part, event);
        }
    }

    private static Part ownPart(FoundEvent event) {
        String kind = event.word("transferKind");
        return switch (kind == null ? event.at().event() : kind) {
            case "SETTLEMENT", "FUNDING" -> Part.PAYMENT;
            case "CLOSE_OUT" -> Part.TO_POOL;
            case "REFUND" -> Part.REFUND;
            case "DebtChanged" -> Part.DEBT;
            case "LossUnpaid" -> Part.UNPAID;
            case "HaircutApplied" -> Part.HAIRCUT;
            case "ClosedOut" -> Part.CLOSE_OUT;
            case "Deleveraged" -> Part.DELEVERAGING;
            case "MarginCalled" -> Part.MARGIN_CALL;
            default -> null;
        };
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        isOver = true;
    }

    private String value(Part part, String field) {
        FoundEvent event = parts.get(part);
        return lines.value(event.message(), event.bytes(), 0, field);
    }

    private String money(Part part, String field) {
        return withAsset(value(part, field));
    }

    private String withAsset(String amount) {
        return amount + " " + names.asset(asked.instrumentId().intValue()).text();
    }

    private List<String> sentences() {
        List<String> story = new ArrayList<>();
        story.add(Text.of(
                "The settlement cycle began with event %,d, at the mark %s%s. %s %s.",
                parts.get(Part.MARK).at().seq(),
                value(Part.MARK, "price"),
                "FUNDING".equals(value(Part.MARK, "markKind"))
                        ? ", with funding of "
                                + withAsset(parts.get(Part.MARK)
                                        .fundingPerLot(contract.units().quoteDecimals())) + " a lot"
                        : "",
                names.ownedAccount((int) accountId),
                payment()));
        if (parts.containsKey(Part.UNPAID) || parts.containsKey(Part.HAIRCUT)) {
            story.add(Text.of(
                    "The losers paid %s, the insurance fund %s and the common fund %s. The winners were"
                            + " due %s, and got %s.",
                    money(Part.SUMS, "collected"),
                    value(Part.SUMS, "fromPool"),
                    value(Part.SUMS, "fromCommonPool"),
                    value(Part.SUMS, "gains"),
                    value(Part.SUMS, "paid")));
        }
        if (parts.containsKey(Part.CLOSE_OUT)) {
            story.add(closeOut());
        }
        if (parts.containsKey(Part.CLOSE_OUT) || parts.containsKey(Part.DELEVERAGING)) {
            story.add(house());
        }
        if (parts.containsKey(Part.TO_POOL) && settlementTerms.liquidationFeePpm() != ClearingTerms.ABSENT) {
            story.add(refund());
        }
        if (parts.containsKey(Part.DELEVERAGING)) {
            story.add(Text.of(
                    "With %s of spare cash for its position of %s, the account was number %,d in the"
                            + " queue. It gave up %s.",
                    money(Part.DELEVERAGING, "spare"),
                    value(Part.DELEVERAGING, POSITION),
                    rank,
                    value(Part.DELEVERAGING, "closed")));
        }
        if (parts.containsKey(Part.MARGIN_CALL)) {
            story.add(Text.of(
                    "Its available money was then %s, so a margin call cancelled %s.",
                    money(Part.MARGIN_CALL, "available"), count(calledOrders, "order")));
        }
        if (parts.containsKey(Part.DEBT)) {
            story.add(
                    "WRITTEN_OFF".equals(value(Part.DEBT, "debtCause"))
                            ? "It had nothing left, so its debt was written off."
                            : "Its debt is now " + money(Part.DEBT, "debt") + ".");
        }
        return story;
    }

    /** Where the charge went. */
    private String refund() {
        FoundEvent closeOut = parts.get(Part.CLOSE_OUT);
        ExactNumber lots = new ExactNumber()
                .set(closeOut.wide("closed").abs())
                .divide(contract.units().lotSize());
        ExactNumber value =
                contract.value(lots, closeOut.number("price") / contract.units().tickSize());
        long charge = closeOut.number("charge");
        long fee = Math.min(
                charge, Contract.fee(value, settlementTerms.liquidationFeePpm()).saturated());
        long refund = parts.containsKey(Part.REFUND) ? parts.get(Part.REFUND).number("amount") : 0;
        Name asset = names.asset(asked.instrumentId().intValue());
        return Text.of(
                "Of the charge, the liquidation fee of %,d ppm took %s, and the cost of closing %s. The account got back %s.",
                settlementTerms.liquidationFeePpm(),
                asset.quantity(fee),
                asset.quantity(charge - fee - refund),
                withAsset(asset.quantity(refund)));
    }

    private String payment() {
        FoundEvent payment = parts.get(Part.PAYMENT);
        if (parts.containsKey(Part.UNPAID)) {
            return "owed " + money(Part.UNPAID, "due") + ", and could pay " + value(Part.UNPAID, "paid");
        }
        if (parts.containsKey(Part.HAIRCUT)) {
            return "was due " + money(Part.HAIRCUT, "due") + ", and got " + value(Part.HAIRCUT, "paid");
        }
        if (payment == null) {
            return "neither paid nor got anything in it";
        }
        return (payment.number("fromAccountId") == null ? "got " : "paid ") + money(Part.PAYMENT, "amount");
    }

    private String closeOut() {
        BigDecimal others = new BigDecimal(value(Part.CLOSE_OUT, "cash"))
                .subtract(new BigDecimal(value(Part.CLOSE_OUT, "backing")));
        boolean isCharged = parts.get(Part.CLOSE_OUT).number("charge") != null;
        return "That left " + money(Part.CLOSE_OUT, "cash") + " of cash."
                + (others.signum() == 0
                        ? ""
                        : " Its other positions needed " + others.toPlainString()
                                + " of it, for unsettled losses and maintenance" + (isCharged ? " or cover." : "."))
                + Text.of(
                        " So %s backed its position of %s, which is below the maintenance margin of %s."
                                + " The liquidation account took %s, and the insurance fund got %s.",
                        value(Part.CLOSE_OUT, "backing"),
                        value(Part.CLOSE_OUT, POSITION),
                        value(Part.CLOSE_OUT, "maintenance"),
                        isCharged ? value(Part.CLOSE_OUT, "closed") : "the position",
                        parts.containsKey(Part.TO_POOL) ? money(Part.TO_POOL, "amount") : "nothing")
                + (isCharged ? size(parts.get(Part.CLOSE_OUT)) : "")
                + (cancelledOrders == 0 ? "" : " The account lost " + count(cancelledOrders, "order") + ".");
    }

    /** Why the liquidation account took exactly this quantity. */
    private String size(FoundEvent closeOut) {
        BigInteger lot = BigInteger.valueOf(contract.units().lotSize());
        BigInteger all = closeOut.wide(POSITION).abs().divide(lot);
        BigInteger taken = closeOut.wide("closed").abs().divide(lot);
        return (taken.equals(all) ? "" : " That leaves " + remainder(closeOut, taken, all))
                + " One lot less would have left " + remainder(closeOut, taken.subtract(BigInteger.ONE), all);
    }

    private String remainder(FoundEvent closeOut, BigInteger takenLots, BigInteger allLots) {
        long mark = closeOut.number("price") / contract.units().tickSize();
        ExactNumber charge = contract.value(new ExactNumber().set(takenLots), contract.range(mark));
        ExactNumber margin =
                contract.initialMargin(contract.value(new ExactNumber().set(allLots.subtract(takenLots)), mark));
        int decimals = contract.units().quoteDecimals();
        return new BigDecimal(closeOut.wide("backing").subtract(charge.toBigInteger()), decimals).toPlainString()
                + " for an initial margin of " + new BigDecimal(margin.toBigInteger(), decimals).toPlainString() + ".";
    }

    private String liquidationEnd() {
        Part end = Part.LIQUIDATION_END;
        return (deleveraged == 0
                        ? "."
                        : Text.of(
                                ". It closed the remaining %s against %s at %s: the mark, worsened as far as the charges of %s pay for.",
                                value(end, "deleveraged"),
                                count(deleveraged, "account"),
                                value(end, "price"),
                                money(end, "charges")))
                + (parts.get(end).number("spent") == 0
                        ? ""
                        : " The insurance fund spent " + money(end, "spent") + " of its budget.");
    }

    private String house() {
        String run = (closedOut == 0 ? "" : "The settlement cycle liquidated " + count(closedOut, "account") + ". ")
                + "The liquidation account ";
        String left = parts.containsKey(Part.LIQUIDATION_END)
                ? liquidationEnd()
                : ". Its position is now " + value(Part.HOUSE_POSITION, POSITION) + ".";
        if (!parts.containsKey(Part.HOUSE_ORDER)) {
            return run + "sent no order" + left;
        }
        int decimals = names.instrument(asked.instrumentId().intValue()).qtyDecimals();
        return run
                + Text.of(
                        "tried to %s %s with the limit %s, %sand %s",
                        parts.get(Part.HOUSE_ORDER).word("side").toLowerCase(Locale.ROOT),
                        value(Part.HOUSE_ORDER, "leavesQty"),
                        value(Part.HOUSE_ORDER, "price"),
                        houseOrders == 1
                                ? ""
                                : "spent what better fills saved on " + count(houseOrders - 1, "order")
                                        + " beyond it, ",
                        houseTrades == 0
                                ? "found no counterpart"
                                : "traded " + new BigDecimal(houseQuantity, decimals).toPlainString() + " in "
                                        + count(houseTrades, "trade"))
                + left;
    }

    private static String count(long count, String noun) {
        return Text.of("%,d %s%s", count, noun, count == 1 ? "" : "s");
    }
}
