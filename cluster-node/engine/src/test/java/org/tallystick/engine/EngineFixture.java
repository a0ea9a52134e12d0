package org.tallystick.engine;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.tallystick.codecs.CommandValidator.ABSENT;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.TaggedTerms;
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
import org.tallystick.codecs.entry.MassCancelRequestEncoder;
import org.tallystick.codecs.entry.MassQuoteEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NegotiateEncoder;
import org.tallystick.codecs.entry.NewAlertEncoder;
import org.tallystick.codecs.entry.NewOrderExtendedEncoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.entry.OpenRequestEncoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestEncoder;
import org.tallystick.codecs.entry.OrderCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderEntryEncoder;
import org.tallystick.codecs.entry.OrderMassCancelRequestEncoder;
import org.tallystick.codecs.entry.OrderReduceRequestEncoder;
import org.tallystick.codecs.entry.OrderStatusRequestEncoder;
import org.tallystick.codecs.entry.ParticipantDefinitionEncoder;
import org.tallystick.codecs.entry.RequestKeyEncoder;
import org.tallystick.codecs.entry.RequestNumberEncoder;
import org.tallystick.codecs.entry.RetirementEncoder;
import org.tallystick.codecs.entry.RetransmitRequestEncoder;
import org.tallystick.codecs.entry.RulesUpgradeEncoder;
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
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.CancelOnDisconnect;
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
import org.tallystick.codecs.types.TaggedTermEncoder;
import org.tallystick.codecs.types.TerminationReason;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.block.Blocks;
import org.tallystick.engine.request.Step;
import org.tallystick.engine.session.Generations;

/**
 * A log for an engine, as bytes: encodes the messages of clients, numbers them, and keeps every input, so that it can be
 * given to another engine again, whole or from any place on. Messages come from one sender at a time, see {@link #as}.
 */
final class EngineFixture {
    static final long CONNECTION = 7;
    static final long TOKEN = 0x1234_5678_9ABC_DEFL;
    static final int ACCOUNT = 1;
    static final int INSTRUMENT = 1;
    static final long START_NS = 1_700_000_000_000_000_000L;

    /** One input of the log. */
    interface Input {
        void apply(ExchangeEngine engine);
    }

    /** Who sends: a session on a connection, and the number that it used last. */
    static final class Sender {
        final long connectionId;
        final int sessionId;
        final long token;
        long clientSeq;

        Sender(long connectionId, int sessionId, long token) {
            this.connectionId = connectionId;
            this.sessionId = sessionId;
            this.token = token;
        }
    }

    final List<Input> log = new ArrayList<>();
    /** The bytes of all messages in the log. */
    final List<byte[]> messages = new ArrayList<>();

    final Sender operator = new Sender(CONNECTION, 1, TOKEN);
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ClockMode clockMode;
    private Sender sender = operator;
    private long[] nextKey;
    private long nextNumber;
    private String nextNumberText;
    private long[] nextTerms;
    int sessions;
    long position;
    /** Log time; it goes on with every sequenced message, which carries it, too, unless {@link #transactTimeNs} is set. */
    long timeNs = START_NS;

    Long transactTimeNs;
    long maxWorkPerStep = 100;
    int maxAccounts = 100;
    long maxOpenOrders = 1_000_000;
    long maxFillsPerCommand = 1_000_000;
    long maxAuctionOrders = 1_000_000;
    int maxInstruments = 100;
    long ringBytesPerSession = 8192;
    long ringBytesTotal = 1 << 20;
    int rulesVersion = 1;
    int maxSessions = 100;
    int maxConnections = 100;

    /** Terms of the sessions that are established. */
    CancelOnDisconnect cancelOnDisconnect = CancelOnDisconnect.NEVER;

    long cancelWindowNs;
    long tokenCreatedNs = 1;

    /** Whether plain orders are marked {@code mmp}. */
    boolean marksOrders;

