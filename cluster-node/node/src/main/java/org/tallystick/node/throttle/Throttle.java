package org.tallystick.node.throttle;

import io.aeron.cluster.client.AeronCluster;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.bundle.BundleReader;
import org.tallystick.node.throttle.Senders.Attachment;
import org.tallystick.node.throttle.Senders.Connection;

/**
 * Decides when a leader appends each message of a client to the log, so that participants share the exchange fairly
 * and keep to their rates. {@code docs/operating/floods.md} has the rules.
 *
 * <p>The {@link CommitWindow} keeps the queue before the service short. While it is full, busy participants wait and are
 * served by deficit round robin, and light ones pass them. {@link Budgets} hold even where capacity is spare.
 *
 * <p>A message that may not pass yet waits in a queue of its participant and connection. Leaving it in the transport would
 * hold up a gateway's other participants, and would hide the cancels behind it. A session's messages cannot overtake each
 * other, so a cancel speeds up those ahead of it. Only a full queue causes back pressure.
 *
 * <p>A bundle costs what its messages cost. Rows enter the log as they came, unless a rate splits them. So does a packed
 * bundle of which all may pass; otherwise its messages wait singly, and are packed again when they leave.
 *
 * <p>It runs on the consensus module's thread, and has no clock but the time that {@link #onRound} is given.
 */
public final class Throttle {
    /** The cost that a light participant may have in the log ahead of the service, however full the window is. */
    static final int LIGHT_BACKLOG = 256;

    /** The cost that a participant gains with each turn. */
    static final int QUANTUM = 32;

    /** The work that a participant can owe. It also limits the turns of a round. */
    static final int MOST_WORK_DEBT = 200_000;

    /** Back pressure hides a kill, a close, and the death of the client. After this time the rest is read and shed. */
    static final long BACK_PRESSURE_NS = TimeUnit.SECONDS.toNanos(5);

    static final long SHEDDING_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** How long the close of a connection waits for the messages before it. */
    static final long CLOSING_NS = TimeUnit.SECONDS.toNanos(1);

    /** The interval between polls of queues that have no budget. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long WARN_AFTER_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long WARN_EVERY_NS = TimeUnit.SECONDS.toNanos(60);

    /** After releasing this cost, a round continues by reading what has arrived. */
    private static final int COST_OF_A_ROUND = 2_048;
    /** Beside another trader, the rest of a burst is packed, and appended in the next round at the latest. */
    private static final int SINGLES_OF_A_BURST = 2;

    private static final int HEADER = AeronCluster.SESSION_HEADER_LENGTH;

    private final ThrottleLink link;
    private final BundlingLog log;
    private final Consumer<String> warnings;
    private final HeldQueues queues = new HeldQueues();
    private final CommitWindow window = new CommitWindow();
    private final Usage usage = new Usage();
    private final ClientMessage view = new ClientMessage();
    private final BundleReader bundle = new BundleReader();
    /** One message of a bundle, behind a copy of the bundle's session header. */
    private final UnsafeBuffer unpacked = new UnsafeBuffer(new byte[HEADER + MessageLimits.MAX_CLIENT_MESSAGE_LENGTH]);

    private final MessageHandler onCharge = (id, buffer, index, length) -> chargeWork(id, buffer.getLong(index));
    private final Senders senders;
    private long nowNs;
    private long quietUntilNs;

    /** Whether the last round left participants waiting for their turn, and not just for a budget. */
    private boolean isContended;

    /** What the window had admitted after the last message that was held. */
    private long releasedEnd;
    // The messages that one connection has sent in a row, in this round.
    private long burstConnectionId;
    private int burst;

    /** The leader's log. */
    @FunctionalInterface
    public interface Log {
        /** Returns the position behind the message, or a negative number if the log takes nothing now. */
        long append(long connectionId, DirectBuffer buffer, int offset, int length);
    }

    public Throttle(MessageRates rates, ThrottleLink link, Log log, Consumer<String> warnings) {
        this.link = link;
        this.log = new BundlingLog(log, window);
        this.warnings = warnings;
        this.senders = new Senders(rates, queues, () -> nowNs);
    }

    /** A round of the consensus module begins, so long after the last. It must be called on followers too. */
    public void onRound(long elapsedNs) {
        nowNs += elapsedNs;
        burst = 0;
        link.update(senders);
        link.readCharges(onCharge);
        window.onRound(link.appliedPosition(), nowNs);
        usage.onRound(nowNs);
        window.narrow(usage.hasLightTrader());
        queues.trim(nowNs);
        isContended &= queues.messages() > 0;
        if (link.window.getPlain() != window.limit()) {
            link.window.setRelease(window.limit());
        }
        if (link.waiting.getPlain() != queues.messages()) {
            link.waiting.setRelease(queues.messages());
        }
    }

    /** The node has begun or ceased to lead. What waits is dropped: sessions send it again to the new leader. */
    public void onNewTerm() {
        queues.clearAll();
        log.clear();
        window.clear();
        senders.onNewTerm();
    }

