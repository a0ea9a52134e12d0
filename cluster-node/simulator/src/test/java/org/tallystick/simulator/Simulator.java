package org.tallystick.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.agrona.IoUtil;
import org.tallystick.node.consensus.GuardRule;

/** Runs scenarios, and shrinks one that breaks a property to the faults that it needs. */
final class Simulator implements AutoCloseable {
    private static final int MOST_MEMBERS = 5;
    private static final int PROGRESS_SEEDS = 5_000;
    private static final Path MEMORY = Path.of("/dev/shm");

    /** The shortest scenario that was found for a violation, and all that its members did. */
    record Finding(Scenario scenario, Violation violation, List<String> trace) {
        @Override
        public String toString() {
            return violation.getMessage() + System.lineSeparator() + scenario;
        }

        String withTrace() {
            return this + System.lineSeparator() + String.join(System.lineSeparator(), trace);
        }
    }

    final Coverage coverage = new Coverage();

    private final Path folder;
    private final List<MemberFiles> files = new ArrayList<>();
    private final IntFunction<Set<GuardRule>> rulesOfMember;

    Simulator(IntFunction<Set<GuardRule>> rulesOfMember) {
        this.rulesOfMember = rulesOfMember;
        try {
            // Members force their files to the disk, which would take most of the time.
            folder = Files.isWritable(MEMORY)
                    ? Files.createTempDirectory(MEMORY, "elections")
                    : Files.createTempDirectory("elections");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (int id = 0; id < MOST_MEMBERS; id++) {
            files.add(new MemberFiles(folder.resolve("member-" + id)));
        }
    }

    /** Runs so many seeds, up to the first with a violation that is wanted. */
    Optional<Finding> search(long firstSeed, long seeds, Predicate<Violation.Kind> isWanted) {
        return search(firstSeed, seeds, Scenario::of, isWanted);
    }

    Optional<Finding> search(
            long firstSeed, long seeds, LongFunction<Scenario> scenarios, Predicate<Violation.Kind> isWanted) {
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            if (seed % PROGRESS_SEEDS == 0) {
                System.out.println("at seed " + seed);
            }
            Scenario scenario = scenarios.apply(seed);
            Violation violation = run(scenario, coverage, null);
            if (violation != null && isWanted.test(violation.kind)) {
                Scenario shortest = shrink(scenario, violation.kind);
                List<String> trace = new ArrayList<>();
                return Optional.of(new Finding(shortest, run(shortest, new Coverage(), trace), trace));
            }
        }
        return Optional.empty();
    }

    /** A cluster that the caller drives. */
    Cluster start(Scenario scenario) {
        return new Cluster(scenario, files, rulesOfMember, coverage, null);
    }

    /** Answers the violation, or null. */
    Violation run(Scenario scenario, Coverage counts, List<String> trace) {
        try {
            new Cluster(scenario, files, rulesOfMember, counts, trace).run();
            return null;
        } catch (Violation violation) {
            return violation;
        }
    }

    /** Leaves out stretches of faults, the longest first, until every stretch that is left is needed. */
    private Scenario shrink(Scenario scenario, Violation.Kind kind) {
        int count = scenario.faults().size();
        for (int length = count; length > 0; length--) {
            for (int from = count - length; from >= 0; from--) {
                Scenario shorter = scenario.without(from, from + length);
                Violation violation = run(shorter, new Coverage(), null);
                if (violation != null && violation.kind == kind) {
                    return shrink(shorter, kind);
                }
            }
        }
        return scenario;
    }

    @Override
    public void close() {
        files.forEach(MemberFiles::close);
        IoUtil.delete(folder.toFile(), false);
    }
}
