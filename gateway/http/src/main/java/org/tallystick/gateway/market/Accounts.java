package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.client.market.MarketReplica;

/** The {@link Holdings} of a participant, and the channels of their balances and positions. */
final class Accounts {
    /** Stands for all accounts of the participant. */
    static final int ALL = 0;

    /** The market waits while a message or a page is computed, so they have about this many rows of the ledger at most. */
    private static final int MAX_ROWS = 5_000;

    // Of all accounts together. Each Holdings keeps them up to date.
    final Span transfers = new Span();
    final Span marginEvents = new Span();
    long balancesSeq;
    long positionsSeq;
    int computedRows;

    /** An update cannot express that a row has gone, so a reader before these events gets a snapshot. */
    long closedSeq;

    long redefinedSeq;

    private final NavigableMap<Integer, Holdings> byId = new TreeMap<>();
    private final MarketReplica replica;
    private final View allBalances = new View(false, ALL);
    private final View allPositions = new View(true, ALL);

    Accounts(MarketReplica replica) {
        this.replica = replica;
    }

    Holdings of(int accountId) {
        return byId.computeIfAbsent(accountId, id -> new Holdings(id, this, replica));
    }

    Stream<Holdings> all() {
        return byId.values().stream();
    }

    /** Null for an account that is closed, or has had nothing yet. */
    Holdings find(int accountId) {
        return byId.get(accountId);
    }

    void close(int accountId, long seq) {
        Holdings closed = byId.remove(accountId);
        if (closed != null && (closed.moneySeq > 0 || closed.positionsSeq() > 0)) {
            computedRows -= closed.computedRows();
            closedSeq = seq;
            redefinedSeq = seq;
        }
    }

    /** An instrument was renamed or delisted. */
    void redefine(Asset asset, long seq) {
        for (Holdings holdings : byId.values()) {
            if (holdings.redefine(asset)) {
                redefinedSeq = seq;
            }
        }
    }

    void save(Capture out) {
        out.numbers(balancesSeq, positionsSeq, computedRows, byId.size());
        byId.forEach((id, holdings) -> holdings.save(out.numbers(id)));
        transfers.save(out);
        marginEvents.save(out);
    }

    void load(StateInput in) {
        balancesSeq = in.number();
        positionsSeq = in.number();
        computedRows = in.integer();
        for (int left = in.integer(); left > 0; left--) {
            of(in.integer()).load(in);
        }
        transfers.load(in);
        marginEvents.load(in);
    }

    View balances(int accountId) {
        return accountId == ALL ? allBalances : new View(false, accountId);
    }

    View positions(int accountId) {
        return accountId == ALL ? allPositions : new View(true, accountId);
    }

    /** The balances or the positions of one account, or of all. */
    final class View implements Channel {
        private final boolean isOfPositions;
        private final int accountId;

        private View(boolean isOfPositions, int accountId) {
            this.isOfPositions = isOfPositions;
            this.accountId = accountId;
        }

        @Override
        public long seq() {
            if (accountId == ALL) {
                return Math.max(gapSeq(), isOfPositions ? positionsSeq : balancesSeq);
            }
            Holdings holdings = find(accountId);
            return Math.max(
                    gapSeq(), holdings == null ? 0 : isOfPositions ? holdings.positionsSeq() : holdings.moneySeq);
        }

        private long gapSeq() {
            return isOfPositions ? redefinedSeq : closedSeq;
        }

        @Override
        public long update(ObjectNode message, long afterSeq) {
            put(message, afterSeq, ALL, Integer.MAX_VALUE);
            return seq();
        }

        /** The accounts after one, and {@code next} if they do not all fit. */
        ObjectNode page(int afterAccountId) {
            ObjectNode json = Sparse.object().put("seq", seq());
            put(json, -1, afterAccountId, MAX_ROWS);
            return json;
        }

        private void put(ObjectNode message, long afterSeq, int afterAccountId, int mostRows) {
            ArrayNode array = message.putArray(isOfPositions ? "positions" : "balances");
            NavigableMap<Integer, Holdings> wanted = accountId == ALL
                    ? byId.tailMap(afterAccountId, false)
                    : byId.subMap(accountId, true, accountId, true);
            int rows = 0;
            for (Map.Entry<Integer, Holdings> account : wanted.entrySet()) {
                if (rows >= mostRows) {
                    message.put("next", wanted.lowerKey(account.getKey()));
                    return;
                }
                Holdings holdings = account.getValue();
                rows += holdings.computedRows();
                if (isOfPositions && holdings.positionsSeq() > afterSeq) {
                    holdings.putPositions(array, afterSeq);
                } else if (!isOfPositions && holdings.moneySeq > afterSeq) {
                    holdings.putBalances(array);
                }
            }
        }

        @Override
        public boolean canContinue(long afterSeq) {
            return !isTooLarge() && afterSeq >= gapSeq();
        }

        @Override
        public String gap(long afterSeq) {
            return afterSeq < gapSeq() ? REDEFINED : Channel.super.gap(afterSeq);
        }

        @Override
        public boolean isTooLarge() {
            return accountId == ALL && computedRows > MAX_ROWS;
        }

        @Override
        public boolean isComputed() {
            return computedRows > 0;
        }
    }
}
