package org.tallystick.perf;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.FrameReader;
import org.tallystick.client.GenesisParameters;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.run.EngineSession;
import org.tallystick.flow.run.RowSender;
import org.tallystick.perf.mix.MassQuotes;

/**
 * The whole engine, from the bytes of commands to the bytes of event frames, with everything in between. While it is
 * measured, frames are only counted; reports stay in the ring.
 */
final class WholeEngine implements BenchedBook {
    /** Log time goes on by so much with every command. */
    static final long COMMAND_NS = 1_000;
    /** The log position goes on by so much with every command; the first lies behind the messages that open the session. */
    private static final long COMMAND_BYTES = 64;

    private final CommandTape tape;
    private final ExchangeEngine engine;
    private int appliedEntries;
    private long frameBytes;
    private long eventsBefore;

    WholeEngine(CommandTape tape) {
        this(tape, null);
    }

    /** Makes an engine whose frames are read, unless {@code reader} is null. */
    private WholeEngine(CommandTape tape, FrameReader reader) {
        this.tape = tape;
        EngineSession session = new EngineSession((buffer, offset, length) -> {
            frameBytes += length;
            if (reader != null) {
                reader.onFrame(buffer, offset, length);
            }
        });
        GenesisParameters genesis = GenesisParameters.of(1, ClockMode.LOG, "BENCH")
                .maxOpenOrders(MessageLimits.MAX_OPEN_ORDERS)
                // One participant sends everything, and no timer event refills its allowance.
                .maxFillsPerCommand(MessageLimits.MAX_FILLS_PER_COMMAND)
                .rulesVersion(tape.funding.rulesVersion());
        // It also has all protected orders.
        session.open(tape.flags == 0 ? genesis : genesis.maxWorkPerStep(MessageLimits.MAX_WORK_PER_STEP));
        engine = session.engine();
        applyUpTo(tape.definitions);
        if (Stream.of(RejectReason.values()).anyMatch(reason -> engine.counts().rejects(reason) > 0)) {
            throw new IllegalStateException("the engine rejected a definition");
        }
    }

    @Override
    public void apply(BookOperations operations, int from, int to) {
        if (from == operations.buildCount()) {
            eventsBefore = engine.eventSeq();
            frameBytes = 0;
        }
        applyUpTo(tape.definitions + to);
    }

    /** A bundle that reaches beyond these commands waits for the next call. */
    private void applyUpTo(int commands) {
        BundleTape log = tape.bundles;
        int entry = appliedEntries;
        for (; entry < log.entries() && log.commandEnd(entry) <= commands; entry++) {
            submit(log.commandEnd(entry), log.bytes(), log.offset(entry), log.length(entry));
        }
        appliedEntries = entry;
    }

    @Override
    public void applyAlone(BookOperations operations, int index) {
        int command = tape.definitions + index;
        submit(command + 1, tape.bytes, tape.offsets[command], tape.offsets[command + 1] - tape.offsets[command]);
    }

    private void submit(int commandEnd, DirectBuffer bytes, int offset, int length) {
        engine.onCommand(
                EngineSession.CONNECTION,
                commandEnd * COMMAND_NS,
                (commandEnd + 1) * COMMAND_BYTES,
                bytes,
                offset,
                length);
    }

    /** Reads the trades from the frames of another engine, which must give the same events for the same commands. */
    @Override
    public TradeDigest trades() {
        TradeDigest trades = new TradeDigest();
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        TradeDecoder trade = new TradeDecoder();
        FrameReader reader = new FrameReader((seq, topic, templateId, buffer, offset, length) -> {
            if (templateId == TradeDecoder.TEMPLATE_ID) {
                trade.wrapAndApplyHeader(buffer, offset, header);
                long buyId = trade.buy().clOrdId();
                long sellId = trade.sell().clOrdId();
                boolean isBuy = trade.aggressor() == AggressorSide.BUY;
                trades.trade(isBuy ? sellId : buyId, isBuy ? buyId : sellId, trade.price(), trade.quantity());
            }
        });
        WholeEngine again = new WholeEngine(tape, reader);
        again.applyUpTo(tape.bundles.commandEnd(appliedEntries - 1));
        if (again.engine.runningHash() != engine.runningHash()) {
            throw new IllegalStateException("the same commands gave different events");
        }
        return trades;
    }