    EngineFixture(ClockMode clockMode) {
        this.clockMode = clockMode;
    }

    /** Lets another sender's messages follow. */
    EngineFixture as(Sender next) {
        sender = next;
        return this;
    }

    /** Opens a connection and attaches a new session to it; its messages follow. */
    Sender attach(long connectionId, String participant, String session) {
        connect(connectionId, participant);
        return attachOn(connectionId, participant, session);
    }

    /** Attaches a new session to an open connection; its messages follow. */
    Sender attachOn(long connectionId, String participant, String session) {
        sender = new Sender(connectionId, ++sessions, TOKEN + sessions);
        negotiate(connectionId, 1, sender.token, participant, session);
        establish(connectionId, 1, sender.token, 1);
        return sender;
    }

    /** Opens the log: connection, genesis, one session, one account, instrument "ABC" in continuous trading. */
    EngineFixture open() {
        connect(CONNECTION, "OPS");
        genesis();
        negotiate(CONNECTION, 1, TOKEN, "OPS", "main");
        establish(CONNECTION, 1, TOKEN, 1);
        sessions = 1;
        account(ACCOUNT, "");
        instrument(INSTRUMENT, "ABC");
        return phase(INSTRUMENT, TradingPhase.CONTINUOUS);
    }

    void connect(long connectionId, String principal) {
        byte[] name = principal.getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        long at = nextPosition();
        long now = timeNs;
        log.add(engine -> engine.onConnectionOpen(connectionId, now, at, new UnsafeBuffer(name), 0, name.length));
    }

    EngineFixture disconnect(long connectionId) {
        long at = nextPosition();
        long now = timeNs;
        log.add(engine -> engine.onConnectionClose(connectionId, now, at));
        return this;
    }

    /** The log is restored, and its first term begins so much later. */
    EngineFixture restore(long afterNs) {
        long at = nextPosition();
        long now = timeNs;
        log.add(engine -> engine.onRestore(now, at, false, Generations.PLAIN_RESTORE));
        timeNs += afterNs;
        return newTerm();
    }

    EngineFixture takeOver(long takeoverId) {
        long at = nextPosition();
        long now = timeNs;
        log.add(engine -> engine.onRestore(now, at, false, takeoverId));
        return newTerm();
    }

    EngineFixture openSite(boolean keepsOrders) {
        return send(new OpenRequestEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .keepOrders((short) (keepsOrders ? 1 : 0))
                .encodedLength());
    }

    void retire(long connectionId, long clusterId, long takeoverId) {
        send(
                connectionId,
                new RetirementEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clusterId(clusterId)
                        .takeoverId(takeoverId)
                        .restoredSeq(1)
                        .encodedLength());
    }

    EngineFixture newTerm() {
        long at = nextPosition();
        long now = timeNs;
        log.add(engine -> engine.onNewTerm(now, at));
        return this;
    }

