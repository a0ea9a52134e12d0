package org.tallystick.engine.session;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.engine.risk.Quotas;

/**
 * The open connections, in order of their id, which is never given twice. One that opens while the bound is reached
 * stays unknown, also after others have closed.
 */
public final class Connections {
    public static final int BOUND_BEFORE_GENESIS = 64;

    /**
     * Connections of the cluster's own nodes, which are bounded apart from the clients': with all of these taken, no
     * client can keep a node from being heard. Room for two of each, for one may open before its predecessor is closed.
     */
    public static final int BOUND_OF_NODES = 2 * (MessageLimits.MAX_MEMBER_ID + 1);

    /** Connections that operators may have beyond the bound, under rules with shares. */
    static final int ROOM_FOR_OPERATORS = 8;

    private final KeyRing keys = new KeyRing();
    private final Tokens tokens = new Tokens();
    private Quotas shares = new Quotas();
    private Participants participants = new Participants(0);
    private int bound = BOUND_BEFORE_GENESIS;
    private Connection[] inOrder = new Connection[16];
    private int count;
    private int nodeCount;

    /** The keys with which connections may be opened. */
    public KeyRing keys() {
        return keys;
    }

    /** The API tokens, with which gateways let their users in. */
    public Tokens tokens() {
        return tokens;
    }

    /** Role bits of a connection that is known. */
    public int roles(long connectionId) {
        return get(connectionId).roles;
    }

    /** Bounds the connections open at once, as the genesis says; those beyond it that are open already stay open. */
    public void bound(int maxConnections) {
        this.bound = maxConnections;
    }

    /** From now on the bound, and that of the keys, is shared among these participants. */
    public void share(Quotas reserve, Participants among) {
        shares = reserve;
        participants = among;
    }

    Quotas quotas() {
        return shares;
    }

    /** A connection was opened; a principal that is no name may attach nothing. False where the bound keeps it out. */
    public boolean open(long connectionId, DirectBuffer principal, int offset, int length) {
        return open(connectionId, NameRules.read(principal, offset, length));
    }

    boolean open(long connectionId, String name) {
        boolean isOfANode = NodePrincipal.memberIdOf(name) != NodePrincipal.NOT_A_NODE;
        if (isOfANode ? nodeCount >= BOUND_OF_NODES : !hasRoomFor(name)) {
            return false;
        }
        add(connectionId, name);
        return true;
    }

    /** Names that are no participant's have one share together, for there is no end of them. */
    private boolean hasRoomFor(String name) {
        int used = count - nodeCount;
        if (used < shares.common(bound)) {
            return true;
        }
        Participant owner = participants.byName(name);
        if (NodePrincipal.isReserved(name) || owner != null && (owner.roles() & Participant.OPERATOR) != 0) {
            return used < bound + roomForOperators();
        }
        int own = count(owner == null ? this::isStranger : name::equals);
        return shares.allows(bound, used, own, 1);
    }

    private boolean isStranger(String name) {
        return participants.byName(name) == null && !NodePrincipal.isReserved(name);
    }

    private int roomForOperators() {
        return shares.isInForce() ? ROOM_FOR_OPERATORS : 0;
    }

    void add(long connectionId, String principal) {
        int found = find(connectionId);
        if (found >= 0 || connectionId == Session.NO_CONNECTION) {
            throw new IllegalStateException("connection " + connectionId + " cannot be opened");
        }
        int index = -found - 1;
        if (count == inOrder.length) {
            inOrder = Arrays.copyOf(inOrder, count * 2);
        }
        System.arraycopy(inOrder, index, inOrder, index + 1, count - index);
        inOrder[index] = new Connection(connectionId, principal);
        nodeCount += inOrder[index].isOfANode() ? 1 : 0;
        count++;
    }

    /** Takes out a connection that has no sessions; with sessions, {@link Sessions#onClose} does. */
    public void close(long connectionId) {
        remove(connectionId);
    }

    /** Takes a connection out and answers it, or null where it was not known. */
    Connection remove(long connectionId) {
        int index = find(connectionId);
        if (index < 0) {
            return null;
        }
        Connection connection = inOrder[index];
        System.arraycopy(inOrder, index + 1, inOrder, index, count - index - 1);
        inOrder[--count] = null;
        nodeCount -= connection.isOfANode() ? 1 : 0;
        return connection;
    }

    private int find(long connectionId) {
        int low = 0;
        int high = count - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long id = inOrder[middle].id();
            if (id == connectionId) {
                return middle;
            }
            if (id < connectionId) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -low - 1;
    }

    Connection get(long connectionId) {
        int index = find(connectionId);
        return index < 0 ? null : inOrder[index];
    }

    /** Whether a connection is open and was taken in. */
    public boolean isKnown(long connectionId) {
        return find(connectionId) >= 0;
    }

    /** The node that speaks on a connection, {@link NodePrincipal#NOT_A_NODE} where somebody else does, or nobody. */
    public int memberId(long connectionId) {
        Connection connection = get(connectionId);
        return connection == null ? NodePrincipal.NOT_A_NODE : connection.memberId();
    }

    /** The name that was authenticated on a connection that is known. */
    public String principal(long connectionId) {
        return get(connectionId).principal();
    }

    /** Whether every member of the cluster has a connection open that states this version of the rules, or a newer one. */
    public boolean doAllMembersKnow(int rulesVersion) {
        BitSet ready = new BitSet();
        int members = 1;
        for (int i = 0; i < count; i++) {
            NodePrincipal.KnownRules stated = NodePrincipal.KnownRules.of(inOrder[i].principal());
            if (stated != null) {
                members = Math.max(members, stated.memberCount());
                ready.set(stated.memberId(), stated.rulesVersion() >= rulesVersion);
            }
        }
        return ready.cardinality() >= members;
    }

    /** Keeps a statement for as long as its connection is open, which is a node's. */
    public void state(NodeMemory memory) {
        get(memory.connectionId()).memory = memory;
    }

    /** The statements in force, oldest connection first. */
    public List<NodeMemory> memories() {
        List<NodeMemory> stated = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (inOrder[i].memory != null) {
                stated.add(inOrder[i].memory);
            }
        }
        return stated;
    }

    /** The statement on a member's newest connection, or null. An older one may be from before a restart. */
    public NodeMemory memoryOf(int memberId) {
        int i = count - 1;
        while (i >= 0 && inOrder[i].memberId() != memberId) {
            i--;
        }
        return i < 0 ? null : inOrder[i].memory;
    }

    public void forgetMemories() {
        for (int i = 0; i < count; i++) {
            inOrder[i].memory = null;
        }
    }

    /** How many of the connections that are known have such a principal. */
    public int count(Predicate<String> principal) {
        int found = 0;
        for (int i = 0; i < count; i++) {
            found += principal.test(inOrder[i].principal()) ? 1 : 0;
        }
        return found;
    }

    public int count() {
        return count;
    }

    /** The connections that count against the bound of the genesis. */
    public int clientCount() {
        return count - nodeCount;
    }

    /** A connection by its place in the order of ids, from 0. */
    Connection at(int index) {
        return inOrder[index];
    }

    /** Most connections that can be open, whenever they were opened. */
    int greatestCount() {
        return Math.max(bound + roomForOperators(), BOUND_BEFORE_GENESIS) + BOUND_OF_NODES;
    }
}
