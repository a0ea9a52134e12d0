package org.tallystick.terminal.money;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.client.EventHandler;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.StatementEntry;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.events.DebtChangedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.Topic;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.terminal.desk.LiquidationNotice;
import org.tallystick.terminal.desk.OwnPast;

/**
 * Collects the newest rows of a statement, and the liquidations and debts beside them. Events come in {@link Part}s: a part is read
 * forwards, but the parts may be read from the newest back.
 */
final class StatementRows {
    private static final Comparator<Kept> BY_RANK = Comparator.comparingLong(kept -> kept.row.rank());

    /** The wanted rows that are older than the kept ones, as far as they were read. */
    long earlierRows;

    /** Of the first event that was read. */
    long firstTimeNs = Long.MAX_VALUE;

    /** Whether a liquidation or an expiry was in an instrument that is no longer listed. */
    boolean lacksClosings;

    private final StatementFilter filter;
    private final int most;
    private final long lastRowSeq;
    private final Queue<Kept> newest = new PriorityQueue<>(BY_RANK);
    private final NavigableMap<Long, Closing> closings = new TreeMap<>();
    private final NavigableMap<Long, DebtRow> debts = new TreeMap<>();
    private final Map<Integer, String> delisted = new HashMap<>();

    /** By account and asset: the hold before the oldest part that has moved it. */
    private final Map<Long, BigDecimal> earlierHolds = new HashMap<>();

    /** A liquidation, deleveraging or expiry, which need not move money. */
    record Closing(long seq, long timeNs, LiquidationNotice notice, ClearedInstrument instrument) {}

    /** An account's hold of an asset within a part. */
    private static final class Hold {
        private final int accountId;
        private final Asset asset;
        private BigDecimal atBegin;

        /** Since the part began, in the asset's smallest unit. */
        private long moved;

        Hold(int accountId, Asset asset, BigDecimal atBegin) {
            this.accountId = accountId;
            this.asset = asset;
            this.atBegin = atBegin;
        }
    }

    /** A row whose balance lacks the hold, which may be known only at the end of its part. */
    private record Kept(StatementRow row, Hold hold, long moved) {}

    /** Events after the last one give no rows, so that all parts and participants end alike. */
    StatementRows(StatementFilter filter, int most, long lastRowSeq) {
        this.lastRowSeq = lastRowSeq;
        this.filter = filter;
        this.most = most;
    }

    /** The oldest first. */
    List<StatementRow> rows() {
        return newest.stream().sorted(BY_RANK).map(this::finish).toList();
    }

    List<Closing> closings() {
        return closings.values().stream().filter(it -> isCovered(it.timeNs)).toList();
    }

    List<DebtRow> debts() {
        return debts.values().stream().filter(it -> isCovered(it.timeNs())).toList();
    }

    private boolean isCovered(long timeNs) {
        return earlierRows == 0 || timeNs >= newest.element().row.entry().timeNs();
    }

    private StatementRow finish(Kept kept) {
        StatementRow row = kept.row;
        return new StatementRow(
                row.entry(),
                row.account(),
                row.balance().add(kept.hold.atBegin).add(kept.hold.asset.amount(kept.moved)),
                delisted.getOrDefault(row.entry().instrumentId(), row.symbol()),
                row.otherAccount());
    }

    private void keep(Kept kept) {
        newest.add(kept);
        if (newest.size() > most) {
            newest.remove();
            earlierRows++;
        }
    }

    private <T> void keep(NavigableMap<Long, T> bySeq, long seq, T value) {
        bySeq.put(seq, value);
        if (bySeq.size() > most) {
            bySeq.pollFirstEntry();
        }
    }

    /**
     * A part of the events of some accounts. The feed knows the assets and the names.
     *
     * @param sink takes each row at once, or null to keep the newest. With a sink, the part must begin with the first event, or where
     *     the last {@linkplain Part#end ended} one began
     */
    Part part(
            MarketFeed feed,
            List<NameDirectory.Account> accounts,
            long fromSeq,
            long toSeq,
            Consumer<StatementRow> sink) {
        return new Part(feed, accounts, fromSeq, toSeq, sink == null ? this::keep : kept -> sink.accept(finish(kept)));
    }

    /** Takes the events from one number up to another. */
    final class Part implements EventHandler, OwnPast.RecordHandler {
        private final TransferBookedDecoder transfer = new TransferBookedDecoder();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final Long2ObjectHashMap<Hold> holds = new Long2ObjectHashMap<>();
        private final Int2ObjectHashMap<NameDirectory.Account> accounts = new Int2ObjectHashMap<>();
        private final MarketFeed feed;
        private final long fromSeq;
        private final long toSeq;
        private final Consumer<Kept> taker;
        private long timeNs;
        private long earliestNs = Long.MAX_VALUE;

        private Part(
                MarketFeed feed, List<NameDirectory.Account> wanted, long fromSeq, long toSeq, Consumer<Kept> taker) {
            this.taker = taker;
            this.feed = feed;
            this.fromSeq = fromSeq;
            this.toSeq = toSeq;
            wanted.forEach(account -> accounts.put(account.id(), account));
        }

        /**
         * Works out the holds at the begin, from those at the end. The part must end where the feed stands, or where the last
         * one of its accounts began. A part that begins with the first event needs no such call.
         */
        void end() {
            holds.forEach((key, hold) -> {
                BigDecimal atEnd = earlierHolds.get(key);
                if (atEnd == null) {
                    atEnd = feed.ledger()
                            .balance(hold.accountId, hold.asset.id())
                            .hold();
                }
                hold.atBegin = atEnd.subtract(hold.asset.amount(hold.moved));
                earlierHolds.put(key, hold.atBegin);
            });
        }

