package org.tallystick.node.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.engine.EgressSink;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.Genesis;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.node.local.LocalClusterConfig;

/** When a node warns of its memory or gives up, and what it advises. */
class MemoryWatchTest {
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;
    private static final GenesisParameters DEFAULTS = GenesisParameters.of(1, ClockMode.LOG, "OPS");

    private final ExchangeEngine engine = new ExchangeEngine((buffer, offset, length) -> {}, new EgressSink() {}, 1);
    private final List<String> warnings = new ArrayList<>();
    private long nowNs;
    private long collections;
    private long pausesMs;
    private boolean isHeapTight = true;

    private static MemoryLimits limits(long heap) {
        return new MemoryLimits(heap, heap - heap / 5, heap, 64 * GIB);
    }

    private MemoryWatch ofOwnProcess(long heap) {
        CollectorWatch collector =
                new CollectorWatch(MemoryWatch.RULE, () -> collections, () -> pausesMs, () -> isHeapTight, nowNs);
        return new MemoryWatch(limits(heap), collector, warnings::add);
    }

    private Genesis begin(GenesisParameters parameters) {
        UnsafeBuffer message = new UnsafeBuffer(new byte[1024]);
        engine.onConnectionOpen(1, 0, 1, new UnsafeBuffer("OPS".getBytes(StandardCharsets.US_ASCII)), 0, 3);
        engine.onCommand(1, 0, 2, message, 0, parameters.encode(message, 0));
        assertTrue(engine.hasGenesis());
        return engine.venue().genesis();
    }

    private void pass(MemoryWatch watch, long seconds, long count, long pausedMs) {
        nowNs += TimeUnit.SECONDS.toNanos(seconds);
        collections += count;
        pausesMs += pausedMs;
        watch.poll(engine, nowNs);
    }

    @Test
    void shouldFindThatTheDefaultBoundsFitTheDefaultHeap() {
        begin(DEFAULTS);
        ofOwnProcess(Long.parseLong(LocalClusterConfig.NEW_CLUSTER_HEAP.replace("g", "")) * GIB)
                .poll(engine, 0);
        assertEquals(List.of(), warnings);
    }

    @Test
    void shouldWarnOnceWhenTheGenesisArrives() {
        MemoryWatch watch = ofOwnProcess(GIB);
        watch.poll(engine, 0);
        assertEquals(List.of(), warnings);
        begin(DEFAULTS);
        watch.poll(engine, 0);
        watch.poll(engine, 0);
        assertEquals(
                List.of("the heap of 1024 MiB cannot hold all that the capacity limits of the genesis allow: set -Xmx4g"
                        + " (tally cluster start --heap 4g)"),
                warnings);
    }

    @Test
    void shouldWarnAProgramOnlyWhenOrdersTakeAPartOfItsHeap() {
        begin(DEFAULTS);
        new MemoryWatch(limits(GIB), null, warnings::add).poll(engine, 0);
        assertEquals(List.of(), warnings);
        new MemoryWatch(limits(4 * engine.venue().exchange().memoryBytes()), null, warnings::add).poll(engine, 0);
        assertEquals(1, warnings.size());
    }

    @Test
    void shouldAskForMoreIfTheOldGenerationIsSmall() {
        Genesis genesis = begin(DEFAULTS);
        long usual = new MemoryLimits(3 * GIB, 2 * GIB, GIB, GIB).heapFor(genesis);
        assertEquals(usual, new MemoryLimits(4 * GIB, 4 * GIB, GIB, GIB).heapFor(genesis));
        assertEquals(2.0 * usual, new MemoryLimits(3 * GIB, GIB, GIB, GIB).heapFor(genesis), 2 * MIB);
    }

    @Test
    void shouldTellOfAMachineThatIsTooSmall() {
        assertNull(MemoryAdvice.shortage(3 * GIB, 3 * GIB, 3 * GIB));
        assertEquals(
                "the capacity limits of the genesis need -Xmx3g, and the machine has only 2048 MiB: give"
                        + " it more memory",
                MemoryAdvice.shortage(4 * GIB, 3 * GIB, 2 * GIB));
    }

    @Test
    void shouldSayNothingOfANodeOfAnOlderRelease() {
        assertNull(MemoryAdvice.shortage(CounterValues.NONE));
    }

    @Test
    void shouldNameTheFlagOfTheMemoryThatRanOut() {
        MemoryWatch watch = ofOwnProcess(100 * MIB);
        assertEquals(
                "; the heap of 100 MiB is full: set -Xmx200m (tally cluster start --heap 200m)",
                watch.adviceOn(new IllegalStateException(new OutOfMemoryError("Java heap space"))));
        assertTrue(watch.adviceOn(new OutOfMemoryError("Cannot reserve 131072 bytes of direct buffer memory"))
                .endsWith("set -XX:MaxDirectMemorySize=1g"));
        assertEquals("", watch.adviceOn(new OutOfMemoryError("unable to create native thread")));
        assertEquals("", watch.adviceOn(new IllegalStateException("Java heap space")));
    }

    @Test
    void shouldGiveUpWhenTheCollectorTakesNearlyAllTheTime() {
        begin(DEFAULTS);
        MemoryWatch watch = ofOwnProcess(GIB);
        pass(watch, 6, 3, 5_900);
        OutOfMemoryError error = assertThrows(OutOfMemoryError.class, () -> pass(watch, 10, 5, 9_900));
        assertTrue(watch.adviceOn(error).contains("set -Xmx4g"));
    }

    @Test
    void shouldBearLongPausesAndABusyCollectorThatHasRoom() {
        MemoryWatch watch = ofOwnProcess(GIB);
        pass(watch, 20, 1, 19_900);
        pass(watch, 10, 0, 0);
        pass(watch, 5, 100, 2_000);
        isHeapTight = false;
        pass(watch, 5, 100, 4_900);
        isHeapTight = true;
        assertThrows(OutOfMemoryError.class, () -> pass(watch, 5, 100, 4_900));
    }
}
