package org.tallystick.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.base.Doorbell;

/**
 * The parts of a node, driven in turn by one thread. A part that waits for another drives the others meanwhile, and is
 * itself passed over: two that wait for one another would do so for ever, which after some time is a failure.
 */
final class DutyCycle {
    /** A part that has found nothing this often in a row waits for another thread, or for the network. */
    private static final int WAITS_BEFORE_SLEEP = 8;

    /** Rings when a part on another thread may have got work. */
    final Doorbell worked = new Doorbell();

    private final FailStop failStop;
    private final List<Part> parts = new ArrayList<>();
    private final AtomicLong rounds = new AtomicLong();
    private final long longestWaitNs;
    private boolean isClosing;
    private boolean isToBeContinued;
    private int depth;

    /** Null where a part that waits only yields. */
    private Runnable sleep;

    private int emptyWaits;

    /** {@code longestWait} is how long a part may wait within the wait of another. */
    DutyCycle(FailStop failStop, Duration longestWait) {
        this.failStop = failStop;
        this.longestWaitNs = longestWait.toNanos();
    }

    /** One step of a part; returns how much was done. */
    @FunctionalInterface
    interface Step {
        int run() throws Exception;
    }

    /** Adds a part, driven from now on: once in {@code every} rounds, and whenever another part waits. */
    void add(String name, int every, Step step) {
        parts.add(new Part(name, every, true, step));
    }

    /** Adds a part that serves the others, before them: what it does alone is no reason for another round at once. */
    void addServing(String name, int every, Step step) {
        parts.add(new Part(name, every, false, step));
    }

    /** From now on this part comes last in each round: behind one that was added later, and gives it work. */
    void moveToEnd(String name) {
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).name.equals(name)) {
                parts.add(parts.remove(i));
                return;
            }
        }
        throw new IllegalArgumentException("no part " + name);
    }

    /** From now on a part that waits sleeps so, and the caller rings {@link #worked} for ordinary rounds. */
    void sleepWith(Runnable untilWoken) {
        sleep = untilWoken;
    }

    int run() {
        emptyWaits = 0;
        failStop.check();
        countRound();
        int work = 0;
        boolean isMade = false;
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            if (++part.round >= part.every) {
                part.round = 0;
                int done = run(part);
                work += done;
                isMade |= done > 0 && part.isMaking;
            }
        }
        isToBeContinued = isMade;
        if (work > 0 && sleep == null) {
            worked.ring();
        }
        failStop.check();
        return work;
    }

    /** Whether the last round made something that only the next one carries on, such as a message that is to be sent. */
    boolean isToBeContinued() {
        return isToBeContinued;
    }

    /** From now on only these parts are driven, whatever has failed: the others are being closed. */
    void beginClosing(String... names) {
        isClosing = true;
        parts.removeIf(part -> !List.of(names).contains(part.name));
    }

    void end() {
        isClosing = true;
        parts.clear();
        sleep = null;
    }

    /** Rounds made, those while a part waited included. For any thread. */
    long rounds() {
        return rounds.getAcquire();
    }

    /** The idle strategy of whatever waits on the node's thread: drives all that does not wait. */
    IdleStrategy idleStrategy() {
        return new Idle();
    }

    /** One thread counts, so nothing is locked. */
    private void countRound() {
        rounds.setRelease(rounds.getPlain() + 1);
    }

    private int runOthers() {
        check();
        checkWaits();
        countRound();
        int work = 0;
        for (int i = 0; i < parts.size(); i++) {
            work += run(parts.get(i));
        }
        check();
        return work;
    }

    /** The part that waits is the one that began last; all others that are busy wait for it. */
    private void checkWaits() {
        Part innermost = null;
        Part outer = null;
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            if (part.isBusy) {
                outer = innermost == null || part.depth > innermost.depth ? innermost : part;
                innermost = innermost == null || part.depth > innermost.depth ? part : innermost;
            }
        }
        if (outer == null || isClosing) {
            return;
        }
        long nowNs = System.nanoTime();
        if (innermost.waitsSinceNs == 0) {
            innermost.waitsSinceNs = nowNs;
        } else if (nowNs - innermost.waitsSinceNs > longestWaitNs) {
            // So it happens where an election is broken off while the service joins the log.
            throw failWait(innermost.name, outer.name);
        }
    }

    /** How long an agent may wait while another waits for that agent. */
    Duration longestWait() {
        return Duration.ofNanos(longestWaitNs);
    }

    /** Asks for a restart because {@code waiting} has blocked {@code blocked} too long. For any thread, to throw. */
    AgentTerminationException failWait(String waiting, String blocked) {
        String text = "it has waited for " + TimeUnit.NANOSECONDS.toSeconds(longestWaitNs) + " s, and " + blocked
                + " waits for it: an election that was aborted, or a machine that is overloaded";
        return failStop.fail(waiting, new StartAnewException(text));
    }

    /** Whoever waits got something: it does not wait in vain. */
    private void progress() {
        for (int i = 0; i < parts.size(); i++) {
            parts.get(i).waitsSinceNs = 0;
        }
    }

    private void check() {
        if (!isClosing) {
            failStop.check();
        }
    }

    private int run(Part part) {
        if (part.isBusy) {
            return 0;
        }
        part.isBusy = true;
        part.depth = depth++;
        part.waitsSinceNs = 0;
        try {
            return part.step.run();
        } catch (Throwable e) {
            if (isClosing) {
                parts.remove(part);
                return 0;
            }
            throw failStop.fail(part.name, e);
        } finally {
            part.isBusy = false;
            depth--;
        }
    }

    private static final class Part {
        private final String name;
        private final int every;
        private final boolean isMaking;
        private final Step step;
        private int round;
        private boolean isBusy;
        private int depth;
        private long waitsSinceNs;

        private Part(String name, int every, boolean isMaking, Step step) {
            this.name = name;
            this.every = every;
            this.isMaking = isMaking;
            this.step = step;
        }
    }

    private final class Idle implements IdleStrategy {
        /** A part that has just worked is not waiting, and a yield could cost it a whole time slice. */
        private boolean hasWorked;

        @Override
        public void idle(int workCount) {
            if (workCount <= 0) {
                idle();
            } else {
                progress();
                hasWorked = true;
            }
        }

        @Override
        public void idle() {
            boolean isWaiting = !hasWorked;
            hasWorked = false;
            if (isWaiting || sleep == null) {
                worked.ring();
            }
            if (runOthers() > 0 || !isWaiting) {
                emptyWaits = 0;
            } else if (sleep == null) {
                Thread.yield();
            } else if (++emptyWaits >= WAITS_BEFORE_SLEEP) {
                emptyWaits = 0;
                sleep.run();
            }
        }

        @Override
        public void reset() {}

        @Override
        public String alias() {
            return "node";
        }
    }
}
