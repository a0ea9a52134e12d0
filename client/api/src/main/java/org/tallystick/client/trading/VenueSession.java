package org.tallystick.client.trading;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RestartException;
import org.tallystick.client.RestartPoint;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.Liquidation;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListRequestDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedAssetDecoder;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.types.AlertStatus;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TerminationReason;

/**
 * A trader's connection and session at one exchange. After connecting, reconnecting or a loss of reports it compares: it
 * walks through the exchange's lists and holds all requests meanwhile. So everything that was sent has been applied
 * before the first page, and an order without any report by the last page is gone.
 */
final class VenueSession implements SessionListener, ConnectionListener {
    final Trader trader;
    final TraderConfig config;
    final Catalogue catalogue;
    final Dialogs dialogs;
    final WaitingAlerts alerts;
    final RequestQueue queue;
    final RequestWriter writer;
    final VenueBooks books;
    final VenueMoney money;
    final ExchangeConnection connection;
    final InstrumentSearch search;

    /** As of the last comparison. */
    Rules rules = new Rules(0);

    private IdleStrategy idle;
    private final Callbacks callbacks;

    private final ExchangeSession session;
    private final Listing listing;
    private final Quotes quotes;
    private final List<ListKind> lists;

    /** The list that is being read; null outside a comparison. */
    private ListKind list;

    private boolean isPageDue;

    private int accountId;
    private boolean isAttached;
    private boolean isReady;
    private boolean hasBeenReady;
    private boolean isLeaving;
    private boolean hasLostReports;

    /** From a restart until the trader is first ready, the listener hears every order that a report names. */
    private boolean isRestarting;

    /** The reports below this number were missed or deferred in a restart. The lists among them are stale. */
    private long missedBelow;

    /** Reports that arrive after a failure reach no listener, so they must not move the point. */
    private RestartPoint pointAtFailure;

    private TradingException failure;
    private CompletableFuture<Void> wantedRefresh;
    private CompletableFuture<Void> runningRefresh;

