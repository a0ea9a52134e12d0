package org.tallystick.node.access;

import io.aeron.Image;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.Genesis;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.RegisteredKey;
import org.tallystick.node.Member;
import org.tallystick.node.capacity.ClientCapacity;
import org.tallystick.node.throttle.MessageRates;
import org.tallystick.node.throttle.Throttle;
import org.tallystick.node.throttle.ThrottleLink;

/**
 * What a node knows about who may enter: its settings, and the engine's keys as immutable records. The service writes it;
 * the consensus module and the archive read it, on any thread. It may lag behind the log, so the engine judges every
 * connection again where it enters the log.
 */
public final class Gate {
    private final SigningKey nodeKey;
    private final boolean areKeysRequired;
    private final Set<String> bootstrapKeys = ConcurrentHashMap.newKeySet();
    private final Map<String, RegisteredKey> keys = new ConcurrentHashMap<>();
    private final Set<String> owners = ConcurrentHashMap.newKeySet();
    private final AtomicLongArray refusals = new AtomicLongArray(RejectReason.values().length);
    private final AtomicLong foreignMessages = new AtomicLong();
    private final Consumer<String> warnings;
    private final MessageRates rates;
    private final ThrottleLink throttle = new ThrottleLink();
    private final Fence fence = new Fence(this);
    private final OwnRole role = new OwnRole();
    private volatile Genesis genesis = Genesis.NOT_YET;
    private volatile Map<Long, byte[]> nodePrincipals = Map.of();
    private volatile long quietUntilMs;
    private volatile long foreignQuietUntilNs = System.nanoTime();
    private volatile boolean hasJoined;
    private volatile ClientCapacity room;
    private boolean isSweepDue;
    private boolean hasAnnouncedRetirement;

    public Gate(AccessConfig config, Member self, Consumer<String> warnings) {
        this.nodeKey = config.nodeKey();
        this.areKeysRequired = config.areKeysRequired(self);
        this.warnings = warnings;
        this.rates = config.rates();
        config.bootstrapKeys().forEach(this::trust);
        if (!bootstrapKeys.isEmpty()) {
            // The first signature loads and compiles the curve, which must not hold up a leader's heartbeats.
            SigningKey any = nodeKey == null ? SigningKey.generate() : nodeKey;
            any.publicKey().verify(new byte[1], any.sign(new byte[1]));
        }
    }

    /** Takes one more bootstrap key. */
    public void trust(VerifyingKey key) {
        bootstrapKeys.add(key.hex());
    }

    public boolean areKeysRequired() {
        return areKeysRequired;
    }

    public Fence fence() {
        return fence;
    }

    public OwnRole role() {
        return role;
    }

    /** Where the service tells the throttle who sends. */
    public ThrottleLink throttle() {
        return throttle;
    }

    /** Null until the node has looked at its machine. */
    public ClientCapacity room() {
        return room;
    }

    public void onRoom(ClientCapacity measured) {
        room = measured;
    }

    Throttle newThrottle(Throttle.Log log) {
        return new Throttle(rates, throttle, log, warnings);
    }

    public void onKey(RegisteredKey key) {
        if (key.owner() != null) {
            owners.add(key.ownerName());
        }
        keys.put(key.publicKey(), key);
        sweepSoon();
    }

    public void onKeyForgotten(RegisteredKey key) {
        keys.remove(key.publicKey());
        sweepSoon();
    }

    public void onClosed(Participant participant) {
        owners.remove(participant.name());
        throttle.onParticipantClosed(participant.id());
    }

    public void onRules(Genesis inForce) {
        genesis = inForce;
        throttle.onRules(inForce);
        sweepSoon();
    }

    /** The node has caught up with its cluster. Before that, a key that it does not know may well be registered. */
    public void onJoined() {
        hasJoined = true;
    }

    boolean hasJoined() {
        return hasJoined;
    }

    public Genesis genesis() {
        return genesis;
    }

    boolean isNodeKey(String publicKey) {
        return nodeKey != null && nodeKey.publicKey().hex().equals(publicKey);
    }

    /** The participant of a key whose hello names none. */
    String ownerOf(String publicKey) {
        RegisteredKey key = keys.get(publicKey);
        return key == null ? genesis.operator() : key.ownerName();
    }

    KeyPrincipal principal(String name, String publicKey, long token) {
        return new KeyPrincipal(
                name, publicKey, bootstrapKeys.contains(publicKey) && !keys.containsKey(publicKey), token);
    }

    RejectReason admit(String name) {
        return areKeysRequired || owners.contains(name) ? RejectReason.KEY_REQUIRED : RejectReason.NONE;
    }

    RejectReason admit(KeyPrincipal principal) {
        return principal.isBootstrap() && !bootstrapKeys.contains(principal.publicKey())
                ? RejectReason.UNKNOWN_KEY
                : RegisteredKey.admit(principal, keys.get(principal.publicKey()));
    }

