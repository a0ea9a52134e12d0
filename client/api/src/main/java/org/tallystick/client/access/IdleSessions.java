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
 * Removes the sessions that earlier runs of a program have left. A {@link SessionLease} finds its name in the temporary folder,
 * which a new container lacks.
 */
@InternalApi
public final class IdleSessions {
    private final RequestClient client;

    private IdleSessions(RequestClient client) {
        this.client = client;
    }

    /**
     * Begins the removal, which continues while the client works. It takes only sessions of the client's own
     * participant that are not in use. A missing role or response ends it quietly, since the program's next run tries
     * again.
     *
     * @param client of a session under version 3 of the rules. Its key has the role admin or risk, or is a gateway's
     *               with trade
     * @param prefix that of the leases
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
