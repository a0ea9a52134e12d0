package org.tallystick.node.throttle;

import io.aeron.cluster.client.AeronCluster;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.node.throttle.Senders.Attachment;
import org.tallystick.node.throttle.Senders.Connection;

/**
 * Decides when a leader appends each message of a client to the log, so that one participant's flood neither delays the
 * others nor fills the disk. {@code docs/protection.md} has the rules.
 *
 * <p>A message that may not pass yet waits in a queue of its participant and connection. Leaving it in the transport would
 * hold up a gateway's other participants, and would hide the cancels behind it. A session's messages cannot overtake each
 * other, so a cancel speeds up those ahead of it. Only a full queue causes back pressure.
 *
 * <p>Each message of a bundle is judged as if it had come alone, so a bundle gains its sender nothing here. Those that pass
 * together are packed again, and are one entry of the log.
 *
 * <p>It runs on the consensus module's thread, and has no clock but the time that {@link #onRound} is given.
 */
public final class Throttle {
    /** The cost that a participant may have in the log ahead of the service, while another trades. */
    static final int BACKLOG_WHILE_TRADING = 256;

    /** The same while others only have sessions. It keeps nearly full speed, and bounds the wait of their first order. */
    static final int BACKLOG_WHILE_ATTACHED = 2_048;

    /** Back pressure hides a kill, a close, and the death of the client. After this time the rest is read and shed. */
    static final long BACK_PRESSURE_NS = TimeUnit.SECONDS.toNanos(5);

    static final long SHEDDING_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** How long the close of a connection waits for the messages before it. */
    static final long CLOSING_NS = TimeUnit.SECONDS.toNanos(1);