    @Override
    public void describe(ObjectNode details) {
        details.put("events", engine.eventSeq() - eventsBefore)
                .put("frame_bytes", frameBytes)
                .put("runs", engine.venue().exchange().clearing().cycles().count())
                .put("running_hash", Long.toHexString(engine.runningHash()));
    }

    /** The messages of one session, encoded before anything is measured, one behind the other. */
    static final class CommandTape extends ExchangeCommands {

        private UnsafeBuffer bytes = new UnsafeBuffer(ByteBuffer.allocateDirect(1 << 20));
        private int[] offsets = new int[1 << 16];
        private int count;
        /** Messages before the operations. */
        private final int definitions;

        private final BenchFunding funding;
        private final BundleTape bundles;
        private final int flags;

        CommandTape(
                Instruments instruments,
                BookOperations operations,
                boolean isProtected,
                boolean hasMmp,
                BenchFunding funding,
                int bundleSize) {
            this.funding = funding;
            flags = hasMmp ? NewOrder.MMP : 0;
            RowSender sender = new RowSender(this);
            for (int account = 1; account <= funding.accounts(); account++) {
                sender.defineAccount(account, funding.isAnonymous() ? "" : "a" + account);
            }

            if (funding.isCleared()) {
                clear(instruments);
            }
            for (int i = 0; i < instruments.count(); i++) {
                if (!funding.isCleared()) {
                    sender.define(instruments, i);
                }
                tradingPhase(i + 1, TradingPhase.CONTINUOUS);
            }
            if (isProtected) {
                protect(instruments.count());
            }
            if (hasMmp) {
                protectMakers();
            }
            definitions = count;
            for (int i = 0; i < operations.count(); i++) {
                add(operations, i);
            }
            bundles = new BundleTape(
                    bytes,
                    offsets,
                    bundleSize,
                    new Rules(funding.rulesVersion()).has(Rules.Feature.ROWS),
                    definitions,
                    definitions + operations.buildCount(),
                    count);
        }

        private void clear(Instruments instruments) {
            ClearingTerms terms = funding.terms(instruments.count());
            for (int asset = instruments.count() + 1; asset <= terms.quoteAssetId(); asset++) {
                command(OperatorCommand.of("AssetDefinition")
                        .set("newId", asset)
                        .set("symbol", "ASSET" + asset)
                        .set("decimals", 0));
                for (int account = 1; account <= funding.accounts(); account++) {
                    command(OperatorCommand.of("DepositRequest")
                            .set("assetId", asset)
                            .set("accountId", account)
                            .set("amount", funding.deposit()));
                }
            }
            for (int i = 0; i < instruments.count(); i++) {
                InstrumentSpec each = instruments.get(i);
                long lot = each.lotSize();
                defineClearedInstrument(
                        i + 1, each.symbol(), "", 0, each.tickSize(), 0, lot, lot, Long.MAX_VALUE / lot * lot, terms);
                if (funding.isPerpetual()) {
                    for (String price : List.of("MarkRequest", "IndexRequest")) {
                        command(OperatorCommand.of(price)
                                .set("instrumentId", i + 1)
                                .set("price", funding.indexPrice()));
                    }
                }
            }
        }

