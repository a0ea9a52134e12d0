package org.tallystick.terminal.desk;

import java.util.List;
import java.util.stream.Stream;
import org.tallystick.base.Phrases;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.protection.Refusal;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.EntryIds;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;

/** An execution report in a trader's words and in JSON: the order, what happened to it, and how it stands. */
public final class ReportFormatter {
    private static final long ABSENT = ExchangeCommands.ABSENT;

    /** The terms that a phrase shows behind the stop and the trail, in its order. */
    private static final List<FieldDefinition> IN_PHRASE = Stream.concat(
                    Stream.of("pegType", "pegOffset", "displayQty", "minQty", "expireTime", "selfTradePrevention")
                            .map(DataDictionary::field),
                    DataDictionary.taggedFields().stream().filter(field -> field.terminal() != null))
            .toList();

    private final TerminalSession desk;
    private final ExecutionReportDecoder report;
    private final OrderTermsDecoder terms;
    private final TaggedTerms tagged;
    private final Tradable instrument;

    public ReportFormatter(TerminalSession desk, ExecutionReportDecoder report) {
        this.desk = desk;
        this.report = report;
        this.terms = report.terms();
        this.tagged = new TaggedTerms().read(report);
        this.instrument = desk.directory().instrument(report.instrumentId());
    }

    public ExecutionReportDecoder report() {
        return report;
    }

    public Tradable instrument() {
        return instrument;
    }

    /** An id as it is typed: without the sign that begins a comment in a shell. Null where it is absent. */
    public static String number(long id) {
        return id == ABSENT ? null : OrderNumber.text(id).substring(1);
    }

    /** The text id of a report's order, or null. */
    public static String textId(ExecutionReportDecoder report) {
        return report.terms() == null || report.terms().clOrdText(0) == 0
                ? null
                : report.terms().clOrdText();
    }

    /** {@code order 7: buy 100 ABC at 10.05 post-only}. */
    public String title() {
        return (report.orderId() == ABSENT ? "" : "order " + number(report.orderId()) + ": ") + phrase();
    }

    /** The order as one would enter it. */
    public String phrase() {
        String limit = price(report.ordType() == OrdType.PEGGED && terms != null ? terms.pegLimit() : report.price());
        limit = limit == null && report.ordType() == OrdType.MARKET ? "" : limit;
        return (side() + " " + quantity(report.orderQty()) + " " + instrument.symbol()
                        + part("at", limit).stripTrailing() + " " + terms())
                .strip();
    }

    public String side() {
        return report.flags().shortSale() ? "sell short" : Phrases.word(report.side());
    }

    /** All but side, quantity and limit. */
    public String terms() {
        StringBuilder text = new StringBuilder();
        if (report.ordType() == OrdType.MARKET || report.ordType() == OrdType.MARKET_TO_LIMIT) {
            text.append(Phrases.word(report.ordType()));
        }
        if (terms != null) {
            String stop = switch (report.ordType()) {
                case DARK -> "when";
                case DARK_ABOVE -> "when above";
                case DARK_BELOW -> "when below";
                default -> "stop";
            };
            text.append(part(stop, price(terms.stopPx()))).append(part("trail", trail()));
            for (FieldDefinition field : IN_PHRASE) {
                String value = text(field, field.valueIn(terms, tagged));
                boolean isWord = value != null && field.kind() == FieldKind.ENUM;
                text.append(part(field.terminal(), isWord ? Phrases.word(value) : value));
            }
        }
        if (report.timeInForce() != TimeInForce.DAY && report.timeInForce() != TimeInForce.GTD) {
            text.append(' ').append(Phrases.word(report.timeInForce()));
        }
        return text.append(report.flags().postOnly() ? " post-only" : "")
                .append(report.flags().onMark() ? " on-mark" : "")
                .append(report.flags().reduceOnly() ? " reduce-only" : "")
                .append(report.flags().quote() ? " quote" : "")
                .append(report.flags().mmp() ? " mmp" : "")
                .append(report.flags().keepOnDisconnect() ? " keep-on-disconnect" : "")
                .append(part("id", textId(report)))
                .toString()
                .strip();
    }

