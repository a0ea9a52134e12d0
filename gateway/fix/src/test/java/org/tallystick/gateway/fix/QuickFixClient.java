package org.tallystick.gateway.fix;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.tallystick.gateway.fix.RawFixClient.check;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.testing.Polling;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.InvalidMessage;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.SLF4JLogFactory;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.field.MsgType;

/** A QuickFIX/J initiator that validates all that it receives. */
final class QuickFixClient extends ApplicationAdapter implements AutoCloseable {
    private final BlockingQueue<Message> received = new LinkedBlockingQueue<>();
    private final SocketInitiator initiator;
    private final Session session;

    /** The dictionary is a file or a resource, and the option a further field of the Logon. */
    QuickFixClient(FixGateway gateway, String compId, String token, String dictionary, String option)
            throws ConfigError {
        String text = """
                [SESSION]
                ConnectionType=initiator
                BeginString=FIX.4.4
                SenderCompID=%s
                TargetCompID=TALLYSTICK
                LogonTag=554=%s
                LogonTag1=%s
                SocketConnectHost=127.0.0.1
                SocketConnectPort=%d
                DataDictionary=%s
                NonStopSession=Y
                HeartBtInt=30
                ReconnectInterval=1
                """.formatted(compId, token, option, gateway.address().getPort(), dictionary);
        SessionSettings settings = new SessionSettings(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        initiator = new SocketInitiator(
                this, new MemoryStoreFactory(), settings, new SLF4JLogFactory(settings), new DefaultMessageFactory());
        initiator.start();
        session = initiator.getManagedSessions().get(0);
        Polling.await(session::isLoggedOn);
    }

    QuickFixClient send(String type, String body) throws InvalidMessage {
        String text = RawFixClient.frame("35=" + type + "|" + body).replace('|', FixBody.SOH);
        session.send(new Message(text, session.getDataDictionary()));
        return this;
    }

    String expect(String fields) throws InterruptedException {
        return check(fields, read().toString().replace(FixBody.SOH, '|'));
    }

    Message read() throws InterruptedException {
        Message message = received.poll(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertNotNull(message, "no message came");
        return message;
    }

    @Override
    public void fromApp(Message message, SessionID id) {
        received.add(message);
    }

    /** Its Reject of a message fails the next expectation. */
    @Override
    public void toAdmin(Message message, SessionID id) {
        if (MsgType.REJECT.equals(FixFields.typeOf(message))) {
            fromApp(message, id);
        }
    }

    @Override
    public void close() {
        initiator.stop(true);
    }
}
