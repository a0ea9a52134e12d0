package org.tallystick.terminal.keys;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.SessionLease;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.KeyReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.embedded.RemoteExchange;
import org.tallystick.terminal.console.ConnectionOptions;
import org.tallystick.terminal.console.UsageErrors;

/** A session that asks about keys, one request at a time. A refusal is thrown, with what to do about it. */
final class KeySession implements SessionListener, AutoCloseable {
    private final ConnectionOptions options;
    private final RemoteExchange exchange;
    private final KeyTable table = new KeyTable();
    private final Map<String, Boolean> seesAllByName = new TreeMap<>();
    private String self;
    private SessionLease lease;
    private ExchangeConnection connection;
    private ExchangeSession session;
    private RejectReason answer;
    private int entityId;
    private Listing listing;

    KeySession(ConnectionOptions options) {
        this.options = options;
        this.exchange = options.open();
    }

    /** False where the exchange is empty and stays so. */
    boolean attach(boolean givesGenesis) {
        self = options.participant(exchange);
        if (givesGenesis) {
            options.ensureGenesis(exchange);
        }
        lease = exchange.leaseSession("keys");
        connection = exchange.connect(self, new ConnectionListener() {
            @Override
            public void onConnectionMessageReject(MessageRejectDecoder reject) {
                answer = reject.reason();
            }
        });
        session = connection.openSession(SessionConfig.of(self, lease.name()), this);
        // With the clock of a flow a command needs a time; this one moves nothing.
        session.transactTimeNs(0);
        await(() -> session.isEstablished() || answer != null);
        if (!session.isEstablished() && answer != RejectReason.NO_GENESIS) {
            throw refusal("no session as " + self, "");
        }
        return session.isEstablished();
    }

    KeyTable list() {
        entityId = 1;
        while (entityId > 0) {
            if (!ask(() -> session.listKeys(entityId))) {
                throw refusal("no list of keys", "");
            }
        }
        return table;
    }

    void register(String participant, String client, VerifyingKey key, Set<KeyRole> roles) {
        if (ask(() -> session.registerKey(participant, client, key, roles))) {
            return;
        }
        String hint = "";
        if (answer == RejectReason.UNKNOWN_PARTICIPANT) {
            listParticipants();
            hint = UsageErrors.similar(participant, seesAllByName.keySet())
                    .map(name -> ". Did you mean " + name + "?")
                    .orElse("");
            answer = RejectReason.UNKNOWN_PARTICIPANT;
        }
        throw refusal("key " + key.fingerprint() + " is not registered for " + participant + "/" + client, hint);
    }

    /** Whether the list has every key of the exchange. */
    boolean seesAll() {
        if (!session.isEstablished()) {
            return true;
        }
        listParticipants();
        return seesAllByName.getOrDefault(self, false);
    }

    private void listParticipants() {
        listing = session.listing().begin(ListKind.PARTICIPANTS);
        do {
            ask(listing::requestPage);
        } while (answer == RejectReason.NONE && !listing.isComplete());
    }

    void revoke(VerifyingKey key) {
        try {
            if (!ask(() -> session.revokeKey(key))) {
                throw refusal("key " + key.fingerprint() + " is not revoked", "");
            }
        } catch (AccessRefusedException e) {
            // A key that revokes itself is cut off before the answer.
            if (e.reason() != RejectReason.KEY_REVOKED
                    || !key.equals(exchange.key().publicKey())) {
                throw e;
            }
        }
    }

    private boolean ask(LongSupplier request) {
        answer = null;
        await(() -> request.getAsLong() > 0);
        await(() -> answer != null);
        return answer == RejectReason.NONE;
    }

    private void await(BooleanSupplier condition) {
        IdleStrategy idle = exchange.idleStrategy();
        long deadlineNs = System.nanoTime() + options.timeout().toNanos();
        while (!condition.getAsBoolean()) {
            if (connection.refusal() != null) {
                throw connection.refusal();
            }
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new IllegalStateException(
                        "no answer within " + options.timeout().toSeconds() + " s; the command is safe to repeat");
            }
            idle.idle(connection.poll());
        }
    }

    private IllegalStateException refusal(String what, String hint) {
        String why = switch (answer) {
            case UNKNOWN_PARTICIPANT -> "there is no such participant; 'tally participant add' makes one";
            case KEY_REQUIRED -> "this needs a key with the role admin; give it with --key";
            case MISSING_ROLE -> "your key needs the role admin, and every role that it gives";
            case NOT_AUTHORIZED -> "only an operator's admin key may do this for another participant";
            case KEY_REVOKED -> "it was revoked, for ever; 'tally keys new' makes another";
            case DUPLICATE_ID -> "it is registered with another participant, client or roles; make a new key";
            case TOO_MANY_KEYS -> "this client has two live keys; revoke one, or name another --client";
            case LAST_ADMIN_KEY -> "no admin would be left; first register another admin key for an operator";
            case UNSUPPORTED_RULES, UNKNOWN_TEMPLATE -> "keys need version 2 of the rules: 'tally cluster upgrade'";
            default -> "the exchange refused";
        };
        return new IllegalStateException(what + ": " + why + " (" + answer + ")" + hint);
    }

    @Override
    public void onKeyReport(KeyReportDecoder report) {
        table.onKeyReport(report);
    }

    @Override
    public void onListedParticipant(ListedParticipantDecoder participant) {
        seesAllByName.put(
                participant.name(),
                participant.roles().operator() || participant.roles().auditor());
    }

    @Override
    public void onListEnd(ListEndDecoder end) {
        listing.advance(end);
        answer = RejectReason.NONE;
    }

    @Override
    public void onAdminReport(AdminReportDecoder report) {
        answer = report.reason();
        entityId = report.entityId();
    }

    @Override
    public void onMessageReject(MessageRejectDecoder reject) {
        answer = reject.reason();
    }

    @Override
    public void onRefused(RejectReason reason) {
        answer = reason;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(connection, exchange, lease);
    }
}
