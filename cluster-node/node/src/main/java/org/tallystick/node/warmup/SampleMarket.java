package org.tallystick.node.warmup;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.AccountDefinitionEncoder;
import org.tallystick.codecs.entry.ClearedInstrumentDefinitionEncoder;
import org.tallystick.codecs.entry.GenesisEncoder;
import org.tallystick.codecs.entry.InstrumentDefinitionEncoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.ParticipantDefinitionEncoder;
import org.tallystick.codecs.entry.TradingPhaseRequestEncoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.TradingPhase;

/** The genesis and the definitions of a warm-up's exchange. Participant n has the accounts 2n - 1 and 2n. */
final class SampleMarket {
    static final int OPERATOR = 1;
    static final int PARTICIPANTS = 3;
    static final int UNCLEARED = 1;
    static final int SPOT = 2;
    static final int FUTURE = 3;

    /** Has most of the {@link AdvancedOrders}. A resting peg or stop adds work to every command in its instrument. */
    static final int ADVANCED = 4;

    static final long PRICE = 100_000;
    static final long ABSENT = Long.MIN_VALUE;

    static final int CASH = 5;
    static final int COIN = 6;

    private static final long MAX_QUANTITY = 1_000_000;
    private static final int BOUND = 32;

    /** Where a command is encoded before it is added. */
    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final List<byte[]> commands = new ArrayList<>();

    /** The operator's first commands, without their command headers. */
    static List<byte[]> definitions() {
        SampleMarket market = new SampleMarket();
        market.defineInstruments();
        market.defineAccounts();
        return market.commands;
    }

    List<byte[]> commands() {
        return commands;
    }

    static String nameOf(int participant) {
        return "warm-up-" + participant;
    }

    /** These capacity limits keep an engine to a few megabytes. */
    static GenesisEncoder genesis(GenesisEncoder genesis) {
        return genesis.clusterId(1)
                .transactTime(ABSENT)
                .maxOpenOrders(50_000)
                .maxFillsPerCommand(10_000)
                .maxAuctionOrders(10_000)
                .maxWorkPerStep(10_000)
                .ringBytesPerSession(256 << 10)
                .ringBytesTotal(8 << 20)
                .maxInstruments(BOUND)
                .maxParticipants(BOUND)
                .maxAccounts(BOUND + 2 * SampleCycles.PAIRS)
                .maxSessions(BOUND)
                .maxConnections(BOUND)
                .shard(0)
                .rulesVersion(MessageLimits.MAX_RULES_VERSION)
                .clockMode(ClockMode.LOG)
                .operator(nameOf(OPERATOR));
    }

    static OperatorCommand mark(int future, long price) {
        return OperatorCommand.of("MarkRequest").set("instrumentId", future).set("price", price);
    }

    void expire(int future, long price) {
        add(OperatorCommand.of("FinalPriceRequest").set("instrumentId", future).set("price", price));
    }

    private void defineInstruments() {
        for (int asset = CASH; asset <= COIN; asset++) {
            add(OperatorCommand.of("AssetDefinition")
                    .set("newId", asset)
                    .set("symbol", "A" + asset)
                    .set("decimals", 2));
        }
        defineUncleared(UNCLEARED);
        defineCleared(SPOT, ClearingTerms.spot(COIN, CASH, 100, 200));
        defineFuture(FUTURE);
        defineUncleared(ADVANCED);
        for (int instrument = UNCLEARED; instrument <= ADVANCED; instrument++) {
            open(instrument);
        }
        add(mark(FUTURE, PRICE));
    }

    void defineFuture(int instrument) {
        List<ClearingTerms.Tier> tiers = List.of(new ClearingTerms.Tier(0, 100_000, 50_000));
        defineCleared(instrument, ClearingTerms.derivative(ClearingKind.FUTURE, CASH, 100, 200, tiers));
    }

    void open(int instrument) {
        add(new TradingPhaseRequestEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .instrumentId(instrument)
                .phase(TradingPhase.CONTINUOUS));
    }

    private void defineUncleared(int instrument) {
        add(new InstrumentDefinitionEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .instrumentId(instrument)
                .tickSize(1)
                .lotSize(1)
                .minQty(1)
                .maxQty(MAX_QUANTITY)
                .kind(InstrumentKind.SPOT)
                .symbol("I" + instrument));
    }

    private void defineCleared(int instrument, ClearingTerms terms) {
        ClearedInstrumentDefinitionEncoder message = new ClearedInstrumentDefinitionEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .instrumentId(instrument)
                .tickSize(1)
                .lotSize(1)
                .minQty(1)
                .maxQty(MAX_QUANTITY)
                .priceDecimals((short) 2)
                .symbol("I" + instrument);
        message.limit(terms.write(message.clearing(), message.limit()));
        add(message);
    }

    private void defineAccounts() {
        for (int participant = OPERATOR + 1; participant <= PARTICIPANTS; participant++) {
            ParticipantDefinitionEncoder message = new ParticipantDefinitionEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .participantId(participant)
                    .name(nameOf(participant));
            message.roles().trader(true);
            message.representsCount(0);
            add(message);
        }
        for (int account = 1; account <= 2 * PARTICIPANTS; account++) {
            defineAccount(account, (account + 1) / 2);
            for (int asset = CASH; asset <= COIN; asset++) {
                deposit(asset, account, 1_000_000_000_000L);
            }
        }
    }

    void defineAccount(int account, int participant) {
        add(new AccountDefinitionEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(account)
                .participantId(participant)
                .name(account == 1 ? "" : "account-" + account));
    }

    void deposit(int asset, int account, long amount) {
        add(OperatorCommand.of("DepositRequest")
                .set("assetId", asset)
                .set("accountId", account)
                .set("amount", amount));
    }

    void add(OperatorCommand command) {
        add(command.encode(buffer, 0));
    }

    void add(MessageEncoderFlyweight message) {
        add(message.limit());
    }

    private void add(int length) {
        commands.add(Arrays.copyOf(buffer.byteArray(), length));
        buffer.setMemory(0, length, (byte) 0);
    }
}