    /** Between two looks at queues that have no budget. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long WARN_AFTER_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long WARN_EVERY_NS = TimeUnit.SECONDS.toNanos(60);
    private static final int MESSAGES_OF_A_TURN = 256;
    private static final int HEADER = AeronCluster.SESSION_HEADER_LENGTH;

    private final ThrottleLink link;
    private final BundlingLog log;
    private final Consumer<String> warnings;
    private final HeldQueues queues = new HeldQueues();
    private final ClientMessage arrived = new ClientMessage();
    private final BundleReader bundle = new BundleReader();
    /** One message of a bundle, behind a copy of the bundle's session header. */
    private final UnsafeBuffer unpacked = new UnsafeBuffer(new byte[HEADER + MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);

    private final Senders senders;
    private long nowNs;
    private long quietUntilNs;

    /** The leader's log. */
    @FunctionalInterface
    public interface Log {
        /** Returns the position behind the message, or a negative number if the log takes nothing now. */
        long append(long connectionId, DirectBuffer buffer, int offset, int length);
    }

    public Throttle(MessageRates rates, ThrottleLink link, Log log, Consumer<String> warnings) {
        this.link = link;
        this.log = new BundlingLog(log);
        this.warnings = warnings;
        this.senders = new Senders(rates, queues, () -> nowNs);
    }

    /** A round of the consensus module begins, so long after the last. It must be called on followers too. */
    public void onRound(long elapsedNs) {
        nowNs += elapsedNs;
        link.update(senders);
        if (link.waiting.getPlain() != queues.messages()) {
            link.waiting.setRelease(queues.messages());
        }
    }

    /** The node has begun or ceased to lead. What waits is dropped: sessions send it again to the new leader. */
    public void onNewTerm() {
        queues.clearAll();
        log.clear();
        senders.onNewTerm();
    }

    /** Appends, holds or sheds a message that begins with Aeron's session header. False asks for back pressure. */
    public boolean offer(long connectionId, DirectBuffer buffer, int length) {
        Connection connection = senders.connection(connectionId);
        boolean isTaken = bundle.read(buffer, HEADER, length - HEADER)
                ? offerBundle(connection, buffer)
                : offer(connection, arrived.wrap(buffer, 0, length));
        log.flush();
        return isTaken;
    }

    private boolean offerBundle(Connection connection, DirectBuffer sessionHeader) {
        connection.sendsBundles = true;
        unpacked.putBytes(0, sessionHeader, 0, HEADER);
        for (int i = connection.takenOfBundle; i < bundle.count(); i++) {
            unpacked.putBytes(HEADER, bundle.buffer(), bundle.offset(i), bundle.length(i));
            if (!offer(connection, arrived.wrap(unpacked, 0, HEADER + bundle.length(i)))) {
                connection.takenOfBundle = i;
                return false;
            }
        }
        connection.takenOfBundle = 0;
        return true;
    }

    private boolean offer(Connection connection, ClientMessage message) {
        Attachment attachment = senders.attachment(connection.own.connectionId, message.sessionId());
        HeldMessages queue = attachment == null || attachment.allowance.equals(connection.own.allowance)
                ? connection.own
                : connection.represented.getOrDefault(attachment.allowance.participantId, connection.own);
        if (queue.count() == 0) {
            if (isFree(message, attachment)) {
                return log.append(queue, message, connection.sendsBundles) >= 0;
            }
            MessageKind payer = mayAppend(queue.allowance) ? payer(queue, message.kind()) : null;
            if (payer != null) {
                return append(queue, message, attachment, payer, connection.sendsBundles);
            }
        }
        if (!message.isTooLong() && queues.add(queue, message, nowNs)) {
            link.delayed.setRelease(link.delayed.getPlain() + 1);
        } else if (!message.isTooLong() && connection.represented.isEmpty() && mayPushBack(queue)) {
            return false;
        } else {
            link.shed.setRelease(link.shed.getPlain() + 1);
        }
        return true;
    }

    /** Whether a connection's request to close may pass. If not, it needs back pressure. */
    public boolean mayClose(long connectionId) {
        Connection connection = senders.connection(connectionId);
        if (!connection.isClosing) {
            connection.isClosing = true;
            connection.closingSinceNs = nowNs;
        }
        return log.flush() && !connection.holdsMessages() || nowNs - connection.closingSinceNs >= CLOSING_NS;
    }

    public boolean holdsMessages() {
        return queues.messages() > 0 || !log.isEmpty();
    }

    /** Gives each participant with waiting messages a turn. Only while the log takes messages of clients. */
    public void appendHeld() {
        for (int turns = queues.turns(); turns > 0; turns--) {
            Allowance allowance = queues.nextTurn();
            if (allowance != null && nowNs >= allowance.nextTurnNs) {
                warnOfLongWait(allowance);
                if (!takeTurn(allowance)) {
                    return;
                }
            }
        }
        log.flush();
    }

    /** False if the log takes no more. */
    private boolean takeTurn(Allowance allowance) {
        int left = MESSAGES_OF_A_TURN;
        int index = 0;
        while (left > 0 && index < allowance.waiting.size() && mayAppend(allowance)) {
            HeldMessages queue = allowance.waiting.get(index);
            ClientMessage message = queue.first();
            Attachment attachment = senders.attachment(queue.connectionId, message.sessionId());
            boolean isFree = isFree(message, attachment);
            MessageKind payer = payer(queue, message.kind());
            if (!isFree && payer == null) {
                index++;
                continue;
            }
            boolean mayBundle = senders.connection(queue.connectionId).sendsBundles;
            boolean isTaken = isFree
                    ? log.append(queue, message, mayBundle) >= 0
                    : append(queue, message, attachment, payer, mayBundle);
            if (!isTaken) {
                return false;
            }
            queues.removeFirst(queue);
            left--;
        }
        if (index > 0 && index == allowance.waiting.size()) {
            allowance.nextTurnNs = nowNs + PAUSE_NS;
        }
        return true;
    }

    private boolean isFree(ClientMessage message, Attachment attachment) {
        return attachment != null && message.isHeartbeat() && attachment.takeFreeHeartbeat(nowNs);
    }

    /** Whether the participant leaves the others enough of the exchange. */
    private boolean mayAppend(Allowance allowance) {
        long backlog = allowance.backlog(link.appliedPosition());
        if (senders.isAnotherTrading(allowance, nowNs)) {
            return backlog < BACKLOG_WHILE_TRADING && allowance.hasSharedToken(nowNs);
        }
        return backlog < BACKLOG_WHILE_ATTACHED || !senders.isAnotherAttached(allowance);
    }

    /** The budget that pays for a queue's next message under a rate limit; null if none can. */
    private MessageKind payer(HeldMessages queue, MessageKind kind) {
        Allowance allowance = queue.allowance;
        if (allowance.hasBudget(kind, nowNs)) {
            return kind;
        }
        if (queue.holds(MessageKind.CANCEL) && allowance.hasBudget(MessageKind.CANCEL, nowNs)) {
            return MessageKind.CANCEL;
        }
        boolean isStopping = queue.holds(MessageKind.STOP) || senders.connection(queue.connectionId).isClosing;
        return isStopping && allowance.hasBudget(MessageKind.STOP, nowNs) ? MessageKind.STOP : null;
    }

    private boolean append(
            HeldMessages queue, ClientMessage message, Attachment attachment, MessageKind payer, boolean mayBundle) {
        long position = log.append(queue, message, mayBundle);
        if (position < 0) {
            return false;
        }
        queue.allowance.charge(message, payer, position, nowNs);
        MessageKind kind = message.kind();
        if (attachment != null && (kind == MessageKind.ORDER || kind == MessageKind.CANCEL)) {
            senders.onTrading(queue.allowance, nowNs);
        }
        return true;
    }

    private boolean mayPushBack(HeldMessages queue) {
        if (!queue.isFull || nowNs - queue.fullSinceNs >= BACK_PRESSURE_NS + SHEDDING_NS) {
            queue.isFull = true;
            queue.fullSinceNs = nowNs;
        }
        return nowNs - queue.fullSinceNs < BACK_PRESSURE_NS;
    }

    private void warnOfLongWait(Allowance allowance) {
        if (nowNs - allowance.waitsSinceNs >= WARN_AFTER_NS && nowNs >= quietUntilNs) {
            quietUntilNs = nowNs + WARN_EVERY_NS;
            String who = allowance.participantId > 0
                    ? "participant " + allowance.participantId
                    : "connection " + allowance.waiting.get(0).connectionId;
            warnings.accept(who + " has sent more than the leader lets through for "
                    + TimeUnit.NANOSECONDS.toSeconds(nowNs - allowance.waitsSinceNs)
                    + " s, so its messages wait (docs/protection.md, Floods)");
        }
    }
}
