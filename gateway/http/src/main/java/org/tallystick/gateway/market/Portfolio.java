package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Id;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportColumn.Text;
import org.tallystick.client.market.MarketReplica;
import org.tallystick.client.protection.Owner;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.types.TraderStatus;

/** The private data of one participant. */
final class Portfolio {
    private static final int MAX_IN_SNAPSHOT = 50_000;

    final int id;
    final OpenOrders open = new OpenOrders();
    final TreeMap<Long, AlertInfo> alerts = new TreeMap<>();
    final ItemChannel<Report> reports;
    final TradeChannel<OwnFill> fills;
    final Blocks blocks = new Blocks();

    /** Names by id. */
    final Map<Integer, String> sessions = new HashMap<>();

    final Accounts holdings;
    final ItemChannel<MarginEvent> marginEvents;
    final ItemChannel<MmpTrigger> mmpTriggers;
    private final EventRow definition;

    private final List<Party.Holding> accounts = new ArrayList<>();
    private Party party;
    private int roles;
    private List<Integer> represented;

    /**
     * The channel number of the last report, {@code reportSeq} in JSON. It counts the events of orders and alerts. Unlike
     * the drop copy number, it leaves out cancel rejects and mass cancel reports, which the channel does not carry.
     */
    private long channelSeq;

    Portfolio(
            EventRow definition,
            MarketReplica replica,
            Recent.Room reportRoom,
            Recent.Room fillRoom,
            Recent.Room marginRoom,
            Recent.Room mmpRoom,
            RecentTrades recent) {
        this.definition = definition;
        id = definition.get(Id.PARTICIPANT_ID);
        onRoles(definition);
        holdings = new Accounts(replica);
        marginEvents = new ItemChannel<>(
                "events",
                new Recent<>(
                        marginRoom,
                        ItemChannel.IN_SNAPSHOT,
                        event -> event.row().seq()),
                MarginEvent::json);
        mmpTriggers = new ItemChannel<>(
                "triggers", new Recent<>(mmpRoom, ItemChannel.IN_SNAPSHOT, MmpTrigger::seq), MmpTrigger::json);
        reports = new Reports(reportRoom);
        fills = new TradeChannel<>("fills", fillRoom, OwnFill::trade, OwnFill::json, recent);
    }

    boolean isOperator() {
        return party().has(NameDirectory.Role.OPERATOR);
    }

    /** Takes its definition or a change. */
    void onRoles(EventRow row) {
        roles = NameDirectory.Role.bits(
                words(row.get(Text.ROLES)).map(NameDirectory.Role::valueOf).toList());
        represented = words(row.get(Text.REPRESENTS)).map(Integer::valueOf).toList();
        party = null;
    }

    private static Stream<String> words(String text) {
        return text == null || text.isEmpty() ? Stream.empty() : Stream.of(text.split(" "));
    }

    void closeAccount(int accountId, long seq) {
        accounts.removeIf(account -> account.id() == accountId);
        party = null;
        holdings.close(accountId, seq);
        Owner owner = new Owner(party().id(), accountId, Owner.NO_ID);
        boolean wasFrozen = blocks.frozen.remove(owner);
        if (blocks.statuses.remove(owner) != null || wasFrozen) {
            blocks.changedSeq = seq;
        }
    }

    void retire() {
        reports.items.retire();
        fills.retire();
        marginEvents.items.retire();
        mmpTriggers.items.retire();
    }

    Party party() {
        if (party == null) {
            party = new Party(id, definition.get(Text.NAME), roles, represented, List.copyOf(accounts));
        }
        return party;
    }

    void onAccount(EventRow row) {
        accounts.add(new Party.Holding(row.get(Id.ACCOUNT_ID), row.get(Text.NAME)));
        party = null;
    }

    /** Takes an order after each of its events. */
    void report(OrderInfo order) {
        Report.LAYOUT.pack(new Report(++channelSeq, order, null), reports.items);
    }

    void onFill(OwnFill fill) {
        fills.items.add(fill);
        if (!fill.asset().isDerivative()) {
            holdings.of(fill.accountId()).onFill(fill);
        }
    }

    void onFinal(OwnFill fill) {
        Holdings account = holdings.find(fill.accountId());
        if (account != null) {
            account.onFinal(fill);
        }
    }

    /** Takes the asset's recent trades that still stand. In a derivative, the exchange books the opposite trade. */
    void onBust(EventRow bust, OwnFill busted, List<EventRow> standing) {
        fills.onBust(bust, busted);
        if (!busted.asset().isDerivative()) {
            if (busted.trade().equals(bust)) {
                holdings.of(busted.accountId()).onBustOfSettled(busted);
            }
            holdings.of(busted.accountId()).onBust(bust, busted.asset(), standing);
        }
    }