    /** Appends, holds or sheds a message that begins with Aeron's session header. False asks for back pressure. */
    public boolean offer(long connectionId, DirectBuffer buffer, int length) {
        Connection connection = senders.connection(connectionId);
        burst = connectionId == burstConnectionId ? burst + 1 : 1;
        burstConnectionId = connectionId;
        boolean mayPack = burst > SINGLES_OF_A_BURST
                && connection.sendsBundles
                && senders.isAnotherTrading(connection.own.allowance, nowNs);
        boolean isTaken =
                BundleReader.isBundle(buffer, HEADER, length - HEADER) && bundle.read(buffer, HEADER, length - HEADER)
                        ? offerBundle(connection, buffer, length)
                        : offer(connection, view.wrap(buffer, 0, length), mayPack);
        if (!mayPack) {
            log.flush();
        }
        return isTaken;
    }

    private boolean offerBundle(Connection connection, DirectBuffer buffer, int length) {
        connection.sendsBundles = true;
        if (connection.takenOfBundle == 0 && appendWhole(connection, buffer, length)) {
            return true;
        }
        unpacked.putBytes(0, buffer, 0, HEADER);
        for (int i = connection.takenOfBundle; i < bundle.count(); i++) {
            unpacked.putBytes(HEADER, bundle.buffer(), bundle.offset(i), bundle.length(i));
            if (!offer(connection, view.wrap(unpacked, 0, HEADER + bundle.length(i)), true)) {
                connection.takenOfBundle = i;
                return false;
            }
        }
        connection.takenOfBundle = 0;
        return true;
    }

    /** Appends the bundle as it came, if it is certain that all its messages may pass. */
    private boolean appendWhole(Connection connection, DirectBuffer buffer, int length) {
        int cost = 0;
        for (int i = 0; i < bundle.count(); i++) {
            HeldMessages queue = viewBundled(connection, i);
            Allowance sender = queue.allowance;
            if (queue.count() > 0
                    || view.isHeartbeat()
                    || view.claimsRows()
                    || view.isCostly()
                    || !mayPass(sender)
                    || !sender.budgets.covers(view, cost, senders.isAnotherTrading(sender, nowNs), nowNs)) {
                return false;
            }
            cost += view.cost();
        }
        if (!log.appendBundle(connection.own.connectionId, buffer, length, cost)) {
            return false;
        }
        for (int i = 0; i < bundle.count(); i++) {
            HeldMessages queue = viewBundled(connection, i);
            queue.allowance.budgets.affordable(view, queue, false, nowNs);
            charge(queue.allowance, view);
        }
        return true;
    }

    /** Views a message of the bundle in place, so without a session header, and returns its queue. */
    private HeldMessages viewBundled(Connection connection, int index) {
        view.wrap(bundle.buffer(), bundle.offset(index) - HEADER, HEADER + bundle.length(index));
        return connection.queueOf(senders.identify(connection.own.connectionId, view));
    }

    private boolean offer(Connection connection, ClientMessage message, boolean mayBundle) {
        Attachment attachment = senders.identify(connection.own.connectionId, message);
        HeldMessages queue = connection.queueOf(attachment);
        connection.sendsBundles |= message.hasRowCommands();
        if (queue.count() == 0) {
            if (isFree(message, attachment)) {
                return log.append(queue.connectionId, message, mayBundle);
            }
            if (affordable(queue, message) == message.commands()
                    && (mayPass(queue.allowance) || takeExpress(queue.allowance, message))) {
                return append(queue, message, mayBundle);
            }
        }
        if (!message.isTooLong() && queues.add(queue, message, nowNs)) {
            link.delayed.setRelease(link.delayed.getPlain() + message.count());
        } else if (!message.isTooLong() && connection.represented.isEmpty() && mayPushBack(queue)) {
            return false;
        } else {
            link.shed.setRelease(link.shed.getPlain() + message.count());
        }
        return true;
    }

    /** Whether a participant may append without waiting for a turn. */
    private boolean mayPass(Allowance sender) {
        return (!isContended && window.isOpen() || isAlone(sender)) && isWithinPace()
                || usage.isLight(sender) && sender.backlog(window) < LIGHT_BACKLOG;
    }

    private boolean isWithinPace() {
        return link.pace == null || !link.pace.isExceeded(window.position(), nowNs);
    }

    private boolean isAlone(Allowance sender) {
        boolean isAlone = senders.isAlone(sender, nowNs);
        if (isAlone) {
            window.lift();
        }
        return isAlone;
    }

    private boolean takeExpress(Allowance sender, ClientMessage message) {
        boolean isTaken = (message.isStop() || message.cancels() == message.count())
                && sender.express.tokens(nowNs) >= message.cost();
        if (isTaken) {
            sender.express.take(message.cost());
        }
        return isTaken;
    }

