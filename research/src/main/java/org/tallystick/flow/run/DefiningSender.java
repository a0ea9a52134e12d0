package org.tallystick.flow.run;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.agrona.collections.IntArrayList;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowRow;

/**
 * A sender that defines the accounts and participants which rows name. After a closure, the next use of a name defines another.
 *
 * @param <E> what a definition may throw
 */
@InternalApi
public abstract class DefiningSender<E extends Exception> extends RowSender {
    private static final String CLOSE_ACCOUNT = "CLOSE_ACCOUNT";

    private final IntArrayList accountIds = new IntArrayList();
    private final BitSet closedAccounts = new BitSet();
    private final Map<String, Integer> participantIds;
    private final Set<String> closedParticipants = new HashSet<>();

    protected DefiningSender(ExchangeCommands session) {
        this(session, FlowNumbers.FIRST);
    }

    DefiningSender(ExchangeCommands session, FlowNumbers numbers) {
        super(session, numbers);
        participantIds = new HashMap<>(numbers.participantsBefore());
    }

    /** Defines the flow's account of this index, and returns its id. */
    protected abstract int newAccount(int index) throws E;

    /** Defines a trader, and returns its id. */
    protected abstract int newParticipant(String name) throws E;

    /** Defines those of the flow's first accounts that it has not defined yet. */
    public final void defineAccounts(int count) throws E {
        while (accountIds.size() < count) {
            accountIds.addInt(newAccount(accountIds.size()));
        }
    }

    /** The id of the open participant with this name, which it defines if there is none. */
    public final int participant(String name) throws E {
        if (closedParticipants.remove(name) || !participantIds.containsKey(name)) {
            participantIds.put(name, newParticipant(name));
        }
        return participantIds.get(name);
    }

    /** Defines what a row needs, before it is sent. A cancel or a closure needs nothing. */
    public final void defineFor(FlowRow row) throws E {
        if (row.action == FlowAction.NEW || row.action == FlowAction.QUOTE) {
            reopen(row.account);
        } else if (row.command != null && !isClosure(row)) {
            for (CommandParameter each : row.command.definition().parameters()) {
                if (row.participant(each) != null) {
                    participant(row.participant(each));
                } else if (each.kind() == FieldKind.ACCOUNT && row.command.number(each) != OperatorCommand.ABSENT) {
                    reopen((int) row.command.number(each) - 1);
                }
            }
        }
    }

    private void reopen(int account) throws E {
        if (closedAccounts.get(account)) {
            closedAccounts.clear(account);
            accountIds.setInt(account, newAccount(account));
        }
    }

    /** Whether the caller must await a row's result, and call {@link #onClosed} if it was applied. */
    public static boolean isClosure(FlowRow row) {
        return row.command != null
                && (CLOSE_ACCOUNT.equals(row.actionWord()) || "CLOSE_PARTICIPANT".equals(row.actionWord()));
    }

    /** Frees the name that a closure has ended. */
    public final void onClosed(FlowRow row) {
        if (CLOSE_ACCOUNT.equals(row.actionWord())) {
            closedAccounts.set(row.indexOf(FieldKind.ACCOUNT));
        } else {
            closedParticipants.add(row.participant(row.command.definition().first(FieldKind.PARTICIPANT)));
        }
    }

    @Override
    protected final int accountId(int index) {
        return index < accountIds.size() ? accountIds.getInt(index) : Integer.MAX_VALUE;
    }

    @Override
    protected final int participantId(String name) {
        return participantIds.getOrDefault(name, super.participantId(name));
    }
}
