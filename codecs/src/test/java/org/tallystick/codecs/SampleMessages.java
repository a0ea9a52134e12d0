package org.tallystick.codecs;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.AccountDefinitionEncoder;
import org.tallystick.codecs.entry.AlertCancelRequestEncoder;
import org.tallystick.codecs.entry.AuctionIndicativeRequestEncoder;
import org.tallystick.codecs.entry.BlockHashEncoder;
import org.tallystick.codecs.entry.CalendarRequestEncoder;
import org.tallystick.codecs.entry.ClearedInstrumentDefinitionEncoder;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.EstablishEncoder;
import org.tallystick.codecs.entry.GenesisEncoder;
import org.tallystick.codecs.entry.HashRequestEncoder;
import org.tallystick.codecs.entry.InstrumentDefinitionEncoder;
import org.tallystick.codecs.entry.KeyListRequestEncoder;
import org.tallystick.codecs.entry.KeyRegistrationEncoder;
import org.tallystick.codecs.entry.KeyRevocationEncoder;
import org.tallystick.codecs.entry.ListRequestEncoder;
import org.tallystick.codecs.entry.LogOutEncoder;
import org.tallystick.codecs.entry.MarginTermsRequestEncoder;
import org.tallystick.codecs.entry.MassCancelRequestEncoder;
import org.tallystick.codecs.entry.MassQuoteEncoder;
import org.tallystick.codecs.entry.MemoryStatementEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.entry.NewAlertEncoder;
import org.tallystick.codecs.entry.NewOrderBracketEncoder;
import org.tallystick.codecs.entry.NewOrderExtendedEncoder;
import org.tallystick.codecs.entry.NewOrderPairEncoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.entry.OpenRequestEncoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestEncoder;
import org.tallystick.codecs.entry.OrderCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderChangeRequestEncoder;
import org.tallystick.codecs.entry.OrderEntryEncoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderReduceRequestEncoder;
import org.tallystick.codecs.entry.OrderStatusRequestEncoder;
import org.tallystick.codecs.entry.ParticipantDefinitionEncoder;
import org.tallystick.codecs.entry.ReferencePriceRequestEncoder;
import org.tallystick.codecs.entry.RetirementEncoder;
import org.tallystick.codecs.entry.RetransmitRequestEncoder;
import org.tallystick.codecs.entry.RulesUpgradeEncoder;
import org.tallystick.codecs.entry.SelfTradeDefaultRequestEncoder;
import org.tallystick.codecs.entry.SequenceEncoder;
import org.tallystick.codecs.entry.SequenceFillEncoder;
import org.tallystick.codecs.entry.SessionMemoEncoder;
import org.tallystick.codecs.entry.SessionNoteEncoder;
import org.tallystick.codecs.entry.SessionRemovalRequestEncoder;
import org.tallystick.codecs.entry.TerminateEncoder;
import org.tallystick.codecs.entry.TokenListRequestEncoder;
import org.tallystick.codecs.entry.TokenRegistrationEncoder;
import org.tallystick.codecs.entry.TokenRevocationEncoder;
import org.tallystick.codecs.entry.TradingPhaseRequestEncoder;
import org.tallystick.codecs.entry.UncrossRequestEncoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;

/** A valid message of every kind that clients send, made with the generated encoders. */
final class SampleMessages {
    private static final String TRANSFER = "assetId=9 accountId=1 toAccountId=2 amount=10 toShard=1 otherClusterId=77"
            + " transferNumber=1 ownerName=ANN transferStatus=arrived listOnly=0 generation=9 otherGeneration=0";
    static final long TOKEN = 0x0123_4567_89ab_cdefL;
    static final long CLIENT_SEQ = 42;
    static final long TRANSACT_TIME = 1_700_000_000_000_000_000L;
    static final int SESSION_ID = 7;

    /** The bytes of a message, with its name for test reports. */
    record Sample(String name, byte[] bytes) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final MessageHeaderEncoder HEADER = new MessageHeaderEncoder();

    private static final List<Sample> ALL = Stream.of(plain(), ofProtection(), ofClearing(), ofSolvency())
            .flatMap(List::stream)
            .sorted(Comparator.comparing(Sample::name))
            .toList();