    VenueSession(Trader trader, String name, ExchangeEndpoint endpoint, TraderConfig config) {
        this.trader = trader;
        this.config = config;
        callbacks = trader.callbacks;
        catalogue = new Catalogue(name, trader.shards != null, (old, now) -> trader.onChange(this, old, now));
        dialogs = new Dialogs(catalogue, callbacks, config.maxEnded, config.beliefs);
        alerts = new WaitingAlerts(catalogue, callbacks, trader.alertFutures);

        lists = List.of(
                ListKind.INSTRUMENTS,
                ListKind.ASSETS,
                ListKind.ACCOUNTS,
                ListKind.ALERTS,
                config.isWholeParticipant ? ListKind.PARTICIPANT_ORDERS : ListKind.SESSION_ORDERS);
        RestartException mismatch =
                config.restartPoint == null ? null : config.restartPoint.mismatchWith(config.session);
        if (mismatch != null) {
            throw mismatch;
        }
        idle = endpoint.idleStrategy();
        connection = endpoint.open(config.session.participant(), this);
        try {
            session = openSession();
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
        listing = session.listing();
        search = new InstrumentSearch(session.listing(), catalogue);
        books = new VenueBooks(endpoint, catalogue, search);
        queue = new RequestQueue(trader, connection, session, dialogs, alerts, config.maxHeld);
        quotes = new Quotes(dialogs, queue, search);
        writer = new RequestWriter(this, session, callbacks);
        money = new VenueMoney(this, session, endpoint);
    }

    private ExchangeSession openSession() {
        ExchangeSession opened = connection.openSession(config.sessionWithMaxAge(), this);
        if (config.timeout.compareTo(ExchangeConnection.DEFAULT_RECOVERY_TIMEOUT) > 0) {
            connection.recoveryTimeout(Collections.min(List.of(config.timeout, Duration.ofDays(1))));
        }
        if (config.cancelsOnExit) {
            opened.cancelOnExit();
        }
        if (config.restartPoint != null) {
            opened.restartFrom(config.restartPoint);
        }
        isRestarting = config.isRestart();
        if (isRestarting) {
            opened.deferReports(this::compare);
        }
        return opened;
    }

    int poll() {
        int work = connection.poll();
        if (failure != null) {
            close();
            return work;
        }
        work += queue.flush(maySend()) + money.poll() + search.poll(maySend());
        if (isStalledByHistory()) {
            queue.sendCancels();
        }
        if (wantedRefresh != null && maySend()) {
            runningRefresh = wantedRefresh;
            wantedRefresh = null;
            compare();
        }
        if (isPageDue && listing.requestPage() > 0) {
            isPageDue = false;
            work++;
        }
        return work;
    }

    void idle(int work) {
        try {
            idle.idle(work);
        } catch (RuntimeException e) {
            // An embedded exchange says so that it has failed.
            stop("has lost its exchange: " + e.getMessage(), null);
        }
    }

    boolean isReady() {
        return isReady;
    }

    boolean hasBeenReady() {
        return hasBeenReady;
    }

    /** Without a restart, the listener hears no report from before the trader is first ready, so there is no point until then. */
    RestartPoint restartPoint() {
        if (failure != null || !hasBeenReady && !isRestarting) {
            return pointAtFailure;
        }
        return dialogs.isBeforeReport() ? session.restartPointAtReport() : session.restartPoint();
    }

    /** Null unless the exchange has contradicted the restart point. */
    RestartException restartRejection() {
        return session.restartRejection();
    }

    /** Whether missed reports are coming from a history, which may take longer than the trader's timeout. */
    boolean isReadingHistory() {
        return isRestarting
                && session.isRecovering()
                && session.recoveryFailure() == null
                && session.nextReportSeq() < missedBelow;
    }

    /** Whether a comparison waits for reports from a history. A cancel that leaves now is answered before the last list. */
    private boolean isStalledByHistory() {
        return list != null && takesRequests() && session.isRecovering() && list != lists.get(lists.size() - 1);
    }

    /** The live side of the default account's quote, or null. */
    OrderDialog quoted(String symbol, Side side) {
        OrderDialog order = hasBeenReady
                ? dialogs.quoted(accountId, catalogue.instrument(symbol).id(), side)
                : null;
        return order == null || order.isHidden ? null : order;
    }

    boolean hasClearing() {
        return rules.has(Rules.Feature.CONTROLS);
    }

    /** Of the default account, for the id 0. */
    Funds funds(int ofAccountId) {
        if (accountId == 0) {
            throw new TradingException(
                    hasBeenReady ? this + " has no account: define one, then call refresh().join()" : state());
        }
        return new Funds(this, ofAccountId == 0 ? accountId : ofAccountId);
    }

    boolean takesRequests() {
        return hasBeenReady && isAttached;
    }

    boolean maySend() {
        return isReady && list == null;
    }

    TradingException failure() {
        return failure;
    }

    /** What a user who has waited in vain should know. */
    String state() {
        if (failure != null) {
            return failure.getMessage();
        }
        if (connection.outdatedSite() != null) {
            return this + " is " + connection.outdatedSite().getMessage();
        }
        if (connection.isConnected() && session.recoveryFailure() != null) {
            return this + " " + lacksHistory();
        }
        if (connection.isConnected()) {
            return this + (isReady ? " has " + queue.size() + " unanswered requests" : " waits for the exchange");
        }
        RuntimeException cause = connection.lastFailure();
        return this + " is not connected; is the exchange running?" + (cause == null ? "" : " " + cause.getMessage());
    }

    private String lacksHistory() {
        return "has missed reports that only a feed process keeps, and none answers (" + session.recoveryFailure() + ")"
                + (isRestarting
                        ? ". Connect again with the same point once one runs; or take positions and cash from the"
                                + " exchange, and start without the point"
                        : "");
    }

    /** Withdraws the pending requests, and returns the {@link #state} with what becomes of them. */
    String onWaitFailed() {
        String state = state();
        if (queue.size() + money.openRequests() == 0) {
            return state;
        }
        if (config.outlastsWaits()) {
            return state + ". Its pending requests will still be sent, because maxAge exceeds the timeout";
        }
        queue.withdraw();
        money.withdraw();
        return state + ". Its pending requests may have reached the exchange, but from now on only cancels are sent";
    }

    /** Throws if it has reached only an old site, after it has tried all addresses or run out of time. */
    void checkSite(boolean isLate) {
        if (connection.outdatedSite() != null
                && (isLate || connection.lastFailure() instanceof OutdatedSiteException)) {
            throw connection.outdatedSite();
        }
    }

    /** For a new order or alert. A venue that never answered has no symbols to check: its builders refuse to send. */
    int instrumentId(String symbol) {
        if (!hasBeenReady) {
            return Integer.MAX_VALUE;
        }
        int instrumentId = search.catalogueFor(symbol).idToTrade(symbol);
        if (accountId == 0) {
            throw new TradingException(this + " has no account: define one, then call refresh().join()");
        }
        return instrumentId;
    }

    CompletableFuture<Void> refresh() {
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        if (wantedRefresh == null) {
            wantedRefresh = new CompletableFuture<>();
        }
        return wantedRefresh;
    }

    private void compare() {
        search.onLoss();
        dialogs.beginRound();
        alerts.beginRound();
        read(lists.get(0));
    }

    private void read(ListKind kind) {
        if (isRestarting && kind == ListKind.ALERTS) {
            missedBelow = session.releaseReports();
        } else if (isRestarting && lists.indexOf(kind) == lists.size() - 1) {
            // All missed reports have come. None shows the end of a quote that a later quote has replaced.
            dialogs.beginRound();
        }
        list = kind;
        listing.begin(kind);
        catalogue.beginList(kind);
        isPageDue = true;
    }

    @Override
    public void onListedInstrument(ListedInstrumentDecoder report) {
        if (!catalogue.add(Tradable.of(report, catalogue.suffix)) && list == null && !search.isRunning()) {
            search.update();
        }
    }

    @Override
    public void onListedDirectory(ListedDirectoryDecoder report) {
        search.onRevision(report.instrumentRevision());
    }

    @Override
    public void onRulesUpgraded(int rulesVersion) {
        search.onRules(rulesVersion);
    }

    @Override
    public void onListedAsset(ListedAssetDecoder report) {
        catalogue.assets.put(new Asset(report.assetId(), report.symbol(), report.decimals()));
    }

    @Override
    public void onListedAccount(ListedAccountDecoder report) {
        if (report.participantId() == catalogue.participantId) {
            catalogue.addAccount(report.name(), report.accountId());
        }
    }

    @Override
    public void onListEnd(ListEndDecoder end) {
        queue.onListEnd(end);
        search.onListEnd(end);
        if (list == null || !listing.advance(end)) {
            return;
        }
        catalogue.participantId = end.participantId();
        rules = new Rules(end.rulesVersion());
        if (end.clockMode() == ClockMode.FLOW) {
            // Such an exchange wants a time, and this one leaves its clock where the flow has put it.
            writer.transactTimeNs(0);
            session.transactTimeNs(0);
        }
        int next = lists.indexOf(list == ListKind.INSTRUMENTS && !hasClearing() ? ListKind.ASSETS : list) + 1;
        if (!listing.isComplete()) {
            isPageDue = true;
            return;
        }
        catalogue.endList(list, accountId);
        if (next < lists.size()) {
            read(lists.get(next));
        } else if (dialogs.hasUnknownInstrument()) {
            compare();
        } else {
            conclude();
        }
    }

    private void conclude() {
        try {
            accountId = config.account == null
                    ? catalogue.firstAccountId()
                    : catalogue.accountId(config.account + catalogue.suffix);
        } catch (IllegalArgumentException e) {
            stop("names an " + e.getMessage(), RejectReason.UNKNOWN_ACCOUNT);
            return;
        }
        writer.defaultAccount(accountId);
        hasBeenReady = true;
        dialogs.endRound(isRestarting);
        isRestarting = false;
        queue.abandonSent("its report is lost", hasLostReports);
        hasLostReports = false;
        alerts.endRound();
        dialogs.reveal();
        list = null;
        if (!isReady) {
            isReady = true;
            callbacks.tell(listener -> listener.onReady(catalogue.venue));
        }
        if (runningRefresh != null) {
            runningRefresh.complete(null);
            runningRefresh = null;
        }
    }

    @Override
    public void onEstablished(ExchangeSession established) {
        isAttached = true;
        compare();
    }

    @Override
    public void onReattached(ExchangeSession established) {
        onEstablished(established);
    }

    @Override
    public void onFillsMayBeLost(long fromReportSeq, long nextReportSeq) {
        if (isRestarting) {
            dialogs.beginRound();
            dialogs.onLoss();
        }
        callbacks.tell(listener -> listener.onFillsMayBeLost(catalogue.venue, fromReportSeq, nextReportSeq));
    }

    @Override
    public void onReportsLost(long fromReportSeq, long nextReportSeq) {
        if (isRestarting) {
            if (nextReportSeq > missedBelow) {
                compare();
            }
            return;
        }
        isReady = false;
        hasLostReports = true;
        compare();
        dialogs.onLoss();
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        if (!isRestarting) {
            search.onReport(report);
            queue.onReport(report, list != null);
        } else if (report.execType() != ExecType.ORDER_STATUS || report.header().reportSeq() >= missedBelow) {
            dialogs.replay(report);
        }
    }

    @Override
    public void onAlertReport(AlertReportDecoder report) {
        boolean isWanted = report.status() != AlertStatus.LISTED
                || report.header().reportSeq() >= missedBelow
                        && (config.isWholeParticipant || report.alert().sessionId() == session.sessionId());
        // What happens before the instruments are known counts as having happened before connecting.
        if (isWanted && failure == null && (hasBeenReady || isRestarting || list != ListKind.INSTRUMENTS)) {
            queue.onAlertReport(report);
        }
    }

    @Override
    public void onMassQuoteReport(MassQuoteReportDecoder report) {
        quotes.onReport(report);
    }

    @Override
    public void onMassCancelReport(MassCancelReportDecoder report) {
        queue.onMassCancelReport(report);
    }

    @Override
    public void onTradeBustReport(TradeBustReportDecoder report) {
        Bust bust = new Bust(
                catalogue.symbol(report.instrumentId()),
                report.tradeId(),
                report.side(),
                report.price(),
                report.quantity(),
                report.accountId(),
                report.orderId(),
                dialogs.idOf(report.orderId()),
                report.fee());
        callbacks.tell(listener -> listener.onBust(bust));
    }

    @Override
    public void onLiquidationReport(LiquidationReportDecoder report) {
        callbacks.tell(
                listener -> listener.onLiquidation(Liquidation.of(report, catalogue.symbol(report.instrumentId()))));
    }

    @Override
    public void onMmpReport(MmpReportDecoder report) {
        callbacks.tell(listener -> listener.onMmpTriggered(Mmp.trigger(catalogue, report)));
    }

    @Override
    public void onAdminReport(AdminReportDecoder report) {
        queue.onAdminReport(report);
    }

    @Override
    public void onOrderCancelReject(OrderCancelRejectDecoder reject) {
        search.onRejected(reject.reason());
        queue.onRefused(reject.header().clientSeq(), reject.reason(), reject.refusal());
    }

    @Override
    public void onBusinessMessageReject(BusinessMessageRejectDecoder reject) {
        if (reject.refTemplateId() == ListRequestDecoder.TEMPLATE_ID) {
            stop("may not list " + list, reject.reason());
        } else {
            queue.onRefused(reject.header().clientSeq(), reject.reason(), null);
        }
    }

    @Override
    public void onGivenUp(long clientSeq) {
        queue.onGivenUp(clientSeq);
    }

    @Override
    public void onMessageReject(MessageRejectDecoder reject) {
        if (reject.reason() == RejectReason.UNSUPPORTED_RULES && rules.has(Rules.Feature.ORDER_TERMS)) {
            // Only this request needs newer rules.
            queue.onRefused(reject.clientSeq(), reject.reason(), null);
        } else if (reject.reason() == RejectReason.UNSUPPORTED_RULES) {
            stop(
                    "needs version 2 of the rules, and the exchange has version 1: run 'tally cluster upgrade', or use ExchangeSession",
                    reject.reason());
        }
    }

    @Override
    public void onConnectionMessageReject(MessageRejectDecoder reject) {
        if (reject.reason() == RejectReason.NO_GENESIS || reject.reason() == RejectReason.UNKNOWN_CONNECTION) {
            onRefused(reject.reason());
        }
    }

    @Override
    public void onRefused(RejectReason reason) {
        RestartException rejection = restartRejection();
        if (rejection != null) {
            stop("has stopped: " + rejection.getMessage(), reason);
        } else {
            stop(reason == RejectReason.HISTORY_LOST ? lacksHistory() : TradingException.rejected(reason), reason);
        }
    }

    @Override
    public void onRestored(long generation) {
        stop(
                "has stopped: the exchange was restored from a backup (generation " + generation
                        + "), and may have lost orders and fills. Connect again",
                RejectReason.BAD_SEQUENCE);
    }

    @Override
    public void onTerminated(TerminationReason reason) {
        AccessRefusedException refusal = connection.refusal();
        if (refusal != null) {
            stop("has no access: " + refusal.getMessage(), refusal.reason());
            return;
        }
        stop(isLeaving ? "is closed" : TradingException.ended(reason, connection), null);
    }

    @Override
    public void onNewLeader(int memberId) {
        callbacks.tell(listener -> listener.onNewLeader(catalogue.venue, memberId));
    }

    @Override
    public void onDisconnected(String detail) {
        isAttached = false;
        isReady = false;
        if (failure == null) {
            callbacks.tell(listener -> listener.onDisconnected(catalogue.venue, detail));
        }
    }

    /** Asks the exchange to end the attachment. */
    void leave() {
        isLeaving = true;
        session.terminate();
    }

    void close() {
        isLeaving = true;
        stop("is closed", null);
        connection.close();
        books.close();
        money.close();
    }

    private void stop(String what, RejectReason reason) {
        if (failure != null) {
            return;
        }
        pointAtFailure = restartPoint();
        failure = new TradingException(this + " " + what, reason);
        if (restartRejection() != null) {
            failure.initCause(restartRejection());
        }
        isRestarting = false;
        isReady = false;
        list = null;
        idle = new BackoffIdleStrategy(0, 0, 1_000, 100_000);
        for (OrderDialog order : dialogs.live(any -> true)) {
            dialogs.end(order, order.isSent ? Ending.SESSION_ENDED : Ending.GIVEN_UP);
        }
        queue.abandonAll(failure.getMessage());
        Stream.of(wantedRefresh, runningRefresh)
                .filter(Objects::nonNull)
                .forEach(refresh -> refresh.completeExceptionally(failure));
        if (!isLeaving && !trader.isConnecting) {
            callbacks.tell(listener -> listener.onStopped(catalogue.venue, failure));
        }
    }

    @Override
    public String toString() {
        return "the session " + config.session.participant() + "/" + config.session.session()
                + (catalogue.venue.isEmpty() ? "" : " at " + catalogue.venue);
    }
}
