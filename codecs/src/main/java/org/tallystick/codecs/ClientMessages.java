package org.tallystick.codecs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.tallystick.codecs.entry.AccountDefinitionDecoder;
import org.tallystick.codecs.entry.AlertCancelRequestDecoder;
import org.tallystick.codecs.entry.AuctionIndicativeRequestDecoder;
import org.tallystick.codecs.entry.BlockHashDecoder;
import org.tallystick.codecs.entry.EstablishDecoder;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.codecs.entry.HashRequestDecoder;
import org.tallystick.codecs.entry.InstrumentDefinitionDecoder;
import org.tallystick.codecs.entry.KeyListRequestDecoder;
import org.tallystick.codecs.entry.KeyRegistrationDecoder;
import org.tallystick.codecs.entry.KeyRevocationDecoder;
import org.tallystick.codecs.entry.ListRequestDecoder;
import org.tallystick.codecs.entry.NegotiateDecoder;
import org.tallystick.codecs.entry.NewAlertDecoder;
import org.tallystick.codecs.entry.NewOrderBracketDecoder;
import org.tallystick.codecs.entry.NewOrderExtendedDecoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestDecoder;
import org.tallystick.codecs.entry.OrderCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderChangeRequestDecoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderReduceRequestDecoder;
import org.tallystick.codecs.entry.OrderStatusRequestDecoder;
import org.tallystick.codecs.entry.ParticipantDefinitionDecoder;
import org.tallystick.codecs.entry.RetransmitRequestDecoder;
import org.tallystick.codecs.entry.RulesUpgradeDecoder;
import org.tallystick.codecs.entry.SelfTradeDefaultRequestDecoder;
import org.tallystick.codecs.entry.SequenceDecoder;
import org.tallystick.codecs.entry.SequenceFillDecoder;
import org.tallystick.codecs.entry.TerminateDecoder;
import org.tallystick.codecs.entry.TradingPhaseRequestDecoder;
import org.tallystick.codecs.entry.UncrossRequestDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;

/**
 * The layouts of all messages that clients send, in the order of the schema, and the range of each field. What needs
 * the state of the exchange to be judged (prices, quantities, ticks, whether an id is known) is left to the engine.
 */
final class ClientMessages {
    /** The newest version of the schema. */
    static final int VERSION = 1;

    /** Choices of {@code OrderFlags}, from bit 0. */
    static final int ORDER_FLAGS = 3;

    /** Choices of {@code Roles}, from bit 0. */
    private static final int ROLES = 5;

    /** Values of enumerations that came with version 1 of the schema. */
    private static final Set<Enum<?>> LATER_VALUES = Set.of(
            OrdType.MARKET_TO_LIMIT,
            OrdType.PEGGED,
            OrdType.TRAILING_STOP,
            OrdType.DARK_ABOVE,
            OrdType.DARK_BELOW,
            OrdType.DARK,
            TimeInForce.AT_THE_OPENING,
            TimeInForce.AT_THE_CLOSE,
            CancelOnDisconnect.PARTICIPANT,
            InstrumentKind.SPREAD);

    private ClientMessages() {}

    /** The values of an enumeration that a version of the schema has. */
    static <E extends Enum<E>> E[] valuesOf(int version, E[] values) {
        return Arrays.stream(values)
                .filter(value -> version > 0 || !LATER_VALUES.contains(value))
                .toList()
                .toArray(Arrays.copyOf(values, 0));
    }

    static List<MessageLayout> all() {
        return of(VERSION);
    }

    /** The messages, with their values, that a version of the schema has. */
    static List<MessageLayout> of(int version) {
        List<MessageLayout> layouts = new ArrayList<>(List.of(
                negotiate(),
                establish(version),
                sequence(),
                sequenceFill(),
                retransmitRequest(),
                terminate(),
                genesis(),
                blockHash(),
                newOrderSingle(version),
                orderCancelRequest(),
                orderCancelReplaceRequest(),
                orderReduceRequest(),
                orderMassCancelRequest(),
                orderStatusRequest(),
                participantDefinition(),
                accountDefinition(),
                instrumentDefinition(version),
                tradingPhaseRequest(),
                uncrossRequest(),
                auctionIndicativeRequest(),
                hashRequest()));
        if (version > 0) {
            layouts.addAll(List.of(
                    rulesUpgrade(),
                    keyRegistration(),
                    keyRevocation(),
                    keyListRequest(),
                    newOrders("NewOrderExtended", NewOrderExtendedDecoder.TEMPLATE_ID, 1)
                            .build(NewOrderExtendedDecoder.BLOCK_LENGTH),
                    newOrders("NewOrderPair", NewOrderPairDecoder.TEMPLATE_ID, 2)
                            .build(NewOrderPairDecoder.BLOCK_LENGTH),
                    newOrders("NewOrderBracket", NewOrderBracketDecoder.TEMPLATE_ID, 3)
                            .build(NewOrderBracketDecoder.BLOCK_LENGTH),
                    orderChangeRequest(),
                    listRequest(),
                    newAlert(),
                    alertCancelRequest(),
                    selfTradeDefaultRequest()));
        }
        layouts.sort(Comparator.comparingInt(layout -> layout.templateId));
        return layouts;
    }

