package org.tallystick.simulation.actors;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.verify.LedgerRules;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.node.Member;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.access.Fence;
import org.tallystick.node.access.Fences;
import org.tallystick.node.access.Gate;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.node.throttle.MessageRates;
import org.tallystick.simulation.checks.ClosedSite;
import org.tallystick.simulation.checks.CommandCounts;
import org.tallystick.simulation.venue.Counts;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** A shard's lost cluster, which returns after the takeover. The node's real {@link Fence} judges the marks. */
final class OldSite {
    private static final SigningKey NODE_KEY = SigningKey.generate();
    private static final SigningKey STRANGER = SigningKey.generate();
    private static final String SILENT = "a retired site acknowledges nothing";
    private static final int MOST_FIRINGS = 20;

    /** Queries, the session layer and the operator's care for access. An order's change may be a query of its status. */
    private static final String HARMLESS =
            "(|Key|Token)ListRequest|(OrderStatus|OrderChange|AuctionIndicative|Hash|Retransmit)Request|Session(Note|Memo)|LogOut|Negotiate|Establish|Sequence(|Fill)|Terminate|KeyRegistration|(Key|Token)Revocation";

    final Shard shard;
    private final Venue venue;
    private final long takeoverId;
    private final SavedShard restorePoint;
    private final Gate gate;
    private final Counts sinceRetirement = new Counts();

    /** Before the shard is restored. */
    OldSite(Venue venue, Shard lost, long takeoverId) {
        this.venue = venue;
        this.takeoverId = takeoverId;
        restorePoint = lost.backup();
        shard = lost.fork();
        shard.listen(new ClosedSite(shard));
        new CommandCounts(venue.counts(), List.of(shard));
        LedgerRules audit = new LedgerRules(shard.engine());
        shard.listen(new ShardListener() {
            @Override
            public void onFrame(byte[] frame) {
                String broken = audit.check(new UnsafeBuffer(frame));
                Violation.require(broken == null, "the old site's record verifies", () -> broken);
            }
        });
        gate = gateOf(shard, NewMembers.ADDRESSES);
        shard.guard(message -> venue.has(Fix.FENCE_HOLD) && Fences.drops(gate.fence(), message));
    }

    private static Gate gateOf(Shard site, List<Member> members) {
        Gate gate = new Gate(new AccessConfig(false, List.of(), NODE_KEY, MessageRates.DEFAULT), null, warning -> {});
        gate.fence().members(members);
        gate.onRules(site.engine().venue().genesis());
        gate.onJoined();
        gate.fence().onTimer(site.engine());
        return gate;
    }

    /** A member of the new site still has the signed mark of its first restore. */
    static void showUnusedMark(Venue venue, Shard site, RestorePoint unused) {
        TakeoverMark mark = new TakeoverMark(
                        unused.clusterId(),
                        unused.takeoverId(),
                        unused.eventSeq(),
                        unused.runningHash(),
                        List.of(),
                        NewMembers.ADDRESSES,
                        Map.of())
                .signedWith(List.of(NODE_KEY));
        Fence fence = gateOf(site, venue.has(Fix.UNUSED_MARK) ? NewMembers.ADDRESSES : List.of())
                .fence();
        Fence.Verdict verdict = fence.judge(mark);
        Violation.require(
                !verdict.retires() && !fence.isHolding(),
                "a restore that never ran retires nobody",
                () -> mark + " is " + verdict + " by " + fence.stated());
        venue.counts().fault(mark.id() > fence.stated().takeoverId() ? "unused mark with a higher id" : "unused mark");
    }

    private TakeoverMark mark(long clusterId, long id, SigningKey... keys) {
        return new TakeoverMark(
                        clusterId,
                        id,
                        restorePoint.eventSeq(),
                        restorePoint.runningHash(),
                        List.of(),
                        NewMembers.ADDRESSES,
                        Map.of())
                .signedWith(List.of(keys));
    }

    void showBadMark(Dice dice) {
        long clusterId = gate.genesis().clusterId();
        String kind = dice.of("unsigned", "forged", "changed", "foreign", "stale");
        TakeoverMark mark = switch (kind) {
            case "unsigned" -> mark(clusterId, takeoverId);
            case "forged" -> mark(clusterId, takeoverId, STRANGER);
            case "changed" ->
                TakeoverMark.parse(mark(clusterId, 0, NODE_KEY).line().replace(" id=0", " id=" + takeoverId));
            case "foreign" -> mark(clusterId + 1, takeoverId, NODE_KEY);
            default ->
                mark(clusterId, shard.engine().venue().sessions().generations().takeoverId(), NODE_KEY);
        };
        Fence.Verdict verdict = gate.fence().judge(mark);
        gate.fence().onTimer(shard.engine());
        Violation.require(
                !verdict.retires() && !gate.fence().isHolding() && gate.fence().take() == null,
                Takeovers.ONLY_MARKS,
                () -> kind + ": " + verdict);
        venue.counts().fault(kind + " mark");
    }

    /** Shows it the true mark. Clients act between that and the retirement, whose first message may be lost. */
    void retire(Dice dice, Runnable meanwhile) {
        gate.fence()
                .judge(TakeoverMark.parse(
                        mark(gate.genesis().clusterId(), takeoverId, NODE_KEY).line()));
        meanwhile.run();
        long connection = connect(NodePrincipal.of(0));
        connect(new NodePrincipal.KnownRules(0, Members.COUNT, Rules.NEWEST.version()).principal());
        for (int firings = 0; gate.fence().isHolding() && firings < MOST_FIRINGS; firings++) {
            shard.fireTimer();
            gate.fence().onTimer(shard.engine());
            DirectBuffer retirement = gate.fence().take();
            if (retirement != null && (firings > 0 || dice.oneIn(2))) {
                shard.send(connection, Shard.copy(retirement, 0, retirement.capacity()));
            }
        }
        check();
        new CommandCounts(sinceRetirement, List.of(shard));
        venue.counts().outcome("old site retired");
    }

    private long connect(String principal) {
        return shard.connect(principal.getBytes(StandardCharsets.US_ASCII), message -> {});
    }

    void restart(Dice dice) {
        if (dice.oneIn(2)) {
            shard.takeSnapshot();
        }
        shard.restart();
        shard.elect(shard.clockErrorNs());
        shard.fireTimer();
    }

    void check() {
        Violation.require(
                shard.site() == SiteState.RETIRED,
                "a marked site retires for good",
                () -> shard + " is " + shard.site());
        sinceRetirement
                .of(Counts.ACCEPTED)
                .keySet()
                .forEach(name -> Violation.require(name.matches(HARMLESS), SILENT, () -> name));
    }
}