    RejectReason admitReader(String publicKey) {
        RegisteredKey key = keys.get(publicKey);
        if (isNodeKey(publicKey) || key == null && bootstrapKeys.contains(publicKey)) {
            return RejectReason.NONE;
        }
        if (key == null || key.isRevoked()) {
            return key == null ? RejectReason.UNKNOWN_KEY : RejectReason.KEY_REVOKED;
        }
        return (key.roles() & KeyRole.VIEW.bit()) == 0 ? RejectReason.MISSING_ROLE : RejectReason.NONE;
    }

    boolean isAdministrator(String publicKey) {
        RegisteredKey key = keys.get(publicKey);
        return key == null ? bootstrapKeys.contains(publicKey) : key.isOperatorAdmin();
    }

    /**
     * Why a key, which may be null, gets no status or no snapshot; {@code NONE} where it does. Refusals are counted. Only a key
     * that would be admitted has its signature checked.
     */
    public RejectReason admitOperation(String publicKey, boolean isSnapshot, BooleanSupplier isSigned) {
        if (!areKeysRequired) {
            return RejectReason.NONE;
        }
        RejectReason reason = publicKey == null ? RejectReason.KEY_REQUIRED : admitReader(publicKey);
        if (reason == RejectReason.NONE || reason == RejectReason.MISSING_ROLE) {
            boolean mayAsk =
                    isAdministrator(publicKey) || isNodeKey(publicKey) || reason == RejectReason.NONE && !isSnapshot;
            reason = mayAsk ? RejectReason.NONE : RejectReason.MISSING_ROLE;
        }
        if (reason == RejectReason.NONE && !isSigned.getAsBoolean()) {
            reason = RejectReason.BAD_SIGNATURE;
        }
        if (reason != RejectReason.NONE) {
            onRefused(
                    (isSnapshot ? "a snapshot to " : "its status to ")
                            + (publicKey == null ? "a client without a key" : "the key " + publicKey),
                    reason,
                    System.currentTimeMillis());
        }
        return reason;
    }

    /** Counts every refusal, and logs one a second. */
    void onRefused(String who, RejectReason reason, long nowMs) {
        refusals.incrementAndGet(reason.ordinal());
        if (nowMs >= quietUntilMs) {
            quietUntilMs = nowMs + TimeUnit.SECONDS.toMillis(1);
            warnings.accept("rejected " + who + ": " + reason);
        }
    }

    public long refusals(RejectReason reason) {
        return refusals.get(reason.ordinal());
    }

    /** Counts every message that was dropped because of its sender, and logs one a second. */
    void onForeignMessage(Image from, String why, long number) {
        foreignMessages.incrementAndGet();
        long nowNs = System.nanoTime();
        if (nowNs - foreignQuietUntilNs >= 0) {
            foreignQuietUntilNs = nowNs + TimeUnit.SECONDS.toNanos(1);
            warnings.accept("dropped a message from " + from.sourceIdentity() + ": " + why + " " + number);
        }
    }

    /** Messages that were dropped because they came in another's name. */
    public long foreignMessages() {
        return foreignMessages.get();
    }

    /** Connections, their keys or the leader have changed. On the service's thread. */
    public void sweepSoon() {
        isSweepDue = true;
    }

    /**
     * Lets a leader close the connections that it would not admit now; the closes reach the others through the log. On the
     * service's thread.
     */
    public void sweep(Cluster cluster) {
        if (isSweepDue && cluster.role() == Cluster.Role.LEADER) {
            isSweepDue = false;
            Map<Long, byte[]> ofNodes = new HashMap<>();
            // Clients learn of a retirement when they connect again, and then try their other addresses.
            boolean closesClients = !hasAnnouncedRetirement && fence.stated().isRetired();
            for (ClientSession session : List.copyOf(cluster.clientSessions())) {
                if (NodePrincipal.isReserved(new String(session.encodedPrincipal(), StandardCharsets.US_ASCII))) {
                    ofNodes.put(session.id(), session.encodedPrincipal());
                }
                // A leader of release 0.5.0 may have admitted a client that is too old.
                boolean isUnwanted = closesClients || StatedSchema.isTooOld(session.responseChannel());
                boolean mustGo =
                        isUnwanted && !ofNodes.containsKey(session.id()) || !mayStay(session.encodedPrincipal());
                if (mustGo && !cluster.closeClientSession(session.id())) {
                    isSweepDue = true;
                }
            }
            nodePrincipals = ofNodes;
            hasAnnouncedRetirement |= closesClients && !isSweepDue;
        }
    }

    /** The principal of a node's own connection, as of this leader's last sweep; null for any other connection. */
    byte[] nodePrincipal(long connectionId) {
        return nodePrincipals.get(connectionId);
    }

    boolean mayStay(byte[] principal) {
        KeyPrincipal proof = KeyPrincipal.decode(new UnsafeBuffer(principal), 0, principal.length);
        if (!genesis.rules().has(Rules.Feature.KEYS)) {
            return proof == null;
        }
        if (proof != null) {
            return admit(proof) == RejectReason.NONE;
        }
        String name = new String(principal, StandardCharsets.US_ASCII);
        return NodePrincipal.isReserved(name) || admit(name) == RejectReason.NONE;
    }
}
