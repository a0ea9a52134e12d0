package org.tallystick.perf.suite;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The suites. A line has the name of a step, its planned seconds on two idle cores, and its command. */
public final class Suites {
    /** Fits into eight minutes; its rounds are too short and too few for figures to quote. */
    private static final String QUICK = """
            defaults 100 bench defaults --rounds 1 --seconds 1
            rtt-embedded 18 bench rtt --nodes embedded --rate 10000 --rounds 1 --seconds 1 --warm-up 1
            rtt-3 72 bench rtt --nodes 3 --rate 10000 --rounds 1 --seconds 1 --warm-up 1 --heartbeat 500ms
            rtt-3-2000 35 bench rtt --nodes 3 --rate 2000 --no-echo --rounds 1 --seconds 2 --warm-up 1
            rtt-3-disk 40 bench rtt --nodes 3 --durability disk --rate 2000 --no-echo --rounds 1 --seconds 2 --warm-up 1
            rtt-3-disk-20000 45 bench rtt --nodes 3 --durability disk --rate 20000 --no-echo --rounds 1 --seconds 2 \
            --warm-up 1
            throughput-3 70 bench throughput --nodes 3 --rounds 1 --seconds 1 --warm-up 1 --heartbeat 500ms
            idle-3 22 bench idle --nodes 3 --no-echo --rounds 1 --seconds 2
            engine 15 bench engine --profile equity,reprice --rounds 2 --count 200000 --resting 1000,10000 --instruments 1,10
            replay 6 bench replay --commands 1000000 --rounds 2
            failover-3 18 bench failover --nodes 3 --runs 1
            failover-3-disk 20 bench failover --nodes 3 --durability disk --runs 1
            """;

    /** On two cores a follower may wait for its turn for longer than the default heartbeat timeout. */
    private static final String FULL = """
            defaults 270 bench defaults --rounds 6
            rtt-3 300 bench rtt --nodes 3 --rate 10000 --rounds 9 --seconds 5 --warm-up 1 --heartbeat 1s
            rtt-embedded 90 bench rtt --nodes embedded --rate 10000 --rounds 5 --seconds 4 --warm-up 1
            rtt-3-2000 180 bench rtt --nodes 3 --rate 2000 --no-echo --rounds 12 --seconds 3 --warm-up 1
            rtt-3-disk 300 bench rtt --nodes 3 --durability disk --rate 2000 --rounds 12 --seconds 3 --warm-up 1
            rtt-3-disk-20000 180 bench rtt --nodes 3 --durability disk --rate 20000 --no-echo --rounds 9 --seconds 3 \
            --warm-up 1
            rtt-3-100000 250 bench rtt --nodes 3 --rate 100000 --no-floor --rounds 8 --seconds 5 --warm-up 1 \
            --heartbeat 1s
            throughput-3 350 bench throughput --nodes 3 --rounds 8 --seconds 2 --warm-up 1 --heartbeat 1s
            throughput-3-forced 130 bench throughput --nodes 3 --durability memory,disk --no-echo --rounds 4 \
            --seconds 2 --warm-up 2 --heartbeat 3s
            throughput-3-disk 160 bench throughput --nodes 3 --durability disk --rounds 3 --seconds 2 --warm-up 2 \
            --heartbeat 3s
            throughput-1-disk 130 bench throughput --nodes 1 --durability disk --rounds 4 --seconds 2 --warm-up 1
            failover-3 150 bench failover --nodes 3 --runs 10
            failover-3-disk 150 bench failover --nodes 3 --durability disk --runs 10
            cold-3 190 bench cold --nodes 3 --rounds 2
            knee-3 200 bench knee --nodes 3 --rates 10000,50000,100000,200000,500000,1000000 --rounds 2 --seconds 3 \
            --warm-up 3 --heartbeat 1s
            snapshot-1 80 bench snapshot --nodes 1 --durability memory --orders 1000000 --rounds 3
            idle-3 85 bench idle --nodes 3 --no-echo --rounds 6 --seconds 6
            replay 60 bench replay --commands 10000000 --rounds 3
            engine 190 bench engine --rounds 5 --count 500000
            engine-clear 60 bench engine --clear --profile equity --resting 0 --instruments 0 --rounds 5 --count 500000
            steps 50 bench steps --rounds 5
            memory 60 -J-Xmx4g bench memory --orders 10000000
            recovery-1 90 bench recovery --commands 100000,1000000 --orders 100000,1000000 --rounds 2
            snapshot-3 90 bench snapshot --nodes 3 --durability memory --orders 1000000 --rounds 3 --heartbeat 1s
            sessions-3 80 bench sessions --nodes 3 --rate 10000 --counts 1,1000 --rounds 3 --seconds 4 --warm-up 2 \
            --heartbeat 1s
            slow-client-3 50 bench slow-client --nodes 3 --rounds 3 --seconds 4 --heartbeat 1s
            flood-3 170 bench flood --nodes 3 --rounds 9 --heartbeat 1s
            """;

    /** The steps in which a baseline takes turns, with the seconds that its turns add. */
    private static final Map<String, Integer> BASELINE_SECONDS =
            Map.of("rtt-3", 105, "throughput-3", 110, "idle-3", 85);

    private Suites() {}

    public static List<Step> quick() {
        return steps(QUICK);
    }

    public static List<Step> full() {
        return steps(FULL);
    }

    /** The full suite, in which the nodes of another checkout take turns too. */
    public static List<Step> full(Path checkout) {
        return full().stream()
                .map(step -> BASELINE_SECONDS.containsKey(step.name())
                        ? new Step(
                                step.name(),
                                step.plannedSeconds() + BASELINE_SECONDS.get(step.name()),
                                step.command() + " --against " + checkout)
                        : step)
                .toList();
    }

    private static List<Step> steps(String lines) {
        return lines.lines()
                .map(line -> line.split(" ", 3))
                .map(parts -> new Step(parts[0], Integer.parseInt(parts[1]), parts[2]))
                .toList();
    }
}
