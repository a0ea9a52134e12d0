package org.tallystick.simulation.actors;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.tallystick.node.Member;
import org.tallystick.node.local.NodeStatus.State;
import org.tallystick.node.status.PeerView;
import org.tallystick.node.status.RestoreCheck;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.node.storage.RestorePoint.Stage;
import org.tallystick.node.storage.StorageException;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/**
 * The members of a new site, restored from two copies of the backup that differ. They start at random times, and the node's real
 * {@link RestoreCheck} decides who enters the first election.
 */
final class NewMembers {
    static final List<Member> ADDRESSES = Member.parse("new-0:20000,new-1:20000,new-2:20000");

    private static final String NEWER = "all members open with the newer copy";
    private static final Duration TURN = Duration.ofSeconds(5);
    private static final int MOST_TURNS = 1_000;

    private final Venue venue;
    private final Dice dice;
    private final RestorePoint older;
    private final RestorePoint newer;
    private final List<Node> nodes;

    /** Null before the first election. */
    private RestorePoint elected;

    NewMembers(Venue venue, Dice dice, RestorePoint older, RestorePoint newer) {
        this.venue = venue;
        this.dice = dice;
        this.older = older;
        this.newer = newer;
        nodes = IntStream.range(0, ADDRESSES.size()).mapToObj(Node::new).toList();
    }

    /** Plays the start until every member has joined, and returns the point that the site runs on. */
    RestorePoint start() {
        Node survivor = nodes.get(dice.below(nodes.size()));
        survivor.point = newer;
        // With 'venue up --force', the operator gives up on a host that does not answer, and on that host's copy.
        boolean isForced = dice.oneIn(3);
        if (!isForced && dice.oneIn(3)) {
            nodes.get((survivor.id + 1) % nodes.size()).point = newer;
        }
        for (int turn = 0; nodes.stream().anyMatch(node -> node.state != State.UP); turn++) {
            Violation.require(turn < MOST_TURNS, "restored members form a site", () -> older + " and " + newer);
            Node node = nodes.get(dice.below(nodes.size()));
            if (!isForced || !node.equals(survivor) || elected != null) {
                node.act(isForced ? Stage.UNCHECKED : Stage.AWAITS_ALL);
            }
            elect();
            Violation.require(
                    isForced || !older.equals(elected), NEWER, () -> older + " was elected, and not " + newer);
        }
        venue.counts().fault(isForced ? "uneven restore, forced without the newer copy" : "uneven restore");
        return elected;
    }

    /** A majority elects its longest log. Raft does not see that a follower's entries differ from those of the leader. */
    private void elect() {
        List<Node> voters =
                nodes.stream().filter(node -> node.view().isVoting()).toList();
        if (voters.size() > nodes.size() / 2) {
            if (elected == null) {
                elected = voters.stream().anyMatch(node -> node.point.equals(newer)) ? newer : older;
            }
            for (Node voter : voters) {
                Violation.require(voter.point.equals(elected), NEWER, () -> voter.point + " follows " + elected);
                voter.state = State.UP;
            }
        }
    }

    private final class Node {
        private final int id;
        private RestorePoint point = older;
        private State state = State.UNREACHABLE;
        private RestoreCheck check;
        private Duration waited;
        private boolean isRefused;

        Node(int id) {
            this.id = id;
        }

        PeerView view() {
            return state == State.UNREACHABLE
                    ? new PeerView(id, ADDRESSES.get(id), 0, state, null, false)
                    : new PeerView(id, ADDRESSES.get(id), nodes.size(), state, point, false);
        }

        void act(Stage stage) {
            if (state == State.UNREACHABLE) {
                launch();
            } else if (isRefused) {
                state = State.UNREACHABLE;
            } else if (state == State.STARTING) {
                compare(stage);
            }
        }

        /** After a refusal, the operator restores the member from the newer copy, or reseeds it from a site that runs. */
        private void launch() {
            if (isRefused) {
                point = elected == null ? newer : elected;
            }
            isRefused = false;
            state = State.STARTING;
            check = new RestoreCheck();
            waited = Duration.ZERO;
        }

        private void compare(Stage stage) {
            List<PeerView> peers =
                    nodes.stream().filter(node -> node.id != id).map(Node::view).toList();
            waited = waited.plus(TURN);
            try {
                if (!venue.has(Fix.RESTORE_CHECK)
                        || check.obstacle(new RestorePoint.Note(point, stage), peers, waited) == null) {
                    state = State.ELECTION;
                }
            } catch (StorageException e) {
                Violation.require(!point.equals(elected == null ? newer : elected), NEWER, e::getMessage);
                isRefused = true;
                venue.counts().outcome("member stopped for its restore point");
            }
        }
    }
}
