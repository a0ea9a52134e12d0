package org.tallystick.engine;

import static org.tallystick.engine.request.Owner.NO_ID;

import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.entry.ListedAssetEncoder;
import org.tallystick.codecs.entry.ListedBalanceEncoder;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.entry.ListedClearingEncoder;
import org.tallystick.codecs.entry.ListedPositionEncoder;
import org.tallystick.engine.event.ReportEncoder;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.Balance;
import org.tallystick.engine.ledger.ByAccount;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.FeeRates;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.ledger.Position;
import org.tallystick.engine.ledger.PriceGuard;
import org.tallystick.engine.request.NewOrder;

/** The entries of the lists of {@code docs/reference/clearing.md}, for {@link ListPages}. Each method is false where the page is full. */
final class LedgerLists {
    /** The page that is being made. */
    interface Page extends ControlLists.Page {
        /** Whether the list covers all accounts, including the exchange's money and the liquidation account. */
        boolean showsAll();

        /** The next greater id among the accounts that may be listed, whatever they have; 0 where there is none. */
        int nextAccount(int accountId);

        /** Whether that account is listed. */
        boolean shows(int accountId);

        /** Counts one step of a search; false where the page has taken too many. */
        boolean visit();

        /** Whether entries of so many bytes still fit. */
        boolean hasRoom(int bytes);
    }

    // The order within an asset: fees, the common insurance fund, the other funds by instrument id, then the accounts
    // by id.
    private static final long POOLS = 1;
    private static final long ACCOUNTS = POOLS + MessageLimits.MAX_INSTRUMENTS;

    private final ReportEncoder reports;
    private final Ledger ledger;
    private final Page page;
    private final ListedBalanceEncoder listedBalance = new ListedBalanceEncoder();
    private final ListedPositionEncoder listedPosition = new ListedPositionEncoder();
    private final ExactNumber number = new ExactNumber();

    LedgerLists(Ledger ledger, ReportEncoder reports, Page page) {
        this.ledger = ledger;
        this.reports = reports;
        this.page = page;
    }

    boolean listAsset(Asset asset) {
        return page.offer(reports.wrap(new ListedAssetEncoder())
                .assetId(asset.id())
                .decimals((short) asset.decimals())
                .symbol(asset.symbol()));
    }

    boolean listTerms(ClearedInstrument instrument, FeeRates rates, int participantId, long nowNs) {
        ClearingTerms terms = instrument.contract().terms();
        ClearedInstrument.Prices prices = instrument.prices();
        ListedClearingEncoder entry = reports.wrap(new ListedClearingEncoder())
                .instrumentId(instrument.id())
                .markPrice(instrument.price(prices.mark))
                .indexPrice(instrument.price(prices.index))
                .pool(instrument.pool().cash())
                .ownMakerFeePpm(rates.rate(participantId, terms, false))
                .ownTakerFeePpm(rates.rate(participantId, terms, true))
                .expired((short) (prices.isExpired ? 1 : 0));
        if (instrument.keepsCover()) {
            PriceGuard guard = instrument.guard();
            entry.anchorPrice(instrument.price(guard.anchor))
                    .anchorTime(guard.hasAnchor() ? guard.anchorNs : NewOrder.ABSENT)
                    .heldPrice(instrument.price(guard.held))
                    .maxJump(guard.maxJump)
                    .maxPriceAgeMs(guard.maxAgeMs)
                    .heldKind(guard.heldKind)
                    .budget(instrument.budget().amount)
                    .spentToday(instrument.budget().spentToday(nowNs))
                    .stale((short) (!prices.isExpired && guard.isStaleAt(nowNs) ? 1 : 0));
            entry.limit(
                    ledger.isFair()
                            ? putSettlementTerms(entry, instrument)
                            : reports.state(
                                    ListedClearingDecoder.anchorPriceSinceVersion(),
                                    ListedClearingEncoder.liquidationFeePpmEncodingOffset()));
        } else {
            entry.limit(reports.state(0, ListedClearingEncoder.anchorPriceEncodingOffset()));
        }
        entry.limit(terms.write(entry.clearing(), entry.limit()));
        return page.offer(entry);
    }

    /** Returns where the block ends. */
    private int putSettlementTerms(ListedClearingEncoder entry, ClearedInstrument of) {
        SettlementTerms terms = of.settlementTerms();
        entry.liquidationFeePpm(terms.liquidationFeePpm())
                .fundingPeriodMs(terms.fundingPeriodMs())
                .fundingIntervalMs(terms.fundingIntervalMs())
                .basisPpm(terms.basisPpm())
                .nextFundingTime(of.funding().nextNs())
                .nextFundingRate(of.funding().nextRate());
        return reports.state(ListedClearingDecoder.liquidationFeePpmSinceVersion(), ListedClearingEncoder.BLOCK_LENGTH);
    }