    /** Names the participant, and the account or session of it that a limit or block is for. */
    ObjectNode named(Owner owner) {
        ObjectNode json = Sparse.object().put("participant", party().name());
        if (owner.sessionId() != Owner.NO_ID) {
            json.put("session", sessions.get(owner.sessionId())).put("sessionID", owner.sessionId());
        }
        accounts.stream()
                .filter(account -> account.id() == owner.accountId())
                .forEach(account -> json.put("account", account.name()).put("accountID", account.id()));
        return json;
    }

    /** Says how many reports it has had before the market's history. */
    void beginAfter(long reportSeq) {
        channelSeq = reportSeq;
    }

    /** Saves all but its definitions and its open orders. */
    void save(Capture out) {
        out.numbers(channelSeq, blocks.changedSeq)
                .all(alerts.values(), Format.ALERT)
                .numbers(blocks.statuses.size());
        blocks.statuses.forEach(
                (owner, status) -> out.numbers(owner.participantId(), owner.accountId(), owner.sessionId())
                        .one(status.name(), Format.TEXT));
        reports.items.save(out, Report.FORMAT);
        fills.save(out, Format.FILL);
        marginEvents.items.save(out, MarginEvent.FORMAT);
        holdings.save(out);
    }

    void load(StateInput in) {
        channelSeq = in.number();
        blocks.changedSeq = in.number();
        in.all(Format.ALERT).forEach(alert -> alerts.put(alert.alertId(), alert));
        for (int left = in.integer(); left > 0; left--) {
            blocks.statuses.put(new Owner(in.integer(), in.integer(), in.integer()), TraderStatus.valueOf(in.text()));
        }
        reports.items.load(in, Report.FORMAT);
        fills.load(in, Format.FILL);
        marginEvents.items.load(in, MarginEvent.FORMAT);
        holdings.load(in);
    }

    void onAlert(AlertInfo alert) {
        if (alert.status().equals("SET")) {
            alerts.put(alert.alertId(), alert);
        } else {
            alerts.remove(alert.alertId());
        }
        reports.items.add(new Report(++channelSeq, null, alert));
    }

    private final class Reports extends ItemChannel<Report> {
        Reports(Recent.Room room) {
            super("reports", new Recent<>(room, IN_SNAPSHOT, Report.LAYOUT), Report::json);
        }

        @Override
        public void snapshot(ObjectNode message) {
            // Each order becomes JSON only while it is written: a tree of all would take ten times their text.
            message.putPOJO("orders", open.first(Integer.MAX_VALUE, order -> true));
            ArrayNode waiting = message.put("reportSeq", channelSeq).putArray("alerts");
            alerts.values().forEach(alert -> waiting.add(alert.json()));
        }

        @Override
        public boolean isTooLarge() {
            return open.size() + alerts.size() > MAX_IN_SNAPSHOT;
        }
    }

    /** Who of the participant is blocked, killed or frozen. Every message has all of them. */
    final class Blocks implements Channel {
        private final Map<Owner, TraderStatus> statuses = new LinkedHashMap<>();
        private final Set<Owner> frozen = new TreeSet<>(Comparator.comparingInt(Owner::accountId));
        private long changedSeq;

        void onFreeze(EventRow row) {
            changedSeq = row.seq();
            Owner owner = new Owner(row.get(Id.PARTICIPANT_ID), idOrNone(row, Id.ACCOUNT_ID), Owner.NO_ID);
            if (row.get(Numeric.FROZEN) == 0) {
                frozen.remove(owner);
            } else {
                frozen.add(owner);
            }
        }

        void onStatus(EventRow row) {
            changedSeq = row.seq();
            Owner owner =
                    new Owner(row.get(Id.PARTICIPANT_ID), idOrNone(row, Id.ACCOUNT_ID), idOrNone(row, Id.SESSION_ID));
            TraderStatus status = TraderStatus.valueOf(row.get(Text.STATUS));
            statuses.compute(owner, (same, before) -> status == TraderStatus.ACTIVE ? null : status);
        }

        private static int idOrNone(EventRow row, Id column) {
            return row.get(column) == 0 ? Owner.NO_ID : row.get(column);
        }

        @Override
        public long seq() {
            return changedSeq;
        }

        @Override
        public long update(ObjectNode message, long afterSeq) {
            ArrayNode array = message.putArray("blocks");
            statuses.forEach((owner, status) -> array.add(named(owner).put("status", status.name())));
            frozen.forEach(owner -> message.withArrayProperty("freezes").add(named(owner)));
            return changedSeq;
        }
    }
}
