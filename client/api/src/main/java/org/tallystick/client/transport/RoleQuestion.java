package org.tallystick.client.transport;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ControlResponsePoller;
import io.aeron.archive.codecs.ControlResponseCode;
import io.aeron.exceptions.AeronException;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.keys.StatedRole;

/** Asks a node's archive for the node's role without waiting, so that a slow archive delays no event. */
@InternalApi
public final class RoleQuestion {
    private long correlationId;

    /** The control session whose question was refused. A running replay outlasts the revocation of its key. */
    private long refusedSessionId = Aeron.NULL_VALUE;

    /** Sends the question. An earlier one is forgotten. */
    public void ask(AeronArchive archive) {
        if (archive.controlSessionId() == refusedSessionId) {
            return;
        }
        correlationId = archive.context().aeron().nextCorrelationId();
        archive.archiveProxy()
                .findLastMatchingRecording(
                        0, "role", StatedRole.STREAM_ID, 0, correlationId, archive.controlSessionId());
    }

    /** Reads one response of the archive, and throws if that is another request's error. Returns the role if it is that, or else null. */
    public StatedRole poll(AeronArchive archive) {
        String error = archive.pollForErrorResponse();
        ControlResponsePoller response = archive.controlResponsePoller();
        boolean isAnswer = response.isPollComplete() && response.correlationId() == correlationId;
        if (error == null) {
            return isAnswer && response.relevantId() >= 0 ? StatedRole.ofWord(response.relevantId()) : null;
        }
        if (!isAnswer || response.code() != ControlResponseCode.ERROR) {
            throw new AeronException(error);
        }
        refusedSessionId = archive.controlSessionId();
        return null;
    }
}