    EngineFixture upgrade(long connectionId, int version) {
        byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + RulesUpgradeEncoder.BLOCK_LENGTH];
        new RulesUpgradeEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, new MessageHeaderEncoder())
                .rulesVersion(version);
        return raw(connectionId, bytes);
    }

    EngineFixture timer() {
        timeNs += 100_000_000;
        long at = nextPosition();
        long now = timeNs;
        log.add(engine -> engine.onTimer(now, at));
        return this;
    }

    void genesis() {
        genesis(message -> {});
    }

    /** A genesis that differs as the change says. */
    EngineFixture genesis(Consumer<GenesisEncoder> change) {
        GenesisEncoder message = new GenesisEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.clusterId(99)
                .transactTime(timeNs)
                .maxOpenOrders(maxOpenOrders)
                .maxFillsPerCommand(maxFillsPerCommand)
                .maxAuctionOrders(maxAuctionOrders)
                .maxWorkPerStep(maxWorkPerStep)
                .ringBytesPerSession(ringBytesPerSession)
                .ringBytesTotal(ringBytesTotal)
                .maxInstruments(maxInstruments)
                .maxParticipants(100)
                .maxAccounts(maxAccounts)
                .maxSessions(maxSessions)
                .maxConnections(maxConnections)
                .shard(3)
                .rulesVersion(rulesVersion)
                .clockMode(clockMode)
                .operator("OPS");
        change.accept(message);
        return send(message.encodedLength());
    }

    void negotiate(long connectionId, long attachId, long token, String participant, String session) {
        NegotiateEncoder message = new NegotiateEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.attachId(attachId).token(token).participant(participant).session(session);
        send(connectionId, message.encodedLength());
    }

    void establish(long connectionId, long attachId, long token, long nextReportSeq) {
        EstablishEncoder message = new EstablishEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.attachId(attachId)
                .token(token)
                .nextReportSeq(nextReportSeq)
                .cancelWindowNs(cancelWindowNs)
                .sessionId(sender.sessionId)
                .cancelOnDisconnect(cancelOnDisconnect);
        send(connectionId, message.encodedLength());
    }

    /** A node states the hash that it found. */
    EngineFixture blockHash(long connectionId, int memberId, int memberCount, long block, long hash) {
        BlockHashEncoder message = new BlockHashEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.block(block).hash(hash).memberId(memberId).memberCount(memberCount);
        send(connectionId, message.encodedLength());
        return this;
    }

    /** A whole block of firings. */
    EngineFixture block() {
        for (int i = 0; i < Blocks.FIRINGS_PER_BLOCK; i++) {
            timer();
        }
        return this;
    }

    EngineFixture sequence(long nextSeq) {
        SequenceEncoder message = new SequenceEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.token(sender.token).nextSeq(nextSeq).sessionId(sender.sessionId);
        return send(message.encodedLength());
    }

    EngineFixture sequenceFill(long newNextClientSeq) {
        SequenceFillEncoder message = new SequenceFillEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.token(sender.token).newNextClientSeq(newNextClientSeq).sessionId(sender.sessionId);
        return send(message.encodedLength());
    }

    EngineFixture retransmitRequest(long fromReportSeq) {
        RetransmitRequestEncoder message = new RetransmitRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.token(sender.token).fromReportSeq(fromReportSeq).sessionId(sender.sessionId);
        return send(message.encodedLength());
    }

    EngineFixture terminate() {
        TerminateEncoder message = new TerminateEncoder().wrapAndApplyHeader(buffer, 0, header);
        message.token(sender.token).sessionId(sender.sessionId).reason(TerminationReason.FINISHED);
        return send(message.encodedLength());
    }

    EngineFixture participant(int id, String name, int roles, int... represents) {
        ParticipantDefinitionEncoder message = new ParticipantDefinitionEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.participantId(id).name(name);
        buffer.putShort(message.roles().offset(), (short) roles, LITTLE_ENDIAN);
        ParticipantDefinitionEncoder.RepresentsEncoder group = message.representsCount(represents.length);
        for (int represented : represents) {
            group.next().participantId(represented);
        }
        return send(message.encodedLength());
    }

    EngineFixture account(int id, String name) {
        return account(id, 1, name);
    }

    EngineFixture account(int id, int participantId, String name) {
        AccountDefinitionEncoder message = new AccountDefinitionEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.accountId(id).participantId(participantId).name(name);
        return send(message.encodedLength());
    }

    EngineFixture instrument(int id, String symbol) {
        return instrument(id, symbol, message -> {});
    }

    /** An instrument that differs as the change says. */
    EngineFixture instrument(int id, String symbol, Consumer<InstrumentDefinitionEncoder> change) {
        InstrumentDefinitionEncoder message = new InstrumentDefinitionEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.instrumentId(id)
                .tickSize(1)
                .lotSize(1)
                .minQty(1)
                .maxQty(Long.MAX_VALUE)
                .priceDecimals((short) 2)
                .qtyDecimals((short) 0)
                .kind(InstrumentKind.SPOT)
                .symbol(symbol)
                .description("");
        change.accept(message);
        return send(message.encodedLength());
    }

    /** A cleared instrument with whole prices and quantities, in continuous trading. */
    EngineFixture cleared(int id, String symbol, ClearingTerms terms) {
        ClearedInstrumentDefinitionEncoder message =
                new ClearedInstrumentDefinitionEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.instrumentId(id)
                .tickSize(1)
                .lotSize(1)
                .minQty(1)
                .maxQty(Long.MAX_VALUE)
                .priceDecimals((short) 0)
                .qtyDecimals((short) 0)
                .symbol(symbol)
                .description("");
        return send(terms.write(message.clearing(), message.limit()) - MessageHeaderEncoder.ENCODED_LENGTH)
                .phase(id, TradingPhase.CONTINUOUS);
    }

    EngineFixture asset(int id, String symbol) {
        return command("AssetDefinition", "newId", id, "symbol", symbol, "decimals", 0);
    }

    EngineFixture deposit(int asset, int account, long amount) {
        return command("DepositRequest", "assetId", asset, "accountId", account, "amount", amount);
    }

    EngineFixture mark(int instrument, long price) {
        return command("MarkRequest", "instrumentId", instrument, "price", price);
    }

    /** Gives the next message this request key. */
    EngineFixture keyed(long keyHigh, long key, long bodyHash) {
        nextKey = new long[] {key, bodyHash, keyHigh};
        return this;
    }

    /** Gives the next message this request number. */
    EngineFixture numbered(long number, String text) {
        nextNumber = number;
        nextNumberText = text;
        return this;
    }

    EngineFixture note(int numbers, boolean isRestart, long mark) {
        SessionNoteEncoder message = new SessionNoteEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.mark(mark).numbers(numbers).restart((short) (isRestart ? 1 : 0)).partsCount(0);
        return send(message.encodedLength());
    }

    EngineFixture memo(int slot, long carryFrom, String... parts) {
        SessionMemoEncoder message = new SessionMemoEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        SessionMemoEncoder.PartsEncoder group =
                message.carryFrom(carryFrom).memoSlot(slot).partsCount(parts.length);
        for (String part : parts) {
            group.next().part(part);
        }
        return send(message.encodedLength());
    }

    EngineFixture phase(int instrument, TradingPhase phase) {
        TradingPhaseRequestEncoder message = new TradingPhaseRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.instrumentId(instrument).phase(phase);
        return send(message.encodedLength());
    }

    EngineFixture uncross(int instrument, long price) {
        UncrossRequestEncoder message = new UncrossRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.instrumentId(instrument).price(price);
        return send(message.encodedLength());
    }

    EngineFixture indicative(int instrument) {
        AuctionIndicativeRequestEncoder message =
                new AuctionIndicativeRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.instrumentId(instrument);
        return send(message.encodedLength());
    }

    EngineFixture registerKey(String participant, String client, String publicKey, int roles) {
        KeyRegistrationEncoder message = new KeyRegistrationEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        KeyRole.encode(
                roles,
                message.participant(participant)
                        .client(client)
                        .publicKey(publicKey)
                        .roles());
        return send(message.encodedLength());
    }

    EngineFixture revokeKey(String publicKey) {
        KeyRevocationEncoder message = new KeyRevocationEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        return send(message.publicKey(publicKey).encodedLength());
    }

    EngineFixture listKeys(int fromKeyId) {
        KeyListRequestEncoder message = new KeyListRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        return send(message.fromKeyId(fromKeyId).encodedLength());
    }

    EngineFixture registerToken(String participant, String sha256, int roles) {
        TokenRegistrationEncoder message = new TokenRegistrationEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        KeyRole.encode(
                roles,
                message.created(tokenCreatedNs)
                        .participant(participant)
                        .sha256(sha256)
                        .label("a bot")
                        .roles());
        return send(message.encodedLength());
    }

    EngineFixture revokeToken(String participant, String sha256) {
        TokenRevocationEncoder message = new TokenRevocationEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        return send(message.participant(participant).sha256(sha256).encodedLength());
    }

    EngineFixture listTokens(int fromChange) {
        TokenListRequestEncoder message = new TokenListRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        return send(message.fromChange(fromChange).encodedLength());
    }

    EngineFixture removeSession(int participantId, int sessionId) {
        SessionRemovalRequestEncoder message = new SessionRemovalRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        return send(
                message.participantId(participantId).targetSessionId(sessionId).encodedLength());
    }

    EngineFixture hash() {
        HashRequestEncoder message = new HashRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        return send(message.encodedLength());
    }

    EngineFixture order(long clOrdId, Side side, long price, long quantity, TimeInForce timeInForce) {
        return order(ACCOUNT, INSTRUMENT, clOrdId, side, price, quantity, timeInForce);
    }

    EngineFixture order(
            int account, int instrument, long clOrdId, Side side, long price, long quantity, TimeInForce timeInForce) {
        NewOrderSingleEncoder message = new NewOrderSingleEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.accountId(account)
                .clOrdId(clOrdId)
                .price(price)
                .orderQty(quantity)
                .stopPx(ABSENT)
                .displayQty(ABSENT)
                .expireTime(ABSENT)
                .instrumentId(instrument)
                .side(side)
                .ordType(price == ABSENT ? OrdType.MARKET : OrdType.LIMIT)
                .timeInForce(timeInForce)
                .flags()
                .clear()
                .mmp(marksOrders);
        return send(message.encodedLength());
    }

    /** A bid of one lot that expires in a distant year. */
    EngineFixture goodTillDate(int instrument, long clOrdId, long price, String text) {
        return extended(
                ACCOUNT,
                instrument,
                clOrdId,
                order -> order.price(price)
                        .expireTime(2 * START_NS)
                        .timeInForce(TimeInForce.GTD)
                        .clOrdText(text));
    }

    /** A bid of one lot without a price, unless the change says otherwise. */
    private EngineFixture extended(int account, int instrument, long clOrdId, Consumer<OrderEntryEncoder> change) {
        NewOrderExtendedEncoder message = new NewOrderExtendedEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.accountId(account)
                .order()
                .clOrdId(clOrdId)
                .price(ABSENT)
                .orderQty(1)
                .stopPx(ABSENT)
                .displayQty(ABSENT)
                .expireTime(ABSENT)
                .minQty(ABSENT)
                .trailOffset(ABSENT)
                .pegOffset(ABSENT)
                .selfTradeGroup(Integer.MIN_VALUE)
                .instrumentId(instrument)
                .side(Side.BUY)
                .ordType(OrdType.LIMIT)
                .timeInForce(TimeInForce.GTC)
                .trailUnit(TrailUnit.NULL_VAL)
                .pegType(PegType.NULL_VAL)
                .selfTradePrevention(SelfTradePrevention.NULL_VAL)
                .clOrdText("")
                .flags()
                .clear();
        change.accept(message.order());
        return send(message.encodedLength());
    }

    EngineFixture cancel(int account, int instrument, long clOrdId) {
        return cancel(account, instrument, clOrdId, ABSENT);
    }

    EngineFixture cancel(int account, int instrument, long clOrdId, long orderId) {
        OrderCancelRequestEncoder message = new OrderCancelRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.accountId(account).origClOrdId(clOrdId).orderId(orderId).instrumentId(instrument);
        return send(message.encodedLength());
    }

    EngineFixture replace(int account, int instrument, long clOrdId, long newClOrdId, long price, long open) {
        OrderCancelReplaceRequestEncoder message =
                new OrderCancelReplaceRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.accountId(account)
                .origClOrdId(clOrdId)
                .orderId(ABSENT)
                .clOrdId(newClOrdId)
                .price(price)
                .orderQty(open)
                .assumedCumQty(ABSENT)
                .instrumentId(instrument)
                .quantityMeaning(QuantityMeaning.OPEN);
        return send(message.encodedLength());
    }

    EngineFixture reduce(int account, int instrument, long clOrdId, long quantity) {
        OrderReduceRequestEncoder message = new OrderReduceRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.accountId(account)
                .origClOrdId(clOrdId)
                .orderId(ABSENT)
                .reduceQty(quantity)
                .instrumentId(instrument);
        return send(message.encodedLength());
    }

    EngineFixture status(int account, int instrument, long clOrdId, long orderId) {
        OrderStatusRequestEncoder message = new OrderStatusRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.accountId(account).origClOrdId(clOrdId).orderId(orderId).instrumentId(instrument);
        return send(message.encodedLength());
    }

    /** Gives the next message, a {@code NewOrderExtended}, a group with these entries: value, tag and leg in turn. */
    EngineFixture tagged(long... entries) {
        nextTerms = entries.clone();
        return this;
    }

    /** Gives the next message a request key. */
    EngineFixture keyed(long key, long bodyHash) {
        return keyed(ABSENT, key, bodyHash);
    }

    EngineFixture alert(int account, int instrument, PriceCondition condition, long price) {
        NewAlertEncoder message = new NewAlertEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.accountId(account)
                .instrumentId(instrument)
                .condition(condition)
                .price(price)
                .note("a note");
        return send(message.encodedLength());
    }

    EngineFixture cancelAlert(int account, long alertId) {
        AlertCancelRequestEncoder message = new AlertCancelRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        return send(message.accountId(account).alertId(alertId).encodedLength());
    }

    /** The first page of a whole list, unless the change says otherwise. */
    EngineFixture list(ListKind kind, Consumer<ListRequestEncoder> change) {
        ListRequestEncoder message = new ListRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.cursor().fromId(0).fromOrderId(0).seekOrderId(0).endId(0);
        change.accept(message.list(kind).accountId(Integer.MIN_VALUE).instrumentId(Integer.MIN_VALUE));
        return send(message.encodedLength());
    }

    EngineFixture massCancel(int account) {
        OrderMassCancelRequestEncoder message =
                new OrderMassCancelRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.accountId(account)
                .massCancelId(ABSENT)
                .instrumentId(Integer.MIN_VALUE)
                .side(Side.NULL_VAL);
        return send(message.encodedLength());
    }

    /** An operator command; the names of its fields and their values, as a user would write them, follow in turn. */
    EngineFixture command(String name, Object... fields) {
        OperatorCommand command = OperatorCommand.of(name);
        for (int i = 0; i < fields.length; i += 2) {
            command.set((String) fields[i], String.valueOf(fields[i + 1]));
        }
        return command(command);
    }

    EngineFixture command(OperatorCommand command) {
        int length = command.encode(buffer, 0);
        fill(new CommandHeaderEncoder().wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH));
        return send(length - MessageHeaderEncoder.ENCODED_LENGTH);
    }

    EngineFixture calendar(String name, long fromNs, List<Step> steps) {
        CalendarRequestEncoder message = new CalendarRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        CalendarRequestEncoder.StepsEncoder group =
                message.calendar(name).fromTime(fromNs).stepsCount(steps.size());
        steps.forEach(step -> group.next()
                .stepTime(step.timeNs())
                .randomEndSeconds(step.randomEndSeconds())
                .phase(step.phase()));
        return send(message.encodedLength());
    }

    /** One lot on each side. */
    EngineFixture quote(int account, long quoteId, long bid, long ask) {
        return quoteIn(account, quoteId, bid, ask, INSTRUMENT);
    }

    EngineFixture quoteIn(int account, long quoteId, long bid, long ask, int... instruments) {
        MassQuoteEncoder message = new MassQuoteEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        message.accountId(account).quoteId(quoteId).flags().clear();
        MassQuoteEncoder.QuotesEncoder quotes = message.quotesCount(instruments.length);
        for (int instrument : instruments) {
            quotes.next()
                    .instrumentId(instrument)
                    .bidPx(bid)
                    .bidQty(1)
                    .askPx(ask)
                    .askQty(1);
        }
        return send(message.encodedLength());
    }

    /** All orders of the sender's participant, unless the change says otherwise. */
    EngineFixture cancelWhere(Consumer<MassCancelRequestEncoder> change) {
        MassCancelRequestEncoder message = new MassCancelRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        fill(message.header());
        int none = Integer.MIN_VALUE;
        message.massCancelId(ABSENT)
                .participantId(none)
                .accountId(none)
                .targetSessionId(none)
                .instrumentId(none);
        message.side(Side.NULL_VAL)
                .allParticipants((short) 0)
                .idKind(OrderIdKind.NULL_VAL)
                .idsCount(0);
        change.accept(message);
        return send(message.encodedLength());
    }

    /** One lot that follows the best bid. */
    EngineFixture peg(int account, long clOrdId) {
        return extended(
                account,
                INSTRUMENT,
                clOrdId,
                order -> order.ordType(OrdType.PEGGED).pegType(PegType.BID));
    }

    private void fill(CommandHeaderEncoder of) {
        timeNs += 1000;
        of.token(sender.token)
                .clientSeq(++sender.clientSeq)
                .transactTime(transactTimeNs == null ? timeNs : transactTimeNs)
                .sessionId(sender.sessionId);
    }

    private EngineFixture send(int bodyLength) {
        if (nextTerms != null) {
            header.wrap(buffer, 0).version(TaggedTerms.VERSION);
            NewOrderExtendedEncoder message =
                    new NewOrderExtendedEncoder().wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);
            NewOrderExtendedEncoder.TaggedTermsEncoder group = message.taggedTermsCount(nextTerms.length / 3);
            for (int i = 0; i < nextTerms.length; i += 3) {
                TaggedTermEncoder term = group.next().term().value(nextTerms[i]).leg((short) nextTerms[i + 2]);
                buffer.putByte(term.offset() + TaggedTermEncoder.tagEncodingOffset(), (byte) nextTerms[i + 1]);
            }
            nextTerms = null;
            return send(message.encodedLength());
        }
        if (nextNumberText != null) {
            int end = new RequestNumberEncoder()
                    .wrapAndApplyHeader(buffer, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength, header)
                    .requestNumber(nextNumber)
                    .requestKind((short) 0)
                    .requestText(nextNumberText)
                    .limit();
            nextNumberText = null;
            return send(end - MessageHeaderEncoder.ENCODED_LENGTH);
        }
        if (nextKey != null) {
            int end = new RequestKeyEncoder()
                    .wrapAndApplyHeader(buffer, MessageHeaderEncoder.ENCODED_LENGTH + bodyLength, header)
                    .keyHigh(nextKey[2])
                    .keyLow(nextKey[0])
                    .bodyHash(nextKey[1])
                    .limit();
            nextKey = null;
            return send(end - MessageHeaderEncoder.ENCODED_LENGTH);
        }
        return send(sender.connectionId, bodyLength);
    }

    private EngineFixture send(long connectionId, int bodyLength) {
        byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + bodyLength];
        buffer.getBytes(0, bytes);
        return raw(connectionId, bytes);
    }

    /** Adds any bytes as a message. */
    EngineFixture raw(long connectionId, byte[] bytes) {
        long at = nextPosition();
        long now = timeNs;
        DirectBuffer message = new UnsafeBuffer(bytes);
        messages.add(bytes);
        log.add(engine -> engine.onCommand(connectionId, now, at, message, 0, bytes.length));
        return this;
    }

    private long nextPosition() {
        return position += 64;
    }
}