        /**
         * Every limit on participant, account and session, and collar, bands and a schedule for every instrument; all too
         * wide to be reached. Each account has a holding in as many instruments as the capacity for limits allows.
         */
        private void protect(int instruments) {
            limit("participantId", 1);
            limit("targetSessionId", 1);
            int holdings = Math.min(instruments, (MessageLimits.MAX_LIMIT_SETS - 2) / funding.accounts() - 1);
            for (int account = 1; account <= funding.accounts(); account++) {
                limit("accountId", account);
                for (int instrument = 1; instrument <= holdings; instrument++) {
                    command(widest(LimitKind.SHORT_SALES)
                            .set("participantId", 1)
                            .set("accountId", account)
                            .set("instrumentId", instrument)
                            .set("limitValue", MessageLimits.MAX_DECIMAL));
                }
            }
            for (int instrument = 1; instrument <= instruments; instrument++) {
                command(OperatorCommand.of("ProtectionRequest")
                        .set("instrumentId", instrument)
                        .set("collar", "10")
                        .set("dynamicBand", "2")
                        .set("staticBand", "5")
                        .set("minTicks", Integer.MAX_VALUE)
                        .set("auctionSeconds", 120));
            }
            calendar("day", ABSENT, List.of(new ScheduledStep(Long.MAX_VALUE / 2, TradingPhase.CLOSED, 30)));
            for (int instrument = 1; instrument <= instruments; instrument++) {
                command(OperatorCommand.of("ScheduleRequest")
                        .set("instrumentId", instrument)
                        .set("calendar", "day"));
            }
        }

        /** Both limits on every account, too wide to be reached.  */
        private void protectMakers() {
            for (int account = 1; account <= funding.accounts(); account++) {
                command(MassQuotes.widestProtection(account));
            }
        }

        private void limit(String owner, int id) {
            for (LimitKind kind : EnumSet.range(LimitKind.MARKET, LimitKind.DAY_VALUE)) {
                command(widest(kind).set("participantId", 1).set(owner, id));
            }
        }

        private static OperatorCommand widest(LimitKind kind) {
            OperatorCommand limit = OperatorCommand.of("LimitRequest").set("limitKind", kind.value());
            return switch (kind) {
                case MARKET -> limit.set("permission", "allowed");
                case SHORT_SALES -> limit.set("permission", "forbidden");
                case MESSAGE_RATE ->
                    limit.set("limitValue", MessageLimits.MAX_MESSAGE_RATE * MessageLimits.DECIMAL_ONE);
                default -> limit.set("limitValue", MessageLimits.MAX_DECIMAL);
            };
        }

        private void add(BookOperations operations, int i) {
            byte kind = operations.kind(i);
            long id = operations.id(i);
            int instrument = operations.instrument(i);
            int account = operations.account(i);
            if (BookOperations.isPlace(kind)) {
                Side side = BookOperations.isBuy(kind) ? Side.BUY : Side.SELL;
                TimeInForce timeInForce = BookOperations.isImmediate(kind) ? TimeInForce.IOC : TimeInForce.GTC;
                long price = operations.price(i);
                newOrder(
                        account,
                        id,
                        instrument,
                        side,
                        OrdType.LIMIT,
                        timeInForce,
                        price,
                        operations.quantity(i),
                        flags);
            } else if (kind == BookOperations.CANCEL) {
                cancel(account, id, ABSENT, instrument);
            } else if (kind == BookOperations.MOVE) {
                long price = operations.price(i);
                replace(account, id, ABSENT, ABSENT, instrument, price, ABSENT, QuantityMeaning.OPEN, ABSENT);
            } else {
                reduce(account, id, ABSENT, instrument, operations.quantity(i));
            }
        }

        @Override
        protected int claim() {
            if (offsets[count] + MessageLimits.MAX_CLIENT_MESSAGE_LENGTH > bytes.capacity()) {
                UnsafeBuffer larger = new UnsafeBuffer(ByteBuffer.allocateDirect(bytes.capacity() * 2));
                larger.putBytes(0, bytes, 0, offsets[count]);
                bytes = larger;
            }
            return offsets[count];
        }

        @Override
        protected MutableDirectBuffer buffer() {
            return bytes;
        }

        @Override
        protected void begin(CommandHeaderEncoder command) {
            command.token(EngineSession.TOKEN).clientSeq(nextClientSeq()).sessionId(1);
        }

        @Override
        protected long send(int offset, int length) {
            if (count + 2 > offsets.length) {
                offsets = Arrays.copyOf(offsets, offsets.length * 2);
            }
            count++;
            offsets[count] = offset + length;
            return count;
        }

        @Override
        protected long refusal() {
            throw new IllegalStateException("there is always space");
        }

        @Override
        public long nextClientSeq() {
            return count + 1L;
        }
    }
}