    /** What happened in this report; null where the state says it all. */
    public String step() {
        return switch (report.execType()) {
            case TRADE ->
                (report.side() == Side.BUY ? "bought " : "sold ") + quantity(report.lastQty()) + " at "
                        + price(report.lastPx()) + feeText();
            case REPLACED -> "replaced";
            case TRIGGERED -> "triggered";
            case RESTATED ->
                switch (report.restateReason()) {
                    case NULL_VAL -> "reduced by " + quantity(report.lastQty());
                    case PRICE_BAND -> "waits until the price bands let it trade";
                    case RESTARTED -> "restarted, since the price that it followed no longer holds";
                    case AMENDED -> "rounded to the new tick";
                    case POSITION_REDUCED -> "shrank with the position to " + quantity(report.leavesQty()) + " open";
                    default -> Phrases.word(report.restateReason()).replace('-', ' ');
                };
            default -> null;
        };
    }

    /** One word for where the order is. */
    public String standing() {
        return switch (report.ordStatus()) {
            case CANCELED -> "cancelled";
            case FILLED, EXPIRED, REJECTED -> Phrases.word(report.ordStatus());
            default -> workingState() == Standing.ACTIVE ? "resting" : Phrases.word(workingState());
        };
    }

    /** The fill of a plain order has attributes only for its fee, and they state no working state. */
    private Standing workingState() {
        return terms == null || terms.standing() == Standing.NULL_VAL ? Standing.ACTIVE : terms.standing();
    }

    /** {@code resting: 60 open, 40 filled}. */
    public String state() {
        if (report.leavesQty() == 0) {
            boolean isPartial = report.cumQty() > 0 && report.ordStatus() != OrdStatus.FILLED;
            return standing() + (isPartial ? " with " + quantity(report.cumQty()) + " filled" : "");
        }
        return standing() + (report.ordType() == OrdType.PEGGED ? part("at", price(report.price())) : "") + ": "
                + quantity(report.leavesQty()) + " open"
                + (report.cumQty() == 0 ? "" : ", " + quantity(report.cumQty()) + " filled");
    }

    /** The whole report in a line. */
    public String line() {
        String what = report.execType() == ExecType.NEW ? "accepted" : step();
        if (what == null) {
            return title() + ": " + state()
                    + (reason() == null
                            ? ""
                            : " (" + Phrases.word(reason())
                                    + (refusal() == null ? "" : ": " + refusal().clause()) + ")");
        }
        boolean isFill = report.execType() == ExecType.TRADE;
        return title() + ": " + what
                + (!isFill ? "" : report.leavesQty() == 0 ? ", filled" : ", " + quantity(report.leavesQty()) + " open");
    }

    private Enum<?> reason() {
        return report.rejectReason() != RejectReason.NONE ? report.rejectReason() : present(report.cancelReason());
    }

    /** Null unless a limit, a block, a collar or the check of money refused the order. */
    public RejectionNotice refusal() {
        return RejectionNotice.of(desk.directory(), Refusal.of(report.refusal()), instrument.id());
    }

    /** Why the order was refused, or ended without its owner's wish; else null. */
    public String why() {
        if (report.rejectReason() == RejectReason.UNSUPPORTED && report.flags().onMark()) {
            return "On-mark is for stop and stop-limit orders in futures and perpetuals.";
        }
        if (report.rejectReason() == RejectReason.UNSUPPORTED && report.flags().reduceOnly()) {
            return "Reduce-only is for futures and perpetuals"
                    + (desk.hasSolvency()
                            ? "."
                            : ", and for orders that cannot rest, such as market, stop and ioc. A resting one needs version 4 of the rules.");
        }
        return switch (report.ordStatus()) {
            case REJECTED ->
                refusal() == null
                        ? facts().sentence("OrderRejected", report.rejectReason())
                        : refusal().sentence();
            case EXPIRED -> facts().sentence("OrderExpired", report.timeInForce());
            case CANCELED ->
                report.cancelReason() == CancelReason.REQUESTED
                        ? null
                        : facts().sentence("OrderCancelled", report.cancelReason());
            default -> null;
        };
    }

    private ReasonFacts facts() {
        OrderField field = report.rejectField();
        ReasonFacts facts = desk.facts()
                .of(instrument)
                .with("price", price(report.price()))
                .with("event.price", price(report.price()))
                .with("quantity", quantity(report.orderQty()))
                .with("event.orderQty", quantity(report.orderQty()))
                .with("event.cumQty", quantity(report.cumQty()))
                .with("event.cancelledQty", quantity(report.orderQty() - report.cumQty()))
                .with("event.ordType", word(report.ordType()))
                .with("event.timeInForce", report.timeInForce())
                .with("event.clOrdId", report.clOrdId())
                .with("event.clOrdText", textId(report))
                .with("event.rejectField", field);
        return terms == null
                ? facts
                : facts.with("price", field == OrderField.STOP_PX ? price(terms.stopPx()) : null)
                        .with("quantity", field == OrderField.DISPLAY_QTY ? quantity(terms.displayQty()) : null)
                        .with("quantity", field == OrderField.MIN_QTY ? quantity(terms.minQty()) : null)
                        .with("event.displayQty", quantity(terms.displayQty()))
                        .with("event.minQty", quantity(terms.minQty()))
                        .with("event.expireTime", expiry())
                        .with("event.trailOffset", trail());
    }

