package org.tallystick.client.access;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.tallystick.client.ListReader;
import org.tallystick.client.RequestClient;
import org.tallystick.client.RequestOutcome;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;

/**
 * Removes the unused sessions that earlier runs of a program have left at the exchange. A {@link SessionLease} reuses a
 * session name through a file in the temporary directory, so each new container leaves another session behind.
 */
@InternalApi
public final class IdleSessions {
    private final RequestClient client;

    private IdleSessions(RequestClient client) {
        this.client = client;
    }

    /**
     * Begins to remove the unused sessions of the client's own participant, and returns at once. The removal continues
     * as the client is polled. A missing role or response ends the removal silently, since the program's next run tries
     * again.
     *
     * @param client sends the requests, under version 3 of the rules or newer. The key needs the role admin or risk, or
     *               must be a gateway's key with the role trade
     * @param prefix the prefix of the leases; only sessions whose names begin with the prefix and a dash are removed
     */
    public static void remove(RequestClient client, String prefix) {
        IdleSessions idle = new IdleSessions(client);
        List<ListedSessionStateDecoder> found = new ArrayList<>();
        ListReader.of(client)
                .pages(
                        ListKind.SESSIONS,
                        page -> page.all(ListedSessionStateDecoder::new).stream()
                                .filter(session -> session.name().startsWith(prefix + "-"))
                                .forEach(found::add))
                .thenRun(() -> idle.removeNext(idle.leftOver(found)));
    }

    private Iterator<ListedSessionStateDecoder> leftOver(List<ListedSessionStateDecoder> found) {
        int owner = found.stream()
                .filter(session -> session.targetSessionId() == client.session().sessionId())
                .mapToInt(ListedSessionStateDecoder::participantId)
                .findAny()
                .orElse(0);
        return found.stream()
                .filter(session -> session.participantId() == owner && session.inUse() == 0)
                .iterator();
    }

    /** One at a time, so that the client's own requests never wait behind many. */
    private void removeNext(Iterator<ListedSessionStateDecoder> idle) {
        if (idle.hasNext()) {
            ListedSessionStateDecoder session = idle.next();
            OperatorCommand removal = OperatorCommand.of("SessionRemovalRequest")
                    .set("participantId", session.participantId())
                    .set("targetSessionId", session.targetSessionId());
            client.submit(() -> client.session().command(removal)).thenAccept(outcome -> {
                boolean isAnswered = outcome.status() == RequestOutcome.Status.APPLIED
                        || outcome.status() == RequestOutcome.Status.REFUSED;
                if (isAnswered && outcome.reason() != RejectReason.MISSING_ROLE) {
                    removeNext(idle);
                }
            });
        }
    }
}
