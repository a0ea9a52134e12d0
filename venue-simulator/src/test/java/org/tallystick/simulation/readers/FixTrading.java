package org.tallystick.simulation.readers;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.SessionCreatedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.session.OneSessionGateway;
import org.tallystick.simulation.record.Promise;
import org.tallystick.simulation.record.Scratch;
import org.tallystick.simulation.record.Swarm;
import org.tallystick.simulation.venue.Action;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;
import quickfix.field.ExpireTime;
import quickfix.field.MsgType;
import quickfix.field.OrdType;
import quickfix.field.OrderQty;
import quickfix.field.Price;
import quickfix.field.TimeInForce;
import quickfix.field.TransactTime;

/** A regular trader's FIX session, through lost connections, lost gateways and restores. A FIX gateway keeps no folder. */
public final class FixTrading implements Part {
    private static final int TRADER_ID = 2;
    private static final String TRADER = Venue.REGULARS.get(0);
    private static final int MOST_ROUNDS = 2_000;

    private final Venue venue;
    private final List<Line> lines = new ArrayList<>();

    public FixTrading(Venue venue) {
        this.venue = venue;
        for (Shard shard : venue.shards()) {
            if (Swarm.FIX.runsOn(venue, shard)) {
                Line line = new Line(shard);
                shard.listen(line);
                lines.add(line);
            }
        }
    }

    @Override
    public List<Action> actions() {
        return List.of(
                action("fix-orders", Action.Rate.DAILY, (line, dice) -> {
                    line.sendOrders(dice);
                    line.settle();
                }),
                action("fix-resend", Action.Rate.WEEKLY, (line, dice) -> {
                    line.firm.askAgain(dice.between(1, 50));
                    line.settle();
                }),
                action("fix-reset", Action.Rate.MONTHLY, (line, dice) -> {
                    line.firm.disconnect();
                    line.firm.resetAtNextLogon();
                }),
                action("lose-fix-connection", Action.Rate.WEEKLY, (line, dice) -> {
                    line.cutOff(dice);
                    line.settle();
                    venue.counts().fault("FIX connection lost");
                }),
                action("lose-fix-gateway", Action.Rate.WEEKLY, (line, dice) -> {
                    line.cutOff(dice);
                    line.killGateway();
                    venue.counts().fault("FIX gateway lost");
                }));
    }

    private Action action(String name, Action.Rate rate, BiConsumer<Line, Dice> body) {
        return new Action(name, rate, (shard, dice) -> {
            for (Line line : lines) {
                try {
                    if (line.logOn(dice)) {
                        body.accept(line, dice);
                    }
                } catch (IllegalStateException e) {
                    // A gateway exits with these reasons if the operator's limits leave no capacity for its connection
                    // or session.
                    if (!String.valueOf(e.getMessage()).matches(".*own session.*(BOUND_REACHED|UNKNOWN_CONNECTION)")) {
                        throw e;
                    }
                    line.firm.disconnect();
                    line.killGateway();
                }
            }
        });
    }

    @Override
    public void finish() {
        for (Line line : lines) {
            Violation.require(
                    line.logOn(new Dice(0)) || !line.shard.rules().has(Rules.Feature.GATEWAY_NUMBERS),
                    "a FIX client logs on after the faults",
                    () -> line.firm.logoutText);
        }
        lines.forEach(Line::killGateway);
    }

    @Override
    public void close() {
        lines.forEach(line -> CloseHelper.close(line.gateway));
    }

    private final class Line implements ShardListener {
        private final Shard shard;
        private final FixFirm firm = new FixFirm(TRADER, venue.counts());
        private OneSessionGateway gateway;

        private int orders;

        private int sessionId;

        Line(Shard shard) {
            this.shard = shard;
        }

        @Override
        public void onEvent(FrameHeaderDecoder header, int templateId, DirectBuffer buffer, int offset) {
            if (templateId == TradeDecoder.TEMPLATE_ID) {
                TradeDecoder trade = Shard.decode(new TradeDecoder(), buffer, offset);
                owe(trade.buy().orderId(), trade.tradeId() + "B");
                owe(trade.sell().orderId(), trade.tradeId() + "S");
            } else if (templateId == SessionCreatedDecoder.TEMPLATE_ID) {
                SessionCreatedDecoder created = Shard.decode(new SessionCreatedDecoder(), buffer, offset);
                sessionId = "fix".equals(created.name()) ? created.sessionId() : sessionId;
            } else if (templateId == SessionRemovedDecoder.TEMPLATE_ID
                    && Shard.decode(new SessionRemovedDecoder(), buffer, offset).sessionId() == sessionId) {
                // Whoever removes a session drops its numbers and unread reports, and must notify the firm.
                firm.owed.clear();
                firm.resetAtNextLogon();
            }
        }