    boolean listBalances(Asset asset) {
        if (page.showsAll() && page.place() <= ACCOUNTS && !listExchange(asset)) {
            return false;
        }
        return listAccounts(
                asset.balances(),
                Balance::accountId,
                ACCOUNTS,
                balance -> list(balance, NO_ID, ledger.debts().of(asset, balance.accountId())));
    }

    private boolean listExchange(Asset asset) {
        if (!listAt(0, asset.fees(), NO_ID) || !listAt(POOLS, asset.commonPool(), NO_ID)) {
            return false;
        }
        for (Map.Entry<Integer, Balance> pool :
                asset.pools().tailMap((int) (page.place() - POOLS)).entrySet()) {
            if (!listAt(POOLS + pool.getKey(), pool.getValue(), pool.getKey())) {
                return false;
            }
        }
        return true;
    }

    private boolean listAt(long place, Balance balance, int instrumentId) {
        if (place < page.place()) {
            return true;
        }
        page.place(place);
        return page.visit() && list(balance, instrumentId, 0);
    }

    /** Only who sees all accounts walks the table. So nobody else learns from a cursor who has an entry in it. */
    private <T> boolean listAccounts(ByAccount<T> table, ToIntFunction<T> idOf, long firstPlace, Predicate<T> list) {
        int id = (int) Math.min(MessageLimits.MAX_ACCOUNTS, Math.max(0, page.place() - firstPlace - 1));
        while (true) {
            T next = page.showsAll() ? table.after(id) : null;
            id = next == null ? page.showsAll() ? 0 : page.nextAccount(id) : idOf.applyAsInt(next);
            page.place(id == 0 ? 0 : firstPlace + id);
            if (id == 0) {
                return true;
            }
            if (!page.visit() || table.get(id) != null && page.shows(id) && !list.test(table.get(id))) {
                return false;
            }
        }
    }

    private boolean list(Balance balance, int instrumentId, long debt) {
        if (debt == 0
                && balance.cash() + balance.hold() == 0
                && balance.margin(number).signum() == 0) {
            return true;
        }
        reports.wrap(listedBalance)
                .assetId(balance.assetId())
                .accountId(balance.accountId())
                .instrumentId(instrumentId)
                .ledgerAccount(balance.kind())
                .balance(balance.cash() + balance.hold())
                .hold(balance.hold())
                .debt(debt)
                .limit(
                        debt == 0
                                ? reports.state(0, ListedBalanceEncoder.debtEncodingOffset())
                                : reports.state(
                                        ListedBalanceEncoder.debtSinceVersion(), ListedBalanceEncoder.BLOCK_LENGTH));
        put(listedBalance, ListedBalanceEncoder.marginEncodingOffset(), balance.margin(number));
        put(listedBalance, ListedBalanceEncoder.availableEncodingOffset(), balance.available(number));
        return page.offer(listedBalance);
    }

    boolean listPositions(ClearedInstrument instrument) {
        if (page.showsAll() && page.place() == 0 && !list(instrument, instrument.house())) {
            return false;
        }
        return !instrument.isDerivative()
                || listAccounts(instrument.positions(), Position::accountId, 0, position -> list(instrument, position));
    }

    private boolean list(ClearedInstrument instrument, Position position) {
        if (position.isFlat() && !position.hasOrders()) {
            return true;
        }
        long lotSize = instrument.contract().units().lotSize();
        ListedPositionEncoder entry = reports.wrap(listedPosition)
                .instrumentId(instrument.id())
                .accountId(position.accountId())
                .markPrice(instrument.price(instrument.prices().mark))
                .liquidationPrice(instrument.liquidationPrice(position));
        put(
                entry,
                ListedPositionEncoder.positionEncodingOffset(),
                position.lots().multiply(lotSize));
        put(
                entry,
                ListedPositionEncoder.openBuysEncodingOffset(),
                position.counted(true).multiply(lotSize));
        put(
                entry,
                ListedPositionEncoder.openSellsEncodingOffset(),
                position.counted(false).multiply(lotSize));
        put(entry, ListedPositionEncoder.costEncodingOffset(), position.cost());
        put(
                entry,
                ListedPositionEncoder.unrealisedEncodingOffset(),
                instrument.value(position, number).subtract(position.cost()));
        put(
                entry,
                ListedPositionEncoder.unsettledEncodingOffset(),
                instrument.value(position, number).subtract(position.settledValue()));
        put(entry, ListedPositionEncoder.initialEncodingOffset(), position.initial());
        put(entry, ListedPositionEncoder.maintenanceEncodingOffset(), position.maintenance());
        put(entry, ListedPositionEncoder.orderLossEncodingOffset(), position.orderLoss());
        return page.offer(entry);
    }

    private static void put(MessageEncoderFlyweight entry, int offset, ExactNumber value) {
        value.write(entry.buffer(), entry.offset() + offset);
    }
}
