package org.tallystick.flow.paper;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.DeleveragedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.flow.paper.PaperStatement.CloseOut;
import org.tallystick.flow.paper.PaperStatement.Deleveraging;
import org.tallystick.flow.paper.PaperStatement.Funds;
import org.tallystick.flow.run.FlowGenesis;

/** Adds up the deposits, fees, funding and liquidations of paper accounts, which a feed does not keep. */
public final class PaperStatements implements EventHandler {
    private final MarketFeed feed;
    private final ObjIntConsumer<CloseOut> listener;
    private final Map<Integer, Sums> byAccount = new TreeMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();

    /** Calls of the listeners. They wait for the end of the transaction, since a refund follows its liquidation. */
    private final List<Runnable> notices = new ArrayList<>();

    private ObjIntConsumer<Deleveraging> deleveragingListener = (deleveraging, accountId) -> {};

    private static final class Sums {
        final Map<Asset, BigDecimal> deposited = new TreeMap<>(Comparator.comparing(Asset::symbol));
        final Map<Asset, BigDecimal> fees = new HashMap<>();
        final Map<Asset, BigDecimal> funding = new HashMap<>();
        final List<CloseOut> closeOuts = new ArrayList<>();
        final List<Deleveraging> deleveragings = new ArrayList<>();
    }

    private PaperStatements(MarketFeed feed, ObjIntConsumer<CloseOut> listener) {
        this.feed = feed;
        this.listener = listener;
    }

    /**
     * Follows a feed that has read nothing yet. The listener receives each liquidation, with the number of its account.
     */
    public static PaperStatements of(MarketFeed feed, ObjIntConsumer<CloseOut> listener) {
        PaperStatements statements = new PaperStatements(feed, listener);
        feed.tap(statements);
        return statements;
    }

    /** Sets who receives each deleveraging, with the number of its account. */
    public PaperStatements onDeleveraging(ObjIntConsumer<Deleveraging> receiver) {
        deleveragingListener = receiver;
        return this;
    }

    /** Whether an account is neither the flow's nor the liquidation account. */
    public boolean isPaper(int accountId) {
        return accountId != Contract.HOUSE
                && !FlowGenesis.OPERATOR.equals(feed.names()
                        .participantName(feed.names().account(accountId).participantId()));
    }

    /** The numbers of the paper accounts that have ever had money. */
    public List<Integer> accounts() {
        return List.copyOf(byAccount.keySet());
    }

    /** The statement of an account, as of the feed's last event. */
    public PaperStatement statement(int accountId) {
        Sums sums = byAccount.getOrDefault(accountId, new Sums());
        List<Funds> funds = new ArrayList<>();
        sums.deposited.forEach((asset, deposited) -> funds.add(new Funds(
                feed.ledger().balance(accountId, asset.id()),
                deposited,
                sums.fees.getOrDefault(asset, asset.amount(0)),
                sums.funding.getOrDefault(asset, asset.amount(0)))));
        return new PaperStatement(
                funds,
                feed.ledger().positions(accountId),
                List.copyOf(sums.closeOuts),
                List.copyOf(sums.deleveragings));
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
            transfer.wrapAndApplyHeader(buffer, offset, header);
            if (transfer.fromLedger() == LedgerAccount.CASH) {
                add(transfer.fromAccountId(), -transfer.amount(), transfer.toLedger());
            }
            if (transfer.toLedger() == LedgerAccount.CASH) {
                add(transfer.toAccountId(), transfer.amount(), transfer.fromLedger());
            }
        } else if (templateId == ClosedOutDecoder.TEMPLATE_ID) {
            onClosedOut(new ClosedOutDecoder().wrapAndApplyHeader(buffer, offset, header));
        } else if (templateId == DeleveragedDecoder.TEMPLATE_ID) {
            onDeleveraged(new DeleveragedDecoder().wrapAndApplyHeader(buffer, offset, header));
        }
    }

    @Override
    public void onCommit(FrameHeaderDecoder frame) {
        if (!notices.isEmpty()) {
            notices.forEach(Runnable::run);
            notices.clear();
        }
    }

    private void add(int accountId, long units, LedgerAccount other) {
        if (isPaper(accountId)) {
            Asset asset = feed.ledger().asset(transfer.assetId());
            Sums sums = byAccount.computeIfAbsent(accountId, id -> new Sums());
            sums.deposited.merge(asset, asset.amount(other == LedgerAccount.OUTSIDE ? units : 0), BigDecimal::add);
            sums.fees.merge(asset, asset.amount(other == LedgerAccount.FEES ? -units : 0), BigDecimal::add);
            if (transfer.transferKind() == TransferKind.FUNDING) {
                sums.funding.merge(asset, asset.amount(units), BigDecimal::add);
            } else if (transfer.transferKind() == TransferKind.REFUND) {
                CloseOut last = sums.closeOuts.remove(sums.closeOuts.size() - 1);
                sums.closeOuts.add(new CloseOut(
                        last.timeNs(),
                        last.symbol(),
                        last.quantity(),
                        last.price(),
                        last.forfeited().subtract(asset.amount(units)),
                        last.asset()));
            }
        }
    }

    private void onDeleveraged(DeleveragedDecoder event) {
        if (!isPaper(event.accountId())) {
            return;
        }
        ClearedInstrument instrument = feed.ledger().instrument(event.instrumentId());
        Contract.Units units = instrument.contract().units();
        ExactNumber closed =
                new ExactNumber().read(event.buffer(), event.offset() + DeleveragedDecoder.closedEncodingOffset());
        Deleveraging deleveraging = new Deleveraging(
                feed.timeNs(),
                instrument.symbol(),
                new BigDecimal(closed.toBigInteger(), units.qtyDecimals()),
                BigDecimal.valueOf(event.price(), units.priceDecimals()));
        byAccount
                .computeIfAbsent(event.accountId(), id -> new Sums())
                .deleveragings
                .add(deleveraging);
        int accountId = event.accountId();
        notices.add(() -> deleveragingListener.accept(deleveraging, accountId));
    }

    private void onClosedOut(ClosedOutDecoder event) {
        if (!isPaper(event.accountId())) {
            return;
        }
        ClearedInstrument instrument = feed.ledger().instrument(event.instrumentId());
        Contract.Units units = instrument.contract().units();
        boolean hasCharge = event.charge() != ClosedOutDecoder.chargeNullValue();
        int closedOffset =
                hasCharge ? ClosedOutDecoder.closedEncodingOffset() : ClosedOutDecoder.positionEncodingOffset();
        ExactNumber closed = new ExactNumber().read(event.buffer(), event.offset() + closedOffset);
        ExactNumber backing =
                new ExactNumber().read(event.buffer(), event.offset() + ClosedOutDecoder.backingEncodingOffset());
        CloseOut closeOut = new CloseOut(
                feed.timeNs(),
                instrument.symbol(),
                new BigDecimal(closed.toBigInteger(), units.qtyDecimals()),
                BigDecimal.valueOf(event.price(), units.priceDecimals()),
                instrument.quote().amount(hasCharge ? new ExactNumber().set(event.charge()) : backing.atLeastZero()),
                instrument.quote().symbol());
        int accountId = event.accountId();
        List<CloseOut> closeOuts = byAccount.computeIfAbsent(accountId, id -> new Sums()).closeOuts;
        int index = closeOuts.size();
        closeOuts.add(closeOut);
        notices.add(() -> listener.accept(closeOuts.get(index), accountId));
    }
}