    private static MessageLayout.Builder message(String name, int templateId) {
        return new MessageLayout.Builder(name, templateId, VERSION);
    }

    private static MessageLayout negotiate() {
        return message("Negotiate", NegotiateDecoder.TEMPLATE_ID)
                .sequence("attachId")
                .int64("token")
                .text("participant", MessageLimits.MAX_NAME_LENGTH)
                .text("session", MessageLimits.MAX_NAME_LENGTH)
                .build(NegotiateDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout establish(int version) {
        return message("Establish", EstablishDecoder.TEMPLATE_ID)
                .sequence("attachId")
                .int64("token")
                .sequence("nextReportSeq")
                .int64("cancelWindowNs", 0, MessageLimits.MAX_CANCEL_WINDOW_NS)
                .id("sessionId")
                .enumeration(
                        "cancelOnDisconnect",
                        valuesOf(version, CancelOnDisconnect.values()),
                        CancelOnDisconnect.NULL_VAL,
                        CancelOnDisconnect::value)
                .build(EstablishDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout sequence() {
        return message("Sequence", SequenceDecoder.TEMPLATE_ID)
                .int64("token")
                .sequence("nextSeq")
                .id("sessionId")
                .build(SequenceDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout sequenceFill() {
        return message("SequenceFill", SequenceFillDecoder.TEMPLATE_ID)
                .int64("token")
                .sequence("newNextClientSeq")
                .id("sessionId")
                .build(SequenceFillDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout retransmitRequest() {
        return message("RetransmitRequest", RetransmitRequestDecoder.TEMPLATE_ID)
                .int64("token")
                .sequence("fromReportSeq")
                .id("sessionId")
                .build(RetransmitRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout terminate() {
        return message("Terminate", TerminateDecoder.TEMPLATE_ID)
                .int64("token")
                .id("sessionId")
                .enumeration("reason", TerminationReason.values(), TerminationReason.NULL_VAL, TerminationReason::value)
                .build(TerminateDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout genesis() {
        return message("Genesis", GenesisDecoder.TEMPLATE_ID)
                .notZero("clusterId")
                .optionalInt64("transactTime")
                .int64("maxOpenOrders", 1, MessageLimits.MAX_OPEN_ORDERS)
                .int64("maxFillsPerCommand", 1, MessageLimits.MAX_FILLS_PER_COMMAND)
                .int64("maxAuctionOrders", 1, MessageLimits.MAX_OPEN_ORDERS)
                .int64("maxWorkPerStep", 1, MessageLimits.MAX_WORK_PER_STEP)
                .int64("ringBytesPerSession", 1, MessageLimits.MAX_RING_BYTES_PER_SESSION)
                .int64("ringBytesTotal", 1, MessageLimits.MAX_RING_BYTES_TOTAL)
                .int32("maxInstruments", 1, MessageLimits.MAX_INSTRUMENTS)
                .int32("maxParticipants", 1, MessageLimits.MAX_PARTICIPANTS)
                .int32("maxAccounts", 1, MessageLimits.MAX_ACCOUNTS)
                .int32("maxSessions", 1, MessageLimits.MAX_SESSIONS)
                .int32("maxConnections", 1, MessageLimits.MAX_CONNECTIONS)
                .int32("shard", 0, MessageLimits.MAX_SHARD)
                .int32("rulesVersion", Integer.MIN_VALUE, Integer.MAX_VALUE)
                .enumeration("clockMode", ClockMode.values(), ClockMode.NULL_VAL, ClockMode::value)
                .text("operator", MessageLimits.MAX_NAME_LENGTH)
                .build(GenesisDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout blockHash() {
        return message("BlockHash", BlockHashDecoder.TEMPLATE_ID)
                .sequence("block")
                .int64("hash")
                .int32("memberId", 0, MessageLimits.MAX_MEMBER_ID)
                .int32("memberCount", 1, MessageLimits.MAX_MEMBERS)
                .build(BlockHashDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout newOrderSingle(int version) {
        return message("NewOrderSingle", NewOrderSingleDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("accountId")
                .int64("clOrdId", 1, MessageLimits.MAX_CL_ORD_ID)
                .optionalInt64("price")
                .int64("orderQty")
                .optionalInt64("stopPx")
                .optionalInt64("displayQty")
                .optionalInt64("expireTime")
                .id("instrumentId")
                .enumeration("side", Side.values(), Side.NULL_VAL, Side::value)
                .enumeration("ordType", valuesOf(version, OrdType.values()), OrdType.NULL_VAL, OrdType::value)
                .enumeration(
                        "timeInForce",
                        valuesOf(version, TimeInForce.values()),
                        TimeInForce.NULL_VAL,
                        TimeInForce::value)
                .set8("flags", ORDER_FLAGS)
                .build(NewOrderSingleDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout orderCancelRequest() {
        return message("OrderCancelRequest", OrderCancelRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("accountId")
                .optionalId64("origClOrdId")
                .optionalId64("orderId")
                .id("instrumentId")
                .build(OrderCancelRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout orderCancelReplaceRequest() {
        return message("OrderCancelReplaceRequest", OrderCancelReplaceRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("accountId")
                .optionalId64("origClOrdId")
                .optionalId64("orderId")
                .optionalId64("clOrdId")
                .optionalInt64("price")
                .optionalInt64("orderQty")
                .optionalInt64("assumedCumQty")
                .id("instrumentId")
                .enumeration(
                        "quantityMeaning", QuantityMeaning.values(), QuantityMeaning.NULL_VAL, QuantityMeaning::value)
                .build(OrderCancelReplaceRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout orderReduceRequest() {
        return message("OrderReduceRequest", OrderReduceRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("accountId")
                .optionalId64("origClOrdId")
                .optionalId64("orderId")
                .int64("reduceQty")
                .id("instrumentId")
                .build(OrderReduceRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout orderMassCancelRequest() {
        return message("OrderMassCancelRequest", OrderMassCancelRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("accountId")
                .optionalId64("massCancelId")
                .optionalId("instrumentId")
                .optionalEnumeration("side", Side.values(), Side.NULL_VAL, Side::value)
                .build(OrderMassCancelRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout orderStatusRequest() {
        return message("OrderStatusRequest", OrderStatusRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("accountId")
                .optionalId64("origClOrdId")
                .optionalId64("orderId")
                .id("instrumentId")
                .build(OrderStatusRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout participantDefinition() {
        return message("ParticipantDefinition", ParticipantDefinitionDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("participantId")
                .text("name", MessageLimits.MAX_NAME_LENGTH)
                .set16("roles", ROLES)
                .group(
                        "represents",
                        ParticipantDefinitionDecoder.RepresentsDecoder.sbeBlockLength(),
                        group -> group.id("participantId"))
                .build(ParticipantDefinitionDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout accountDefinition() {
        return message("AccountDefinition", AccountDefinitionDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("accountId")
                .id("participantId")
                .textOrEmpty("name", MessageLimits.MAX_NAME_LENGTH)
                .build(AccountDefinitionDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout instrumentDefinition(int version) {
        return message("InstrumentDefinition", InstrumentDefinitionDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("instrumentId")
                .int64("tickSize")
                .int64("lotSize")
                .int64("minQty")
                .int64("maxQty")
                .uint8("priceDecimals", MessageLimits.MAX_DECIMALS)
                .uint8("qtyDecimals", MessageLimits.MAX_DECIMALS)
                .enumeration(
                        "kind",
                        valuesOf(version, InstrumentKind.values()),
                        InstrumentKind.NULL_VAL,
                        InstrumentKind::value)
                .text("symbol", MessageLimits.MAX_SYMBOL_LENGTH)
                .freeText("description", MessageLimits.MAX_DESCRIPTION_LENGTH)
                .build(InstrumentDefinitionDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout tradingPhaseRequest() {
        return message("TradingPhaseRequest", TradingPhaseRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("instrumentId")
                .enumeration("phase", TradingPhase.values(), TradingPhase.NULL_VAL, TradingPhase::value)
                .build(TradingPhaseRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout uncrossRequest() {
        return message("UncrossRequest", UncrossRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("instrumentId")
                .optionalInt64("price")
                .build(UncrossRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout auctionIndicativeRequest() {
        return message("AuctionIndicativeRequest", AuctionIndicativeRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("instrumentId")
                .build(AuctionIndicativeRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout hashRequest() {
        return message("HashRequest", HashRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .build(HashRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout keyRegistration() {
        return message("KeyRegistration", KeyRegistrationDecoder.TEMPLATE_ID)
                .commandHeader()
                .set16("roles", KeyRole.values().length)
                .text("participant", MessageLimits.MAX_NAME_LENGTH)
                .text("client", MessageLimits.MAX_NAME_LENGTH)
                .text("publicKey", KeyRegistrationDecoder.publicKeyLength())
                .build(KeyRegistrationDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout keyRevocation() {
        return message("KeyRevocation", KeyRevocationDecoder.TEMPLATE_ID)
                .commandHeader()
                .text("publicKey", KeyRevocationDecoder.publicKeyLength())
                .build(KeyRevocationDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout keyListRequest() {
        return message("KeyListRequest", KeyListRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("fromKeyId")
                .build(KeyListRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout rulesUpgrade() {
        return message("RulesUpgrade", RulesUpgradeDecoder.TEMPLATE_ID)
                .id("rulesVersion")
                .build(RulesUpgradeDecoder.BLOCK_LENGTH);
    }

    /** A message with so many of the composite {@code orderEntry}. */
    private static MessageLayout.Builder newOrders(String name, int templateId, int orders) {
        MessageLayout.Builder message =
                message(name, templateId).commandHeader().id("accountId");
        for (int i = 0; i < orders; i++) {
            message.int64("clOrdId", 1, MessageLimits.MAX_CL_ORD_ID)
                    .optionalInt64("price")
                    .int64("orderQty")
                    .optionalInt64("stopPx")
                    .optionalInt64("displayQty")
                    .optionalInt64("expireTime")
                    .optionalInt64("minQty")
                    .optionalInt64("trailOffset")
                    .optionalInt64("pegOffset")
                    .optionalId("selfTradeGroup")
                    .id("instrumentId")
                    .enumeration("side", Side.values(), Side.NULL_VAL, Side::value)
                    .enumeration("ordType", OrdType.values(), OrdType.NULL_VAL, OrdType::value)
                    .enumeration("timeInForce", TimeInForce.values(), TimeInForce.NULL_VAL, TimeInForce::value)
                    .set8("flags", ORDER_FLAGS)
                    .optionalEnumeration("trailUnit", TrailUnit.values(), TrailUnit.NULL_VAL, TrailUnit::value)
                    .optionalEnumeration("pegType", PegType.values(), PegType.NULL_VAL, PegType::value)
                    .optionalEnumeration(
                            "selfTradePrevention",
                            SelfTradePrevention.values(),
                            SelfTradePrevention.NULL_VAL,
                            SelfTradePrevention::value)
                    .orderText("clOrdText");
        }
        return message;
    }

    private static MessageLayout orderChangeRequest() {
        return message("OrderChangeRequest", OrderChangeRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("accountId")
                .optionalId64("origClOrdId")
                .optionalId64("orderId")
                .optionalId64("clOrdId")
                .optionalInt64("price")
                .optionalInt64("stopPx")
                .optionalInt64("orderQty")
                .optionalInt64("assumedCumQty")
                .id("instrumentId")
                .enumeration("kind", ChangeKind.values(), ChangeKind.NULL_VAL, ChangeKind::value)
                .enumeration(
                        "quantityMeaning", QuantityMeaning.values(), QuantityMeaning.NULL_VAL, QuantityMeaning::value)
                .orderText("origClOrdText")
                .orderText("clOrdText")
                .build(OrderChangeRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout listRequest() {
        return message("ListRequest", ListRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .int64("fromId", 0, Long.MAX_VALUE)
                .int64("fromOrderId", 0, Long.MAX_VALUE)
                .int64("seekOrderId", 0, Long.MAX_VALUE)
                .int64("endId", 0, Long.MAX_VALUE)
                .optionalId("accountId")
                .optionalId("instrumentId")
                .enumeration("list", ListKind.values(), ListKind.NULL_VAL, ListKind::value)
                .build(ListRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout newAlert() {
        return message("NewAlert", NewAlertDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("accountId")
                .int64("price")
                .id("instrumentId")
                .enumeration("condition", PriceCondition.values(), PriceCondition.NULL_VAL, PriceCondition::value)
                .freeText("note", MessageLimits.MAX_DESCRIPTION_LENGTH)
                .build(NewAlertDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout alertCancelRequest() {
        return message("AlertCancelRequest", AlertCancelRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .optionalId("accountId")
                .sequence("alertId")
                .build(AlertCancelRequestDecoder.BLOCK_LENGTH);
    }

    private static MessageLayout selfTradeDefaultRequest() {
        return message("SelfTradeDefaultRequest", SelfTradeDefaultRequestDecoder.TEMPLATE_ID)
                .commandHeader()
                .id("participantId")
                .enumeration(
                        "selfTradePrevention",
                        SelfTradePrevention.values(),
                        SelfTradePrevention.NULL_VAL,
                        SelfTradePrevention::value)
                .build(SelfTradeDefaultRequestDecoder.BLOCK_LENGTH);
    }
}