        private void owe(long orderId, String execId) {
            if (firm.hasOrder(orderId)) {
                firm.owed.add(execId);
            }
        }

        /** False if the exchange does not take the session now. */
        boolean logOn(Dice dice) {
            if (!shard.rules().has(Rules.Feature.GATEWAY_NUMBERS)) {
                return false;
            }
            boolean hadNumbers = firm.hasNumbers();
            if (firm.generation != shard.engine().venue().generation()) {
                // A restore loses the fills after its backup. No other reset may lose one.
                firm.owed.clear();
            }
            for (int attempt = 0; attempt < 3 && !isAnswered(); attempt++) {
                firm.disconnect();
                if (gateway == null) {
                    gateway = Scratch.io(() -> new OneSessionGateway(
                            venue.endpoint(shard),
                            TRADER,
                            () -> TimeUnit.NANOSECONDS.toMillis(venue.clock().nanoTime()),
                            new SameThread()));
                }
                settle();
                gateway.logOn(firm.connect(dice.oneIn(2)), TRADER, TRADER_ID);
                settle();
            }
            if (!isAnswered()) {
                venue.counts().outcome("FIX logon rejected");
                return false;
            }
            if (hadNumbers) {
                Promise.READER_SEES_GENERATION.same(
                        "the FIX client", shard.engine().venue().generation(), firm.generation);
            }
            firm.generation = shard.engine().venue().generation();
            Promise.READER_IS_WHOLE_OR_SAYS_SO.require(
                    firm.owed.isEmpty(), () -> "the FIX client lacks the fills " + firm.owed);
            return true;
        }

        private boolean isAnswered() {
            if (firm.isLoggedOn()) {
                firm.ping();
                settle();
            }
            return firm.isLoggedOn();
        }

        void sendOrders(Dice dice) {
            List<Instrument> listed = new ArrayList<>();
            shard.exchange().instruments().forEach(listed::add);
            for (int left = dice.between(1, 4); left > 0 && !listed.isEmpty(); left--) {
                orders++;
                Instrument instrument = dice.pick(listed, Instrument::id);
                InstrumentDefinition terms = instrument.definition();
                long ticks = instrument.lastPrice() > 0 ? instrument.lastPrice() / terms.tickSize() : 1_000;
                firm.request(new FixBody(MsgType.ORDER_SINGLE)
                        .add(FixFields.CL_ORD_ID, "fix" + orders)
                        .add(
                                quickfix.field.Account.FIELD,
                                shard.engine().venue().accounts().get(TRADER_ID).name())
                        .add(FixFields.SYMBOL, dice.oneIn(8) ? "NONE" : instrument.symbol())
                        .add(FixFields.SIDE, dice.between(1, 2))
                        .time(TransactTime.FIELD, 0)
                        .decimal(OrderQty.FIELD, dice.between(1, 5) * terms.lotSize(), terms.qtyDecimals())
                        .add(OrdType.FIELD, OrdType.LIMIT)
                        .decimal(
                                Price.FIELD,
                                Math.max(1, ticks + dice.between(-5, 5)) * terms.tickSize(),
                                terms.priceDecimals())
                        .add(TimeInForce.FIELD, TimeInForce.GOOD_TILL_DATE)
                        .time(
                                ExpireTime.FIELD,
                                TimeUnit.NANOSECONDS.toMillis(venue.clock().nanoTime()) + TimeUnit.DAYS.toMillis(2)));
            }
        }

        /** Ends the connection while orders or their reports are in flight. */
        void cutOff(Dice dice) {
            sendOrders(dice);
            for (int rounds = dice.below(4); rounds > 0; rounds--) {
                gateway.work();
            }
            firm.disconnect();
        }

        void settle() {
            for (int round = 0, quiet = 0; quiet < 2; round++) {
                Violation.require(round < MOST_ROUNDS, "a FIX gateway answers", shard::toString);
                int work = gateway.work() + firm.read();
                quiet = work > 0 || gateway.isBusy() ? 0 : quiet + 1;
                if (quiet == 0) {
                    venue.endpoint(shard).idleStrategy().idle(work);
                }
            }
        }

        void killGateway() {
            if (gateway != null) {
                gateway.kill();
                gateway = null;
            }
        }
    }
}