    /** Whether a connection's request to close may pass. If not, it needs back pressure. */
    public boolean mayClose(long connectionId) {
        Connection connection = senders.connection(connectionId);
        connection.beginClosing(nowNs);
        return log.flush() && !connection.holdsMessages() || nowNs - connection.closingSinceNs >= CLOSING_NS;
    }

    public boolean holdsMessages() {
        return queues.turns() > 0 || !log.isEmpty();
    }

    /** Serves the participants with waiting messages in turn. Only while the log takes messages of clients. */
    public void appendHeld() {
        long start = window.admitted();
        link.hasReleased |= !log.isEmpty();
        int paused = 0;
        isContended = false;
        while (paused < queues.turns() && !isContended) {
            Allowance next = queues.current();
            if (next.waiting.isEmpty() || nowNs < next.nextTurnNs) {
                paused += next.waiting.isEmpty() ? 0 : 1;
                queues.endTurn();
            } else if (window.admitted() - start < COST_OF_A_ROUND && hasTurn(next) && takeTurn(next)) {
                paused = 0;
                queues.endTurn();
            } else {
                isContended = true;
            }
        }
        log.flush();
        link.hasReleased |= window.admitted() > start;
    }

    /** Light participants may keep the window full, so one turn is always in flight beside them. */
    private boolean hasTurn(Allowance sender) {
        return (window.isOpen() || window.applied() >= releasedEnd || isAlone(sender)) && isWithinPace();
    }

    /** False if the log takes no more; then the turn continues in the next round. */
    private boolean takeTurn(Allowance sender) {
        warnOfLongWait(sender);
        if (sender.workDebt >= QUANTUM) {
            sender.workDebt -= QUANTUM;
            return true;
        }
        sender.deficit += sender.deficit > 0 ? 0 : QUANTUM;
        int index = 0;
        while (sender.deficit > 0 && index < sender.waiting.size()) {
            HeldMessages queue = sender.waiting.get(index);
            int before = queue.count();
            if (!serve(queue)) {
                return false;
            }
            if (queue.count() < before) {
                queues.rotate(queue);
            } else {
                index++;
            }
        }
        if (sender.deficit > 0) {
            sender.deficit = 0;
            sender.nextTurnNs = nowNs + PAUSE_NS;
        }
        return true;
    }

    /** Appends a queue's messages while the turn and the budgets last. False if the log takes no more. */
    private boolean serve(HeldMessages queue) {
        Connection connection = senders.connection(queue.connectionId);
        boolean mayBundle = connection.sendsBundles;
        while (queue.allowance.deficit > 0 && queue.count() > 0) {
            ClientMessage message = queue.first(view);
            boolean isFree = isFree(message, senders.identify(queue.connectionId, message));
            int commands = isFree ? 1 : affordable(queue, message);
            if (commands == 0) {
                if (connection.wantsRateNotice && message.isTrading()) {
                    connection.wantsRateNotice = false;
                    link.rateLimited.add(queue.connectionId);
                }
                break;
            }
            message.keepCommands(commands);
            boolean isTaken =
                    isFree ? log.append(queue.connectionId, message, mayBundle) : append(queue, message, mayBundle);
            if (!isTaken) {
                return false;
            }
            queue.allowance.deficit -= message.cost();
            releasedEnd = window.admitted();
            queues.remove(queue, message);
        }
        return true;
    }

    private boolean isFree(ClientMessage message, Attachment attachment) {
        return attachment != null && message.isHeartbeat() && attachment.takeFreeHeartbeat(nowNs);
    }

    private int affordable(HeldMessages queue, ClientMessage message) {
        Allowance sender = queue.allowance;
        if (message.isQuery() && !sender.mayQuery(window) && !senders.isAlone(sender, nowNs)) {
            return 0;
        }
        return sender.budgets.affordable(message, queue, senders.isAnotherTrading(sender, nowNs), nowNs);
    }

    private boolean append(HeldMessages queue, ClientMessage message, boolean mayBundle) {
        boolean isTaken = log.append(queue.connectionId, message, mayBundle);
        if (isTaken) {
            charge(queue.allowance, message);
        }
        return isTaken;
    }

    private void charge(Allowance sender, ClientMessage message) {
        int cost = message.cost();
        sender.budgets.pay(message, nowNs);
        sender.onAdmitted(window, cost);
        usage.add(sender, cost);
        if (message.isTrading()) {
            senders.onTrading(sender, nowNs);
        } else if (message.isQuery()) {
            sender.onQuery(window);
        }
    }

    /** What a message causes is known only when it has been applied, so its sender pays with later turns. */
    private void chargeWork(int participantId, long units) {
        Allowance sender = senders.allowanceOf(participantId);
        if (sender != null) {
            usage.add(sender, units);
            sender.workDebt = Math.min(MOST_WORK_DEBT, sender.workDebt + units);
        }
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
                    + " s, so its messages wait (docs/operating/floods.md)");
        }
    }
}