    private SampleMessages() {}

    static List<Sample> all() {
        return ALL.stream()
                .map(sample -> new Sample(sample.name, sample.bytes.clone()))
                .toList();
    }

    /** A sequenced message without a group, with the stated fields; the others are absent. */
    private static Sample command(String name, String fields) {

        OperatorCommand command = OperatorCommand.of(name);
        for (String field : fields.split(" ")) {
            String[] parts = field.split("=");
            FieldKind kind =
                    WireSchema.orderEntry().message(name).field(parts[0]).kind();
            if (kind == FieldKind.PRICE || kind == FieldKind.AMOUNT) {
                command.set(parts[0], Long.parseLong(parts[1]));
            } else {
                command.set(parts[0], parts[1]);
            }
        }
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
        int length = command.encode(buffer, 0);
        header(new CommandHeaderEncoder().wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH));
        return new Sample(name, Arrays.copyOf(buffer.byteArray(), length));
    }

    private static List<Sample> ofSolvency() {
        return List.of(
                command("LiquidationBudgetRequest", "instrumentId=3 amount=500"),
                command("PriceGuardRequest", "instrumentId=3 maxJump=12.5"),
                command("PriceConfirmationRequest", "instrumentId=3 price=64"),
                command("LiquidationFeeRequest", "instrumentId=3 liquidationFeePpm=2500"),
                command("FundingTermsRequest", "instrumentId=3 fundingPeriodMs=28800000 fundingIntervalMs=3600000"),
                command("BasisRequest", "instrumentId=3 basisPpm=-30000 maxBasisPpm=200000"),
                command(
                        "MmpRequest",
                        "accountId=3 instrumentId=3 quantityLimit=50 netLimit=2.5 windowMs=1000 freezeMs=200"),
                command("MmpGroupRequest", "accountId=3 instrumentId=3 mmpGroup=metals"),
                command("MmpResetRequest", "accountId=3 mmpGroup=metals"),
                command("CalendarZoneRequest", "calendar=XETR zone=Europe/Berlin"),
                command("FrameJoiningRequest", "joining=off"),
                command("AmendRequest", "instrumentId=3 tickSize=5 lotSize=2 takerFeePpm=100 description=Gold"),
                command("RenameRequest", "instrumentId=3 newSymbol=XAU"),
                command("DelistRequest", "instrumentId=3 price=64"),
                command("RolesRequest", "participantId=2 roles=gateway+all-traders"),
                command("RepresentRequest", "participantId=2 representedId=3"),
                command("UnrepresentRequest", "participantId=2 representedId=3"),
                command("FreezeRequest", "participantId=2 accountId=3"),
                command("UnfreezeRequest", "participantId=2"),
                command("AccountClosureRequest", "accountId=3"),
                command("ParticipantClosureRequest", "participantId=2"),
                command("ClosureCheck", "participantId=2"),
                command("CapacityRequest", "capacityKind=instruments capacity=5000"),
                command("ClockResetRequest", "operatorTime=2030-01-31T17:00:00Z"),
                sample(
                        "MemoryStatement",
                        new MemoryStatementEncoder(),
                        (m, b) -> m.wrapAndApplyHeader(b, 0, HEADER)
                                .memberCount(3)
                                .capacitiesCount(1)
                                .next()
                                .capacity(10)
                                .fitting(20)),
                sample("MarginTermsRequest", new MarginTermsRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.instrumentId(3).houseRangePpm(20_000).maxPriceAgeMs(5000);
                    m.tiersCount(1).next().fromValue(0).initialPpm(100_000).maintenancePpm(50_000);
                }));
    }

    private static List<Sample> ofProtection() {
        return List.of(
                command("AuctionEndRequest", "instrumentId=3 phase=CLOSED"),
                command("HaltRequest", "instrumentId=3"),
                command("ResumeRequest", "instrumentId=3 auctionSeconds=30"),
                command("ProtectionRequest", "instrumentId=3 collar=10 dynamicBand=2.5 auctionSeconds=120"),
                sample("ReferencePriceRequest", new ReferencePriceRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.instrumentId(3).price(100);
                }),
                command("TradeBustRequest", "instrumentId=3 tradeId=9"),
                sample("CalendarRequest", new CalendarRequestEncoder(), SampleMessages::calendar),
                command("ScheduleRequest", "instrumentId=3 calendar=XETR"),
                command("StepRequest", "instrumentId=3 stepAction=SKIP"),
                command("LimitRequest", "participantId=2 limitKind=DAY_VALUE limitValue=1000.5 dayStartHour=22"),
                command("BlockRequest", "participantId=2 accountId=1"),
                command("KillRequest", "participantId=2 targetSessionId=7"),
                command("ReleaseRequest", "participantId=2"),
                command("SharesRequest", "reservePercent=20 guaranteedPercent=2"));
    }

    private static List<Sample> ofClearing() {
        return List.of(
                command("AssetDefinition", "newId=9 symbol=USD decimals=2"),
                sample(
                        "ClearedInstrumentDefinition",
                        new ClearedInstrumentDefinitionEncoder(),
                        SampleMessages::cleared),
                command("DepositRequest", "assetId=9 accountId=1 amount=100 reference=5"),
                command("WithdrawalRequest", "assetId=9 accountId=1 amount=100"),
                command("TransferRequest", "assetId=9 accountId=1 toAccountId=2 amount=100"),
                command("InsuranceRequest", "instrumentId=3 amount=100"),
                command("PayoutRequest", "instrumentId=9 source=FEES amount=100"),
                command("MarkRequest", "instrumentId=3 price=100"),
                command("IndexRequest", "instrumentId=3 price=100"),
                command("FundingRequest", "instrumentId=3 rate=-0.0001"),
                command("FinalPriceRequest", "instrumentId=3 price=100"),
                command("FeeRatesRequest", "participantId=2 makerFeePpm=-100 takerFeePpm=300"),
                command("ShardTransferRequest", "assetId=9 accountId=1 amount=100 toShard=1 reference=6"),
                command("ShardLinkRequest", "otherShard=1 otherClusterId=77"),
                command(
                        "ShardDelivery",
                        "assetId=9 toAccountId=1 amount=100 fromShard=1 otherClusterId=77 toShard=0 toClusterId=7"
                                + " transferNumber=1 transferHash=5 symbol=USD decimals=2 ownerName=OPERATOR"),
                command(
                        "ShardConfirmation",
                        "toShard=1 otherClusterId=77 transferNumber=1 transferHash=5 transferStatus=ARRIVED"),
                command("ShardResetRequest", "fromShard=0 toShard=1 otherClusterId=77 endedNumber=0 takenNumber=0"),
                command("ShardReceipt", TRANSFER + " fromShard=0 toClusterId=78 transferHash=5 symbol=USD decimals=2"),
                command("ShardOutcome", TRANSFER),
                command(
                        "ShardGenerationRequest",
                        "otherShard=1 otherClusterId=77 previousGeneration=0 generation=0 otherGeneration=9"),
                command("ShardReleaseRequest", "ofShard=0 generation=9"),
                command("ShardDifferenceRequest", "assetId=9 differenceId=1 writeOff=0 generation=9"),
                command("ShardExcessRequest", "assetId=9 amount=-5 resetName=0-1-ab generation=0"));
    }

    private static void cleared(ClearedInstrumentDefinitionEncoder message, UnsafeBuffer buffer) {
        header(message.wrapAndApplyHeader(buffer, 0, HEADER).header());
        message.instrumentId(3).tickSize(1).lotSize(1).minQty(1).maxQty(1_000_000);
        message.priceDecimals((short) 2)
                .qtyDecimals((short) 0)
                .symbol("TLY-PERP")
                .description("A perpetual");
        List<ClearingTerms.Tier> tiers = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));
        message.limit(ClearingTerms.derivative(ClearingKind.PERPETUAL, 9, -100, 500, tiers)
                .write(message.clearing(), message.limit()));
    }

    private static void massQuote(MassQuoteEncoder message, UnsafeBuffer buffer) {
        header(message.wrapAndApplyHeader(buffer, 0, HEADER).header());
        message.accountId(1).quoteId(100).flags().clear();
        message.quotesCount(1)
                .next()
                .instrumentId(3)
                .bidPx(99)
                .bidQty(5)
                .askPx(101)
                .askQty(5);
    }

    private static void massCancel(MassCancelRequestEncoder message, UnsafeBuffer buffer) {
        header(message.wrapAndApplyHeader(buffer, 0, HEADER).header());
        message.massCancelId(5)
                .participantId(2)
                .accountId(1)
                .targetSessionId(SESSION_ID)
                .instrumentId(3);
        message.side(Side.BUY).idKind(OrderIdKind.CL_ORD_ID).idsCount(1).next().listedId(100);
    }

    private static void calendar(CalendarRequestEncoder message, UnsafeBuffer buffer) {
        header(message.wrapAndApplyHeader(buffer, 0, HEADER).header());
        message.calendar("XETR").fromTime(TRANSACT_TIME);
        message.stepsCount(1)
                .next()
                .stepTime(TRANSACT_TIME)
                .randomEndSeconds(30)
                .phase(TradingPhase.CONTINUOUS);
    }

    private static List<Sample> plain() {
        return List.of(
                sample("Negotiate", new NegotiateEncoder(), SampleMessages::negotiate),
                sample("Establish", new EstablishEncoder(), SampleMessages::establish),
                sample(
                        "Sequence",
                        new SequenceEncoder(),
                        (m, b) -> m.wrapAndApplyHeader(b, 0, HEADER)
                                .token(TOKEN)
                                .nextSeq(1)
                                .sessionId(SESSION_ID)),
                sample(
                        "SequenceFill",
                        new SequenceFillEncoder(),
                        (m, b) -> m.wrapAndApplyHeader(b, 0, HEADER)
                                .token(TOKEN)
                                .newNextClientSeq(50)
                                .sessionId(SESSION_ID)),
                sample(
                        "RetransmitRequest",
                        new RetransmitRequestEncoder(),
                        (m, b) -> m.wrapAndApplyHeader(b, 0, HEADER)
                                .token(TOKEN)
                                .fromReportSeq(9)
                                .sessionId(SESSION_ID)),
                sample(
                        "Terminate",
                        new TerminateEncoder(),
                        (m, b) -> m.wrapAndApplyHeader(b, 0, HEADER)
                                .token(TOKEN)
                                .sessionId(SESSION_ID)
                                .reason(TerminationReason.FINISHED)),
                sample("Genesis", new GenesisEncoder(), SampleMessages::genesis),
                sample(
                        "BlockHash",
                        new BlockHashEncoder(),
                        (m, b) -> m.wrapAndApplyHeader(b, 0, HEADER)
                                .block(5)
                                .hash(TOKEN)
                                .memberId(0)
                                .memberCount(3)),
                sample(
                        "OpenRequest",
                        new OpenRequestEncoder(),
                        (m, b) -> m.wrapAndApplyHeader(b, 0, HEADER).keepOrders((short) 1)),
                sample(
                        "Retirement",
                        new RetirementEncoder(),
                        (m, b) -> m.wrapAndApplyHeader(b, 0, HEADER)
                                .clusterId(77)
                                .takeoverId(9)
                                .restoredSeq(5)),
                sample(
                        "RulesUpgrade",
                        new RulesUpgradeEncoder(),
                        (m, b) -> m.wrapAndApplyHeader(b, 0, HEADER).rulesVersion(2)),
                sample("NewOrderSingle", new NewOrderSingleEncoder(), SampleMessages::newOrderSingle),
                sample("OrderCancelRequest", new OrderCancelRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.accountId(1).origClOrdId(100).orderId(OrderCancelRequestEncoder.orderIdNullValue());
                    m.instrumentId(3);
                }),
                sample("OrderCancelReplaceRequest", new OrderCancelReplaceRequestEncoder(), SampleMessages::replace),
                sample("OrderReduceRequest", new OrderReduceRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.accountId(1).origClOrdId(OrderReduceRequestEncoder.origClOrdIdNullValue());
                    m.orderId(77).reduceQty(5).instrumentId(3);
                }),
                sample("OrderMassCancelRequest", new OrderMassCancelRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.accountId(1).massCancelId(5).instrumentId(3).side(Side.NULL_VAL);
                }),
                sample("OrderStatusRequest", new OrderStatusRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.accountId(1).origClOrdId(100).orderId(77).instrumentId(3);
                }),
                sample("NewOrderExtended", new NewOrderExtendedEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    order(m.accountId(1).order());
                }),
                sample("NewOrderPair", new NewOrderPairEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    order(m.accountId(1).first());
                    order(m.second());
                }),
                sample("NewOrderBracket", new NewOrderBracketEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    order(m.accountId(1).parent());
                    order(m.takeProfit());
                    order(m.stopLoss());
                }),
                sample("OrderChangeRequest", new OrderChangeRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.accountId(1).origClOrdId(100).orderId(77).clOrdId(101).instrumentId(3);
                    m.kind(ChangeKind.REPLACE)
                            .quantityMeaning(QuantityMeaning.OPEN)
                            .clOrdText("a text");
                }),
                sample("ListRequest", new ListRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.accountId(1).instrumentId(3).list(ListKind.SESSION_ORDERS);
                }),
                sample("NewAlert", new NewAlertEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.accountId(1)
                            .price(100)
                            .instrumentId(3)
                            .condition(PriceCondition.AT_OR_ABOVE)
                            .note("a note");
                }),
                sample("AlertCancelRequest", new AlertCancelRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.accountId(1).alertId(5);
                }),
                sample("MassQuote", new MassQuoteEncoder(), SampleMessages::massQuote),
                sample("SessionMemo", new SessionMemoEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.carryFrom(5).memoSlot(1).partsCount(1).next().part("3");
                }),
                sample("SessionNote", new SessionNoteEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.mark(5).numbers(1).restart((short) 0).partsCount(1).next().part("3");
                }),
                sample("MassCancelRequest", new MassCancelRequestEncoder(), SampleMessages::massCancel),
                sample("ParticipantDefinition", new ParticipantDefinitionEncoder(), SampleMessages::participant),
                sample("AccountDefinition", new AccountDefinitionEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.accountId(11).participantId(2).name("");
                }),
                sample("InstrumentDefinition", new InstrumentDefinitionEncoder(), SampleMessages::instrument),
                sample("TradingPhaseRequest", new TradingPhaseRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.instrumentId(3).phase(TradingPhase.CONTINUOUS);
                }),
                sample("UncrossRequest", new UncrossRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.instrumentId(3).price(UncrossRequestEncoder.priceNullValue());
                }),
                sample("AuctionIndicativeRequest", new AuctionIndicativeRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.instrumentId(3);
                }),
                sample(
                        "HashRequest",
                        new HashRequestEncoder(),
                        (m, b) -> header(m.wrapAndApplyHeader(b, 0, HEADER).header())),
                sample("SessionRemovalRequest", new SessionRemovalRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.participantId(2).targetSessionId(3);
                }),
                sample("SelfTradeDefaultRequest", new SelfTradeDefaultRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.participantId(2).selfTradePrevention(SelfTradePrevention.DECREMENT);
                }),
                sample("KeyRegistration", new KeyRegistrationEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.participant("FIRM")
                            .client("bot")
                            .publicKey("ab".repeat(32))
                            .roles()
                            .clear()
                            .trade(true);
                }),
                sample("KeyRevocation", new KeyRevocationEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.publicKey("ab".repeat(32));
                }),
                sample("KeyListRequest", new KeyListRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.fromKeyId(1);
                }),
                sample("TokenRegistration", new TokenRegistrationEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.created(5)
                            .participant("FIRM")
                            .sha256("ab".repeat(32))
                            .label("a bot")
                            .roles()
                            .clear()
                            .trade(true);
                }),
                sample("TokenRevocation", new TokenRevocationEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.participant("FIRM").sha256("ab".repeat(32));
                }),
                sample("TokenListRequest", new TokenListRequestEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.fromChange(1);
                }),
                sample("LogOut", new LogOutEncoder(), (m, b) -> {
                    header(m.wrapAndApplyHeader(b, 0, HEADER).header());
                    m.logInId(7).expires(9);
                }));
    }

    static byte[] bytes(String name) {
        return ALL.stream()
                .filter(sample -> sample.name.equals(name))
                .findFirst()
                .orElseThrow()
                .bytes
                .clone();
    }

    /** The group's end is not in the block length, so the length is taken from where the encoder stands. */
    private static <M extends MessageEncoderFlyweight> Sample sample(
            String name, M encoder, BiConsumer<M, UnsafeBuffer> encode) {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
        encode.accept(encoder, buffer);
        int length = encoder.limit();
        byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        return new Sample(name, bytes);
    }

    private static void header(CommandHeaderEncoder header) {
        header.token(TOKEN).clientSeq(CLIENT_SEQ).transactTime(TRANSACT_TIME).sessionId(SESSION_ID);
    }

    private static void negotiate(NegotiateEncoder message, UnsafeBuffer buffer) {
        message.wrapAndApplyHeader(buffer, 0, HEADER).attachId(1).token(TOKEN);
        message.participant("ALPHA").session("a-session-of-24-letters.");
    }

    private static void establish(EstablishEncoder message, UnsafeBuffer buffer) {
        message.wrapAndApplyHeader(buffer, 0, HEADER).attachId(1).token(TOKEN).nextReportSeq(1);
        message.cancelWindowNs(0).sessionId(SESSION_ID).cancelOnDisconnect(CancelOnDisconnect.NEVER);
    }

    private static void genesis(GenesisEncoder message, UnsafeBuffer buffer) {
        message.wrapAndApplyHeader(buffer, 0, HEADER).clusterId(-5).transactTime(TRANSACT_TIME);
        message.maxOpenOrders(1000)
                .maxFillsPerCommand(100)
                .maxAuctionOrders(100)
                .maxWorkPerStep(100);
        message.ringBytesPerSession(4096).ringBytesTotal(1 << 20);
        message.maxInstruments(10).maxParticipants(10).maxAccounts(10).maxSessions(10);
        message.maxConnections(10).shard(0).rulesVersion(1).clockMode(ClockMode.FLOW);
        message.operator("OPS");
    }

    private static void newOrderSingle(NewOrderSingleEncoder message, UnsafeBuffer buffer) {
        header(message.wrapAndApplyHeader(buffer, 0, HEADER).header());
        message.accountId(1).clOrdId(100).price(10_050).orderQty(10);
        message.stopPx(NewOrderSingleEncoder.stopPxNullValue());
        message.displayQty(NewOrderSingleEncoder.displayQtyNullValue());
        message.expireTime(NewOrderSingleEncoder.expireTimeNullValue());
        message.instrumentId(3).side(Side.BUY).ordType(OrdType.LIMIT).timeInForce(TimeInForce.DAY);
        message.flags().clear().postOnly(true);
    }

    private static void order(OrderEntryEncoder order) {
        order.clOrdId(100).orderQty(10).selfTradeGroup(4).instrumentId(3).side(Side.BUY);
        order.ordType(OrdType.PEGGED).timeInForce(TimeInForce.DAY).pegType(PegType.MID);
        order.trailUnit(TrailUnit.NULL_VAL)
                .selfTradePrevention(SelfTradePrevention.NONE)
                .clOrdText("a text");
    }

    private static void replace(OrderCancelReplaceRequestEncoder message, UnsafeBuffer buffer) {
        header(message.wrapAndApplyHeader(buffer, 0, HEADER).header());
        message.accountId(1).origClOrdId(100).orderId(OrderCancelReplaceRequestEncoder.orderIdNullValue());
        message.clOrdId(101).price(10_060).orderQty(20);
        message.assumedCumQty(0).instrumentId(3).quantityMeaning(QuantityMeaning.OPEN);
    }

    private static void participant(ParticipantDefinitionEncoder message, UnsafeBuffer buffer) {
        header(message.wrapAndApplyHeader(buffer, 0, HEADER).header());
        message.participantId(2).name("BETA").roles().clear().trader(true).gateway(true);
        message.representsCount(2).next().participantId(3).next().participantId(4);
    }

    private static void instrument(InstrumentDefinitionEncoder message, UnsafeBuffer buffer) {
        header(message.wrapAndApplyHeader(buffer, 0, HEADER).header());
        message.instrumentId(3).tickSize(1).lotSize(1).minQty(1).maxQty(1_000_000);
        message.priceDecimals((short) 18).qtyDecimals((short) 0).kind(InstrumentKind.SPOT);
        message.symbol("TLY").description("A share of Tallystick");
    }
}
