package org.tallystick.node;

import io.aeron.archive.client.ArchiveException;
import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.tallystick.node.capacity.DriverGuard;
import org.tallystick.node.internal.IngressInternals;

/**
 * Stops the node at the first thing that must not happen: Aeron logs what a callback throws and goes on, and a replica
 * that does so parts from the others. Safe to use from any thread.
 */
public final class FailStop {
    private final AtomicReference<NodeFailedException> failure = new AtomicReference<>();
    private final BiConsumer<String, Throwable> warnings;
    private final Function<Throwable, String> advice;

    /** {@code advice} gives the end of the message for a failure. */
    FailStop(BiConsumer<String, Throwable> warnings, Function<Throwable, String> advice) {
        this.warnings = Objects.requireNonNull(warnings);
        this.advice = advice;
    }

    /** Records a failure, unless there was one before; answers what ends the duty cycle when thrown. */
    public AgentTerminationException fail(String part, Throwable cause) {
        failure.compareAndSet(null, describe(part, cause));
        return new AgentTerminationException(failure.get().getMessage());
    }

    /** Asks for the advice before it allocates: that makes room in a heap that is full. */
    NodeFailedException describe(String part, Throwable cause) {
        String end = advice.apply(cause);
        return new NodeFailedException(part, cause, end);
    }

    void warn(String part, Throwable error) {
        warnings.accept(part, error);
    }

    /** The first failure, null while there is none. */
    public NodeFailedException failure() {
        return failure.get();
    }

    /** Ends the duty cycle of a node that has failed: throws {@link AgentTerminationException}. */
    public void check() {
        NodeFailedException first = failure.get();
        if (first != null) {
            throw new AgentTerminationException(first.getMessage());
        }
    }

    /**
     * What the consensus module reports: an election that fails, a peer that does not answer, an archive that refuses a
     * replay are Aeron's to repeat, and a message that cannot be read is its sender's mistake; all else is a failure.
     */
    public ErrorHandler consensus(String part) {
        return handler(
                part,
                error -> !(error instanceof AeronException || IngressInternals.isCausedByClient(error))
                        || isFatal(error));
    }

    /** What the service reports: everything but Aeron's own warnings is a failure. */
    ErrorHandler strict(String part) {
        return handler(
                part,
                error -> !(error instanceof AeronException aeron && aeron.category() == AeronException.Category.WARN));
    }

    /** What the archive reports, or a connection of the node's own: a mistake of one of their clients is none of the node's. */
    ErrorHandler tolerant(String part) {
        return handler(part, FailStop::isFatal);
    }

    /**
     * What the media driver reports. It keeps nothing on the disk: where it can neither read nor write, that is the network. A
     * peer or a client whose name is unknown, or that cannot be reached, must not stop a node.
     */
    ErrorHandler network(String part) {
        return handler(part, error -> hasCause(error, FailStop::isEnd));
    }

    private ErrorHandler handler(String part, Predicate<Throwable> isFailure) {
        return error -> {
            if (isFailure.test(error)) {
                fail(part, error);
            } else {
                warnings.accept(part, error);
            }
        };
    }

    private static boolean isFatal(Throwable error) {
        return !hasCause(error, FailStop::isOfEndedStream) && hasCause(error, e -> isEnd(e) || isOfDisk(e));
    }

    /** A client's stream can come and go before a busy part has mapped its buffer. */
    private static boolean isOfEndedStream(Throwable e) {
        return e instanceof AeronException
                && e.getCause() instanceof NoSuchFileException
                && String.valueOf(e.getMessage()).contains(DriverGuard.OF_CLIENT);
    }

    private static boolean hasCause(Throwable error, Predicate<Throwable> condition) {
        for (Throwable e = error; e != null; e = e.getCause()) {
            if (condition.test(e)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a part cannot go on. */
    private static boolean isEnd(Throwable e) {
        return e instanceof Error || e instanceof AgentTerminationException || AeronException.isFatal(e);
    }

    private static boolean isOfDisk(Throwable e) {
        return e instanceof IOException
                || e instanceof UncheckedIOException
                || e instanceof ArchiveException archive && archive.errorCode() == ArchiveException.STORAGE_SPACE;
    }
}
