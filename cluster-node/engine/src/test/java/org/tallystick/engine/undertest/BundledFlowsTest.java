package org.tallystick.engine.undertest;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.bundle.internal.RowWriter;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.NewOrderSingleEncoder;
import org.tallystick.codecs.entry.OrderChangeRequestEncoder;
import org.tallystick.codecs.entry.OrderReduceRequestEncoder;
import org.tallystick.engine.randomflows.Flow;
import org.tallystick.engine.randomflows.FlowMaker;
import org.tallystick.engine.reference.Request;
import org.tallystick.testing.Seeded;

/** Random flows give the same events and reports however their commands are bundled. */
@Tag("slow")
final class BundledFlowsTest {
    private static final int FLOWS = Integer.getInteger("tallystick.bundled.flows", 30);
    private static final int REQUESTS = 600;
    private static final int BLOCK = MessageHeaderEncoder.ENCODED_LENGTH;

    private final RowWriter rows = new RowWriter();
    private final BundleWriter packed = new BundleWriter();
    private BundlingTwins twins;
    private CommandBytes.Message last;
    private int rowCount;

    /** The timer's events have the running hash, which depends on the frames. So it fires only where none are joined. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGiveTheSameEventsAndReports(boolean joins) {
        int joinedFrames = 0;
        for (long seed : Seeded.seeds(FLOWS)) {
            Flow flow = switch ((int) (seed % 3)) {
                case 0 ->
                    seed % 2 == 1
                            ? FlowMaker.makeForVersion7(seed, REQUESTS, false)
                            : seed % 4 == 0
                                    ? FlowMaker.makeWithCover(seed, REQUESTS)
                                    : FlowMaker.makeFair(seed, REQUESTS, false);
                case 1 ->
                    seed % 2 == 0
                            ? FlowMaker.makeForMakers(seed, REQUESTS)
                            : FlowMaker.makeControlled(seed, REQUESTS).underNewestRules();
                default -> FlowMaker.make(seed, REQUESTS, true).underNewestRules();
            };
            Random random = new Random(seed);
            assertDoesNotThrow(() -> run(flow, joins, random), "seed " + seed);
            joinedFrames += twins.joinedFrames;
        }
        assertTrue(rowCount > 20 * FLOWS, rowCount + " rows");
        assertTrue(joins ? joinedFrames > FLOWS : joinedFrames == 0, joinedFrames + " joined frames");
    }

    private void run(Flow flow, boolean joins, Random random) {
        twins = new BundlingTwins();
        CommandBytes commands = new CommandBytes(flow.terms());
        commands.opening().forEach(input -> twins.both(input::apply));
        twins.both(engine -> engine.venue().sessions().joinFrames(joins));
        for (Request request : flow.requests()) {
            if (request instanceof Request.Restore) {
                twins.assertEqualStates();
            } else if (request instanceof Request.Wait) {
                commands.of(request);
            } else if (!(joins && request instanceof Request.Timer)) {
                take(commands.of(request), flow.terms().flowClock(), random);
            }
        }
        flush();
        twins.assertEqualStates();
    }

    private void take(CommandBytes.Input input, boolean needsTime, Random random) {
        if (!(input instanceof CommandBytes.Message message) || !twins.alone.takesRows()) {
            flush();
            twins.both(input::apply);
            return;
        }
        UnsafeBuffer bytes = message.bytes();
        if (!needsTime) {
            makePlain(bytes);
        }
        if (last != null && last.connection() != message.connection() || random.nextInt(20) == 0) {
            flush();
        }
        if (!(packed.count() > 0 && random.nextInt(3) == 0 && packed.add(bytes, 0, bytes.capacity()))) {
            addRowOrPack(bytes);
        }
        last = message;
    }

    private void addRowOrPack(UnsafeBuffer bytes) {
        if (packed.count() > 0 || !rows.add(bytes, 0, bytes.capacity())) {
            flush();
            assertTrue(rows.add(bytes, 0, bytes.capacity()) || packed.add(bytes, 0, bytes.capacity()));
        }
    }

    /** As the client library writes it: without a time, and with schema version 0. */
    private static void makePlain(UnsafeBuffer message) {
        int templateId = new MessageHeaderDecoder().wrap(message, 0).templateId();
        if (templateId >= NewOrderSingleEncoder.TEMPLATE_ID && templateId <= OrderReduceRequestEncoder.TEMPLATE_ID
                || templateId == OrderChangeRequestEncoder.TEMPLATE_ID) {
            new MessageHeaderEncoder().wrap(message, 0).version(0);
            new CommandHeaderEncoder().wrap(message, BLOCK).transactTime(Long.MIN_VALUE);
        }
    }

    private void flush() {
        if (rows.count() + packed.count() > 0) {
            twins.apply(
                    last.connection(),
                    last.timeNs(),
                    last.position(),
                    rows.count() > 0 ? rows.asRows() : packed.message());
        }
        rowCount += rows.count();
        rows.clear();
        packed.clear();
    }
}
