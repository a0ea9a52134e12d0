package org.tallystick.terminal.web;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.SLF4JLogFactory;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.field.ClOrdID;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.LeavesQty;
import quickfix.field.MsgType;
import quickfix.field.OrdType;
import quickfix.field.OrderQty;
import quickfix.field.PossDupFlag;
import quickfix.field.Price;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TransactTime;

/** One session of an unchanged QuickFIX/J initiator with failover addresses. It notes what reaches its application. */
public final class StockFixClient extends ApplicationAdapter implements AutoCloseable {
    /** What a client and the exchange's record both know of a report. */
    record Report(String clOrdId, char execType, long cumQty, long leavesQty) {}

    final List<Report> reports = Collections.synchronizedList(new ArrayList<>());
    final List<String> execIds = Collections.synchronizedList(new ArrayList<>());

    /** Rejects, resets, logouts and notices, in either direction. */
    final List<String> surprises = new CopyOnWriteArrayList<>();

    /** The Text(58) of each report that has one. */
    final List<String> texts = new CopyOnWriteArrayList<>();

    public final AtomicInteger accepted = new AtomicInteger();
    final AtomicInteger filled = new AtomicInteger();
    final AtomicInteger logons = new AtomicInteger();
    final AtomicInteger resentReports = new AtomicInteger();
    final AtomicInteger resentOrders = new AtomicInteger();

    private final SocketInitiator initiator;
    private final Session session;

    StockFixClient(String compId, String token, int port, int otherPort) throws ConfigError {
        this(compId, token, List.of("127.0.0.1:" + port, "127.0.0.1:" + otherPort), "HeartBtInt=30");
    }

    /** For the default port of each host, and a venue's self-signed certificate. Short heartbeats reveal a dead host. */
    public static StockFixClient overTls(
            String compId, String token, List<String> hosts, Path trustStore, String password) throws ConfigError {
        return new StockFixClient(
                compId, token, hosts.stream().map(host -> host + ":9878").toList(), """
                HeartBtInt=2
                SocketUseSSL=Y
                SocketKeyStore=%s
                SocketKeyStorePassword=%s
                SocketTrustStore=%1$s
                SocketTrustStorePassword=%2$s
                """.formatted(
                                trustStore, password));
    }

    private StockFixClient(String compId, String token, List<String> addresses, String more) throws ConfigError {
        String settings = """
                [SESSION]
                ConnectionType=initiator
                BeginString=FIX.4.4
                SenderCompID=%s
                TargetCompID=TALLYSTICK
                LogonTag=554=%s
                NonStopSession=Y
                ReconnectInterval=1
                LogonTimeout=30
                %s
                """.formatted(compId, token, more)
                + IntStream.range(0, addresses.size())
                        .mapToObj(i -> "SocketConnectHost%1$s=%2$s%nSocketConnectPort%1$s=%3$s%n"
                                .formatted(
                                        i == 0 ? "" : i,
                                        addresses.get(i).split(":")[0],
                                        addresses.get(i).split(":")[1]))
                        .collect(Collectors.joining());
        SessionSettings parsed =
                new SessionSettings(new ByteArrayInputStream(settings.getBytes(StandardCharsets.US_ASCII)));
        initiator = new SocketInitiator(
                this, new MemoryStoreFactory(), parsed, new SLF4JLogFactory(parsed), new DefaultMessageFactory());
        initiator.start();
        session = initiator.getManagedSessions().get(0);
    }

    /** Without a connection, QuickFIX/J keeps the order until a gateway asks for its number. */
    public void order(String clOrdId, char side, int quantity) {
        order(clOrdId, side, quantity, "100");
    }

    public void order(String clOrdId, char side, int quantity, String price) {
        Message order = new Message();
        order.getHeader().setString(MsgType.FIELD, MsgType.ORDER_SINGLE);
        order.setString(ClOrdID.FIELD, clOrdId);
        order.setString(Symbol.FIELD, "ABC");
        order.setChar(Side.FIELD, side);
        order.setField(new TransactTime());
        order.setInt(OrderQty.FIELD, quantity);
        order.setChar(OrdType.FIELD, OrdType.LIMIT);
        order.setString(Price.FIELD, price);
        session.send(order);
    }

    /** The port of its gateway; 0 while it is not logged on. */
    int port() {
        String address = session.isLoggedOn() ? session.getRemoteAddress() : null;
        return address == null ? 0 : Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    @Override
    public void onLogon(SessionID id) {
        logons.incrementAndGet();
    }

    @Override
    public void toAdmin(Message message, SessionID id) {
        check(message);
    }

    @Override
    public void fromAdmin(Message message, SessionID id) {
        check(message);
    }

    private void check(Message message) {
        String text = message.toString().replace('\u0001', '|');
        if (text.matches(".*\\|(35=[35]|141=Y)\\|.*") || text.contains("|35=4|") && !text.contains("|123=Y|")) {
            surprises.add(text);
        }
    }

    @Override
    public void toApp(Message message, SessionID id) {
        resentOrders.addAndGet(message.getHeader().isSetField(PossDupFlag.FIELD) ? 1 : 0);
    }

    @Override
    public void fromApp(Message message, SessionID id) throws FieldNotFound {
        if (!MsgType.EXECUTION_REPORT.equals(message.getHeader().getString(MsgType.FIELD))) {
            surprises.add(message.toString().replace('\u0001', '|'));
            return;
        }
        Report report = new Report(
                message.getString(ClOrdID.FIELD),
                message.getChar(ExecType.FIELD),
                message.getInt(CumQty.FIELD),
                message.getInt(LeavesQty.FIELD));
        message.getOptionalString(Text.FIELD).ifPresent(texts::add);
        execIds.add(message.getString(ExecID.FIELD));
        reports.add(report);
        resentReports.addAndGet(message.getHeader().isSetField(PossDupFlag.FIELD) ? 1 : 0);
        accepted.addAndGet(report.execType() == ExecType.NEW ? 1 : 0);
        filled.addAndGet(report.execType() == ExecType.TRADE && report.leavesQty() == 0 ? 1 : 0);
    }

    @Override
    public String toString() {
        return "%s: %d reports, %d of them resent; %d orders accepted, %d sent again; %d logons; surprises %s"
                .formatted(
                        session.getSessionID().getSenderCompID(),
                        reports.size(),
                        resentReports.get(),
                        accepted.get(),
                        resentOrders.get(),
                        logons.get(),
                        surprises.stream().limit(5).toList());
    }

    @Override
    public void close() {
        initiator.stop(true);
    }
}
