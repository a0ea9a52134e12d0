package org.tallystick.perf.mix;

import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.GenesisParameters;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleWriter;
import org.tallystick.codecs.entry.CommandHeaderEncoder;
import org.tallystick.codecs.internal.CommandBundler;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.flow.run.EngineSession;

/**
 * Mean lengths in bytes of a message, of its reports to the sender, and of its event frames; the messages in a full bundle;
 * and the lengths of such a bundle, of the bundles with its reports, and of its event frames.
 */
public record MixSizes(
        int messageBytes,
        int reportBytes,
        int eventBytes,
        int bundleCount,
        int bundleBytes,
        int bundleReportBytes,
        int bundleEventBytes) {
    private static final int MESSAGES = 20_000;
    /** Messages after which the book has its usual size. */
    private static final int BEFORE = 20_000;

    /** Runs the first messages of a mix through an engine: one by one, and again as a client bundles them. */
    public static MixSizes of(MixChoice choice) throws IOException {
        Sums alone = run(choice, false);
        Sums bundled = run(choice, true);
        return new MixSizes(
                alone.mean(alone.messageBytes),
                alone.mean(alone.reportBytes),
                alone.mean(alone.frameBytes),
                bundled.mean(MESSAGES),
                bundled.mean(bundled.messageBytes),
                bundled.mean(bundled.packedReportBytes),
                bundled.mean(bundled.frameBytes));
    }

    private static Sums run(MixChoice choice, boolean isBundling) throws IOException {
        try (Mix mix = choice.create()) {
            mix.prepare(0, BEFORE + MESSAGES);
            Sums sums = new Sums();
            Lengths lengths = new Lengths(sums, isBundling);
            lengths.open(GenesisParameters.of(1, ClockMode.LOG, "BENCH"));
            for (int i = 0; i < mix.definitions(); i++) {
                mix.define(lengths, i);
            }
            Mix.Sender sender = mix.sender(lengths);
            for (int i = 0; i < BEFORE + MESSAGES; i++) {
                sums.isCounting = i >= BEFORE;
                sender.send(i);
            }
            return sums;
        }
    }

    /** The entries of a log, and the bytes that they put into an engine and bring out of it. */
    private static final class Sums {
        private final BundleWriter reports = new BundleWriter();
        private boolean isCounting;
        private long entries;
        private long messageBytes;
        private long reportBytes;
        private long packedReportBytes;
        private long frameBytes;

        private void addReport(DirectBuffer report) {
            reportBytes += report.capacity();
            if (!reports.add(report, 0, report.capacity())) {
                packedReportBytes += reports.message().capacity();
                reports.clear();
                reports.add(report, 0, report.capacity());
            }
        }

        private int mean(long sum) {
            return Math.toIntExact(Math.round((double) sum / entries));
        }
    }

    /** A session that adds up its lengths. */
    private static final class Lengths extends EngineSession {
        /** Each command of an entry has a position of its own, and those that open the session come first. */
        private static final long ENTRY_POSITIONS = MessageLimits.MAX_BUNDLE_COUNT;

        private final UnsafeBuffer report = new UnsafeBuffer(0, 0);
        private final CommandBundler bundle = new CommandBundler().rows(true);
        private final Sums sums;
        private final boolean isBundling;
        private long clientSeq = 1;
        private long reportSeq = 1;
        private long position = ENTRY_POSITIONS;

        private Lengths(Sums sums, boolean isBundling) {
            super((buffer, offset, length) -> sums.frameBytes += sums.isCounting ? length : 0);
            this.sums = sums;
            this.isBundling = isBundling;
        }

        @Override
        public long nextClientSeq() {
            return clientSeq;
        }

        @Override
        protected void begin(CommandHeaderEncoder command) {
            command.token(TOKEN).clientSeq(clientSeq).sessionId(sessionId());
        }

        @Override
        protected long send(int offset, int length) {
            if (!isBundling || !collect(offset, length)) {
                apply(buffer(), offset, length);
            }
            return clientSeq++;
        }

        /** Returns false for a message that no bundle takes. */
        private boolean collect(int offset, int length) {
            if (bundle.add(buffer(), offset, length)) {
                return true;
            }
            if (bundle.count() > 0) {
                DirectBuffer full = bundle.message();
                apply(full, 0, full.capacity());
                bundle.clear();
            }
            return bundle.add(buffer(), offset, length);
        }

        private void apply(DirectBuffer entry, int offset, int length) {
            position += ENTRY_POSITIONS;
            engine().onCommand(CONNECTION, 0, position, entry, offset, length);
            if (sums.isCounting) {
                sums.entries++;
                sums.messageBytes += length;
                for (; engine().pollReport(sessionId(), reportSeq, report); reportSeq++) {
                    sums.addReport(report);
                }
            }
            reportSeq = engine().nextReportSeq(sessionId());
        }
    }
}
