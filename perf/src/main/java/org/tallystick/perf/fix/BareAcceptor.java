package org.tallystick.perf.fix;

import java.net.InetSocketAddress;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.tallystick.gateway.fix.message.FixFields;
import quickfix.Acceptor;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.FixVersions;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketAcceptor;
import quickfix.field.AvgPx;
import quickfix.field.ClOrdID;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.LeavesQty;
import quickfix.field.MsgType;
import quickfix.field.OrdStatus;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Price;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.TimeInForce;
import quickfix.field.TransactTime;

/**
 * A QuickFIX/J acceptor that responds to each order and each cancel with one execution report, and does nothing else.
 */
public final class BareAcceptor extends ApplicationAdapter {
    static final String DESCRIPTION = "a SocketAcceptor that validates with FIX44.xml; it stores and logs no message";

    private static final int[] REPEATED_TAGS = {
        ClOrdID.FIELD,
        OrigClOrdID.FIELD,
        Symbol.FIELD,
        Side.FIELD,
        OrderQty.FIELD,
        OrdType.FIELD,
        Price.FIELD,
        TimeInForce.FIELD
    };

    private long reports;

    private BareAcceptor() {}

    /** Serves one session on loopback until the process is ended. The arguments are its SenderCompID and the port. */
    @SuppressWarnings("PMD.SystemPrintln") // The benchmark reads the address there.
    public static void main(String[] arguments) throws ConfigError, InterruptedException {
        SessionID id = new SessionID(FixVersions.BEGINSTRING_FIX44, FixFields.COMP_ID, arguments[0]);
        SessionSettings settings = new SessionSettings();
        settings.setString(id, SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.ACCEPTOR_CONNECTION_TYPE);
        settings.setString(id, Acceptor.SETTING_SOCKET_ACCEPT_ADDRESS, "127.0.0.1");
        settings.setString(id, Acceptor.SETTING_SOCKET_ACCEPT_PORT, arguments[1]);
        settings.setBool(id, Session.SETTING_NON_STOP_SESSION, true);
        settings.setBool(id, Session.SETTING_PERSIST_MESSAGES, false);
        SocketAcceptor acceptor = new SocketAcceptor(
                new BareAcceptor(), new MemoryStoreFactory(), settings, null, new DefaultMessageFactory());
        acceptor.start();
        InetSocketAddress address =
                (InetSocketAddress) acceptor.getEndpoints().iterator().next().getLocalAddress();
        System.out.println("FIX 4.4 127.0.0.1:" + address.getPort());
        Thread.currentThread().join();
    }

    @Override
    public void fromApp(Message request, SessionID id) throws FieldNotFound {
        boolean isOrder = MsgType.ORDER_SINGLE.equals(request.getHeader().getString(MsgType.FIELD));
        reports++;
        String number = Long.toString(reports);
        Message report = new Message();
        report.getHeader().setString(MsgType.FIELD, MsgType.EXECUTION_REPORT);
        for (int tag : REPEATED_TAGS) {
            if (request.isSetField(tag)) {
                report.setString(tag, request.getString(tag));
            }
        }
        report.setString(OrderID.FIELD, number);
        report.setString(ExecID.FIELD, number);
        report.setChar(ExecType.FIELD, isOrder ? ExecType.NEW : ExecType.CANCELED);
        report.setChar(OrdStatus.FIELD, isOrder ? OrdStatus.NEW : OrdStatus.CANCELED);
        report.setString(LeavesQty.FIELD, isOrder ? request.getString(OrderQty.FIELD) : "0");
        report.setString(CumQty.FIELD, "0");
        report.setString(AvgPx.FIELD, "0");
        report.setUtcTimeStamp(TransactTime.FIELD, LocalDateTime.now(ZoneOffset.UTC), true);
        Session.lookupSession(id).send(report);
    }
}
