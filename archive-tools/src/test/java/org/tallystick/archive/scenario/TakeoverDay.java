package org.tallystick.archive.scenario;

import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.OpenRequestEncoder;
import org.tallystick.codecs.entry.RetirementEncoder;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.session.Participant;

/** A site takes over with two orders, opens without them, trades, and is retired in its turn. */
public final class TakeoverDay {
    public static final long TAKEOVER = 7;

    private TakeoverDay() {}

    public static Scenario play(Scenario node, int rulesVersion) {
        node.open(genesis -> {
            genesis.rulesVersion = rulesVersion;
            genesis.maxWorkPerStep = 1;
        });
        ScenarioClient operator = node.client(Scenario.OPERATOR, "desk").instrument(1, "ABC");
        operator.tradingPhase(1, TradingPhase.CONTINUOUS);
        operator.defineParticipant(2, "ANN", Participant.TRADER);
        operator.defineAccount(1, 2, "main");
        operator.defineAccount(2, 2, "hedge");
        node.client("ANN", "old").limit(1, 1, 1, Side.BUY, 1_000, 10).limit(1, 2, 1, Side.BUY, 990, 10);

        ScenarioClient ann = node.takeOver(TAKEOVER).snapshot().client("ANN", "new");
        ann.limit(2, 3, 1, Side.SELL, 990, 10);
        send(
                node,
                Scenario.OPERATOR,
                new OpenRequestEncoder().wrapAndApplyHeader(buffer(), 0, new MessageHeaderEncoder()));
        node.timer(2);
        long restoredSeq = node.lastEvent();
        ann.limit(2, 4, 1, Side.SELL, 980, 20).limit(1, 5, 1, Side.BUY, 980, 10);
        retire(node, restoredSeq);
        ann.limit(1, 6, 1, Side.BUY, 980, 10);
        return node;
    }

    public static void retire(Scenario node, long restoredSeq) {
        send(
                node,
                NodePrincipal.of(0),
                new RetirementEncoder()
                        .wrapAndApplyHeader(buffer(), 0, new MessageHeaderEncoder())
                        .clusterId(node.engine().venue().genesis().clusterId())
                        .takeoverId(TAKEOVER + 1)
                        .restoredSeq(restoredSeq));
    }

    private static UnsafeBuffer buffer() {
        return new UnsafeBuffer(new byte[MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);
    }

    private static void send(Scenario node, String principal, MessageEncoderFlyweight message) {
        node.message(node.connect(principal), message.buffer(), 0, message.limit());
    }
}