    /** The order as this report leaves it. Terms that it lacks are left out. */
    public JsonFields json() {
        long entryId = EntryIds.of(report);
        JsonFields order = new JsonFields()
                .put("orderId", number(report.orderId()))
                .put("clOrdId", report.clOrdId())
                .optional("textId", textId(report))
                .optional("entryId", entryId == EntryIds.ABSENT ? null : entryId)
                .put("account", desk.directory().account(report.accountId()).name())
                .put("symbol", instrument.symbol())
                .put("side", report.side())
                .put("type", report.ordType())
                .put("timeInForce", report.timeInForce())
                .put("price", price(report.price()))
                .put("quantity", quantity(report.orderQty()))
                .put("open", quantity(report.leavesQty()))
                .put("filled", quantity(report.cumQty()))
                .put("status", report.ordStatus())
                .optional("standing", report.leavesQty() == 0 ? null : workingState())
                .optional("reason", reason())
                .optional("refusal", refusal() == null ? null : refusal().json())
                .optional("quote", report.flags().quote() ? true : null)
                .optional("postOnly", report.flags().postOnly() ? true : null)
                .optional("reduceOnly", report.flags().reduceOnly() ? true : null)
                .optional("onMark", report.flags().onMark() ? true : null)
                .optional("mmp", report.flags().mmp() ? true : null)
                .optional("keepOnDisconnect", report.flags().keepOnDisconnect() ? true : null)
                .optional("shortSale", report.flags().shortSale() ? true : null);
        for (FieldDefinition field : DataDictionary.fields()) {
            if (field.json() != null) {
                order.optional(field.json(), jsonTerm(field));
            }
        }
        return order;
    }

    /** Null where the order lacks the term, or where {@link #json} has told it already. */
    private Object jsonTerm(FieldDefinition field) {
        long value = field.kind() == FieldKind.TEXT ? ABSENT : field.valueIn(terms, tagged);
        if (value == ABSENT || "standing".equals(field.name())) {
            return null;
        }
        if ("trailOffset".equals(field.name())) {
            return trail();
        }
        if (field.range().fitsInt()) {
            return (int) value;
        }
        return field.wire().typeName().endsWith("OrderId") ? number(value) : text(field, value);
    }

    private String text(FieldDefinition field, long value) {
        return field.text(value, instrument.priceDecimals(), instrument.qtyDecimals());
    }

    /** The fill that this report tells, or null. */
    public JsonFields fill() {
        return report.execType() != ExecType.TRADE
                ? null
                : new JsonFields()
                        .put("tradeId", number(report.tradeId()))
                        .put("price", price(report.lastPx()))
                        .put("quantity", quantity(report.lastQty()))
                        .put("time", EngineTime.text(report.header().transactTime()))
                        .optional("fee", hasFee() ? feeAsset().amount(report.fee()) : null)
                        .optional("feeAsset", hasFee() ? feeAsset().symbol() : null);
    }

    private boolean hasFee() {
        return report.fee() != ABSENT && report.fee() != 0;
    }

    private Asset feeAsset() {
        return desk.directory().cleared(instrument.id()).quote();
    }

    private String feeText() {
        return hasFee()
                ? (report.fee() < 0 ? ", rebate " : ", fee ")
                        + feeAsset().text(feeAsset().amount(Math.abs(report.fee())))
                : "";
    }

    private String trail() {
        return terms.trailOffset() == ABSENT
                ? null
                : terms.trailOffset() + (terms.trailUnit() == TrailUnit.BASIS_POINTS ? "bp" : "");
    }

    private String expiry() {
        return terms.expireTime() == ABSENT ? null : EngineTime.text(terms.expireTime());
    }

    private String price(long price) {
        return Amounts.priceOrNull(instrument, price);
    }

    private String quantity(long quantity) {
        return quantity == ABSENT ? null : instrument.quantityText(quantity);
    }

    private static Enum<?> present(Enum<?> value) {
        return value.name().equals("NULL_VAL") ? null : value;
    }

    private static String word(Enum<?> value) {
        return present(value) == null ? null : Phrases.word(value);
    }

    private static String part(String word, String value) {
        return value == null ? "" : " " + word + " " + value;
    }
}
