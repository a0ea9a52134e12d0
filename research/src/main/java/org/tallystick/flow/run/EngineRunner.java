package org.tallystick.flow.run;

import java.io.IOException;
import java.util.function.LongSupplier;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.tallystick.client.EventHandler;
import org.tallystick.client.FrameReader;
import org.tallystick.engine.FrameSink;
import org.tallystick.flow.FlowReader;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.InstrumentsFile;

/** Runs a flow through the engine alone: no log, no network, no clock; command bytes in, event frames out. */
public final class EngineRunner {
    /** The only session of the engine. */
    private static final int SESSION = 1;

    private final FlowRun run;
    private final FlowRun.Listener listener;

    public EngineRunner(FlowRun run, FlowRun.Listener listener) {
        this.run = run;
        this.listener = listener;
    }

    public RunSummary run() throws IOException {
        return run(false);
    }

    /** Runs the rows that can be read, and leaves out the others. */
    public RunSummary runReadableRows() throws IOException {
        return run(true);
    }

    private RunSummary run(boolean skipsUnreadable) throws IOException {
        long beganNs = System.nanoTime();
        Instruments instruments = InstrumentsFile.read(run.instruments());
        ImpliedRows implied = new ImpliedRows(instruments, run.protection());
        FlowReader reader = FlowReader.open(run.flow(), instruments);
        reader.warnTo(listener::onWarning);

        RowLedger ledger = new RowLedger();
        try (RowBatches batches = new RowBatches(reader, skipsUnreadable);
                RunFiles files = new RunFiles(run, instruments, FlowNumbers.FIRST, ledger, SESSION, 0, listener);
                FrameRelay relay = new FrameRelay(files)) {
            EngineSession session = new EngineSession(relay);
            RowFeed feed = new RowFeed(
                    session,
                    FlowNumbers.FIRST,
                    ledger,
                    implied,
                    run.rulesOfNewExchange(),
                    LongSupplier::getAsLong,
                    session::applies);
            RowBatches.Batch batch = batches.next();
            session.open(FlowGenesis.parameters(batch.startNs()).rulesVersion(run.rulesOfNewExchange()));
            session.transactTimeNs(batch.startNs());
            feed.define(instruments, listener::onWarning);
            for (; batch != null; batch = batches.next()) {
                feed.defineAccounts(batch.newAccounts);
                for (int i = 0; i < batch.count; i++) {
                    feed.prepare(batch.rows[i]);
                    if (feed.count(batch.rows[i])) {
                        feed.send(batch.rows[i]);
                    }
                }
                listener.onProgress("running", batch.bytesRead, reader.fileLength());
            }
            listener.onIgnoredColumns(reader.ignoredColumns());
            listener.onAccountsWithoutOrders(reader.accountsWithoutOrders());
            MoneyFiles money = new MoneyFiles(instruments, feed, session::list);
            relay.drain();
            money.write(run.out(), files::symbol);
            files.endRefusals();
            long marketHash = session.engine().marketHash();
            long stateHash = session.engine().stateHash();
            return files.finish("engine", feed, marketHash, stateHash, System.nanoTime() - beganNs, null);
        }
    }

    /** Carries event frames from the thread of the engine to one that makes files of them. */
    static final class FrameRelay implements FrameSink, AutoCloseable {
        private static final int BUFFER_LENGTH = 1 << 22;
        private static final int FRAME = 1;

        private final OneToOneRingBuffer ring =
                new OneToOneRingBuffer(new UnsafeBuffer(BufferUtil.allocateDirectAligned(
                        BUFFER_LENGTH + RingBufferDescriptor.TRAILER_LENGTH, BitUtil.CACHE_LINE_LENGTH)));
        private final IdleStrategy writerIdle = new BackoffIdleStrategy();
        private final FrameReader reader;
        private final Thread thread;
        private volatile boolean isComplete;
        private volatile RuntimeException failure;

        FrameRelay(EventHandler files) {
            reader = new FrameReader(files);
            thread = new Thread(this::readAll, "flow-files");
            thread.setDaemon(true);
            thread.start();
        }

        @Override
        public void onFrame(DirectBuffer buffer, int offset, int length) {
            writerIdle.reset();
            while (!ring.write(FRAME, buffer, offset, length)) {
                throwFailure();
                writerIdle.idle();
            }
        }

        private void throwFailure() {
            if (failure != null) {
                throw failure;
            }
        }

        /** Waits until the files have all frames. */
        void drain() throws IOException {
            isComplete = true;
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while writing the files", e);
            }
            throwFailure();
        }

        private void readAll() {
            IdleStrategy idle = new BackoffIdleStrategy();
            try {
                while (!Thread.currentThread().isInterrupted()) {
                    boolean isLast = isComplete;
                    int frames = ring.read((type, buffer, index, length) -> reader.onFrame(buffer, index, length));
                    // Nothing is read at the end of the buffer, where a frame did not fit and stands at its beginning.
                    if (isLast && frames == 0 && ring.size() == 0) {
                        return;
                    }
                    idle.idle(frames);
                }
            } catch (RuntimeException e) {
                failure = e;
            } catch (Error e) {
                failure = new IllegalStateException("the files could not be made: " + e, e);
                throw e;
            }
        }

        @Override
        public void close() {
            thread.interrupt();
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
