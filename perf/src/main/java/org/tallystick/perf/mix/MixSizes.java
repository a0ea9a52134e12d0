package org.tallystick.perf.mix;

import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.flow.run.EngineSession;

/**
 * Mean lengths in bytes of a message, of its reports to the sender, and of its event frames; the messages in a full bundle;
 * and the lengths of a message and of its reports in full bundles.
 */
public record MixSizes(
        int messageBytes,
        int reportBytes,
        int eventBytes,
        int bundleCount,
        int packedMessageBytes,
        int packedReportBytes) {
    private static final int MESSAGES = 20_000;
    /** Messages after which the book has its usual size. */
    private static final int BEFORE = 20_000;

    /** Runs the first messages of a mix through an engine. */
    public static MixSizes of(MixChoice choice) throws IOException {
        try (Mix mix = choice.create()) {
            mix.prepare(0, BEFORE + MESSAGES);
            long[] frameBytes = new long[1];
            Lengths lengths = new Lengths(frameBytes);
            lengths.open(GenesisParameters.of(1, ClockMode.LOG, "BENCH"));
            for (int i = 0; i < mix.definitions(); i++) {
                mix.define(lengths, i);
            }
            Mix.Sender sender = mix.sender(lengths);
            for (int i = 0; i < BEFORE; i++) {
                sender.send(i);
            }
            long framesBefore = frameBytes[0];
            lengths.messages = new Sizes();
            lengths.reports = new Sizes();
            for (int i = 0; i < MESSAGES; i++) {
                sender.send(BEFORE + i);
            }
            return new MixSizes(
                    mean(lengths.messages.bytes),
                    mean(lengths.reports.bytes),
                    mean(frameBytes[0] - framesBefore),
                    (int) Math.round((double) MESSAGES / lengths.messages.bundles),
                    mean(lengths.messages.packedBytes),
                    mean(lengths.reports.packedBytes));
        }
    }

    private static int mean(long bytes) {
        return Math.toIntExact(Math.round((double) bytes / MESSAGES));
    }

    /** Counts the bytes of messages, alone and in full bundles. */
    private static final class Sizes {
        private final BundleWriter bundle = new BundleWriter();
        private long bytes;
        private long packedBytes;
        private long bundles;

        private void add(DirectBuffer buffer, int offset, int length) {
            bytes += length;
            if (!bundle.add(buffer, offset, length)) {
                packedBytes += bundle.message().capacity();
                bundles++;
                bundle.clear();
                bundle.add(buffer, offset, length);
            }
        }
    }

    /** Counts the bytes that go into an engine and come out of it. */
    private static final class Lengths extends EngineSession {
        private final UnsafeBuffer report = new UnsafeBuffer(0, 0);
        private long reportSeq = 1;
        private Sizes messages = new Sizes();
        private Sizes reports = new Sizes();

        private Lengths(long[] frameBytes) {
            super((buffer, offset, length) -> frameBytes[0] += length);
        }

        @Override
        protected long send(int offset, int length) {
            long clientSeq = super.send(offset, length);
            messages.add(buffer(), offset, length);
            while (engine().pollReport(sessionId(), reportSeq, report)) {
                reports.add(report, 0, report.capacity());
                reportSeq++;
            }
            return clientSeq;
        }
    }
}