        /** Whether nothing before it can change what is shown. Liquidations and debts are shown from the time of the oldest row on. */
        boolean isEarlyEnough() {
            return !isCovered(earliestNs)
                    && fromSeq <= newest.element().row.entry().seq();
        }

        @Override
        public void onBegin(FrameHeaderDecoder frame) {
            onTime(frame.engineTime());
        }

        private void onTime(long nowNs) {
            timeNs = nowNs;
            // The names in a view's past have no time.
            if (nowNs != 0) {
                firstTimeNs = Math.min(firstTimeNs, nowNs);
                earliestNs = Math.min(earliestNs, nowNs);
            }
        }

        @Override
        public void onRecord(long seq, long nowNs, DirectBuffer buffer, int offset, int length) {
            if (header.wrap(buffer, offset).schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
                // A report moves no money, but shows how far back the part reaches.
                earliestNs = Math.min(earliestNs, nowNs);
            } else if (seq == 0) {
                feed.names().learn(header.templateId(), buffer, offset);
            } else {
                onTime(nowNs);
                onEvent(seq, Topic.MONEY.value(), header.templateId(), buffer, offset, length);
            }
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (seq < fromSeq || seq > toSeq) {
                return;
            }
            if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
                transfer.wrapAndApplyHeader(buffer, offset, header);
                onTransfer(seq);
            } else if (templateId == InstrumentDelistedDecoder.TEMPLATE_ID) {
                onDelisted(new InstrumentDelistedDecoder().wrapAndApplyHeader(buffer, offset, header));
            } else if (seq <= lastRowSeq && templateId == DebtChangedDecoder.TEMPLATE_ID) {
                onDebt(seq, new DebtChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            } else if (seq <= lastRowSeq) {
                onClosing(seq, LiquidationNotice.of(templateId, buffer, offset));
            }
        }

        private void onTransfer(long seq) {
            Hold payer = holdOf(transfer.fromLedger(), transfer.fromAccountId());
            Hold payee = holdOf(transfer.toLedger(), transfer.toAccountId());
            if (payer == null && payee == null) {
                return;
            }
            TransferKind kind = transfer.transferKind();
            if (kind == TransferKind.HOLD && payer != null) {
                payer.moved += transfer.amount();
            } else if (kind == TransferKind.RELEASE && payee != null) {
                payee.moved -= transfer.amount();
            }
            if (seq <= lastRowSeq
                    && filter.has(kind, transfer.assetId(), Math.max(0, transfer.instrumentId()), timeNs)) {
                for (StatementEntry entry :
                        StatementEntry.of(transfer, (payer == null ? payee : payer).asset, seq, timeNs)) {
                    Hold hold = entry.amount().signum() < 0 ? payer : payee;
                    if (hold != null) {
                        taker.accept(new Kept(rowOf(entry), hold, hold.moved));
                    }
                }
            }
        }

        /** Null unless that side of the transfer is the cash of a wanted account. */
        private Hold holdOf(LedgerAccount ledger, int accountId) {
            if (ledger != LedgerAccount.CASH || !accounts.containsKey(accountId)) {
                return null;
            }
            long key = (long) accountId << Integer.SIZE | transfer.assetId();
            Hold hold = holds.get(key);
            if (hold == null) {
                hold = new Hold(
                        accountId,
                        feed.ledger().asset(transfer.assetId()),
                        earlierHolds.getOrDefault(key, BigDecimal.ZERO));
                holds.put(key, hold);
            }
            return hold;
        }

        private StatementRow rowOf(StatementEntry entry) {
            int other = entry.otherAccountId();
            return new StatementRow(
                    entry,
                    accounts.get(entry.accountId()),
                    entry.cash(),
                    entry.instrumentId() == 0 ? null : feed.names().symbol(entry.instrumentId()),
                    other == 0
                            ? null
                            : new NameDirectory.Account(other, 0, feed.names().accountName(other)).label());
        }

        /** A feed that began with a later snapshot does not know the symbol. */
        private void onDelisted(InstrumentDelistedDecoder event) {
            if (feed.names().instrument(event.instrumentId()).text() == null) {
                delisted.put(event.instrumentId(), event.symbol());
            }
        }

        private void onDebt(long seq, DebtChangedDecoder event) {
            if (accounts.containsKey(event.accountId())
                    && filter.has(TransferKind.DEBT, event.assetId(), event.instrumentId(), timeNs)) {
                keep(debts, seq, DebtRow.of(seq, timeNs, event, feed.ledger().asset(event.assetId())));
            }
        }

        /** The notice is null for other events. */
        private void onClosing(long seq, LiquidationNotice notice) {
            if (notice == null || !accounts.containsKey(notice.closed().accountId())) {
                return;
            }
            ClearedInstrument instrument =
                    feed.ledger().instrument(notice.closed().instrumentId());
            TransferKind kind = notice.closed().isExpiry() ? TransferKind.SETTLEMENT : TransferKind.CLOSE_OUT;
            if (instrument == null) {
                lacksClosings = true;
            } else if (filter.has(kind, instrument.quote().id(), instrument.id(), timeNs)) {
                keep(closings, seq, new Closing(seq, timeNs, notice, instrument));
            }
        }
    }
}
