package org.tallystick.node.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.base.Doorbell;
import org.tallystick.base.WakingIdle;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ArchiveLoanTest {
    private final Doorbell bell = new Doorbell();
    private final AtomicInteger inArchive = new AtomicInteger();
    private final AtomicInteger inNode = new AtomicInteger();
    private final AtomicInteger overlaps = new AtomicInteger();
    private final AtomicInteger standInRounds = new AtomicInteger();
    private final AtomicInteger borrowedRounds = new AtomicInteger();
    private final ArchiveLoan loan = new ArchiveLoan(this::borrowedRound, this::standInRound, bell);
    private final Thread archiveThread = new Thread(this::runArchive);
    private volatile Runnable archive = () -> {};
    private volatile Runnable node = () -> {};
    private volatile boolean isOver;

    @AfterEach
    void stop() throws InterruptedException {
        isOver = true;
        archiveThread.join();
        assertEquals(0, overlaps.get(), "two threads in one part");
    }

    @Test
    void shouldLendNothingBeforeTheArchiveHasSlept() {
        assertEquals(ArchiveLoan.BUSY, loan.borrow());
    }

    @Test
    void shouldKeepTheNodeRunningWhileTheDiskStalls() {
        archive = () -> await(() -> standInRounds.get() >= 100);
        archiveThread.start();
        borrow();
        assertTrue(standInRounds.get() >= 100);
    }

    @Test
    void shouldReturnTheArchiveToAStandInThatWaitsForIt() {
        archive = () -> await(() -> standInRounds.get() > 0);
        node = () -> await(loan::ownsBoth);
        archiveThread.start();
        borrow();
        assertEquals(1, standInRounds.get());
        assertFalse(loan.ownsBoth());
    }

    @Test
    void shouldPassAFailureOfTheStandInToTheNodesThread() {
        archive = () -> await(() -> standInRounds.get() > 0);
        node = () -> {
            throw new IllegalStateException("diverged");
        };
        archiveThread.start();
        assertEquals(
                "diverged",
                assertThrows(IllegalStateException.class, this::borrow).getMessage());
    }

    @Test
    void shouldGiveEachPartOneOwnerThroughManyHandovers() {

        archive = () -> {
            int before = standInRounds.get();
            await(() -> borrowedRounds.get() % 50 != 0 || standInRounds.get() > before);
        };
        archiveThread.start();
        for (int i = 0; i < 1000; i++) {
            bell.ring();
            borrow();
        }
        assertTrue(standInRounds.get() >= 20);
    }

    private int borrow() {
        int work;
        do {
            work = loan.borrow();
            alone(inNode, Thread::yield);
        } while (work == ArchiveLoan.BUSY);
        return work;
    }

    private void runArchive() {
        IdleStrategy idle = loan.betweenRounds(new WakingIdle(bell, new Doorbell()));
        while (!isOver) {
            alone(inArchive, Thread::yield);
            idle.idle(0);
        }
    }

    private int borrowedRound() {
        borrowedRounds.incrementAndGet();
        alone(inArchive, archive);
        return 0;
    }

    private void standInRound() {
        standInRounds.incrementAndGet();
        alone(inNode, node);
        Thread.yield();
    }

    private void alone(AtomicInteger part, Runnable work) {
        overlaps.addAndGet(part.getAndIncrement());
        work.run();
        part.decrementAndGet();
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(100_000);
        }
    }
}
