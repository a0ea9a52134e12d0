package org.tallystick.terminal.web;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Scanner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.tallystick.base.Failures;
import org.tallystick.gateway.fix.FixConfig;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.ServerOptions;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.desk.CommandFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import quickfix.FieldNotFound;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.field.BeginString;
import quickfix.field.ClOrdID;
import quickfix.field.EncryptMethod;
import quickfix.field.ExecType;
import quickfix.field.HeartBtInt;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LeavesQty;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrdType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.Password;
import quickfix.field.PossResend;
import quickfix.field.Price;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.TargetCompID;
import quickfix.field.TestReqID;
import quickfix.field.Text;
import quickfix.field.TransactTime;

/** {@code tally fix order}: the smallest FIX client, to test a gateway and a customer's credentials. */
@Command(
        name = "order",
        description = {
            "Sends one limit order through a FIX gateway, and prints the reports.",
            "It logs on as PARTICIPANT.tally with the API token in TALLY_TOKEN, so the participant's other sessions keep",
            "their sequence numbers. What does not trade at once stays in the book."
        },
        exitCodeList = {
            "0:accepted",
            "1:the logon or the order was rejected, or the gateway is unavailable",
            "3:the order was sent and not answered: its outcome is unknown"
        },
        footer = "  tally fix order buy 100 ABC at 10.05 --as BOB --connect 127.0.0.1:9878")
final class FixOrderCommand extends TallyCommand {
    private static final int TIMEOUT_MS = 30_000;
    private static final Pattern ORDER =
            Pattern.compile("(buy|sell) (\\d+(?:\\.\\d+)?) ([!-~]+) at (-?\\d+(?:\\.\\d+)?)");
    private static final Pattern MESSAGE = Pattern.compile("(?s)8=FIX.*?\\x0110=\\d{3}\\x01");
    private static final int MAX_MESSAGE_LENGTH = 1 << 16;

    @Parameters(paramLabel = "ORDER", arity = "1..*", description = "buy|sell QUANTITY SYMBOL at PRICE")
    private List<String> words;

    @Option(names = "--as", paramLabel = "PARTICIPANT", required = true, description = "Whose API token it is.")
    private String participant;

    @Option(names = "--connect", paramLabel = "HOST:PORT", description = "The gateway; default: ${DEFAULT-VALUE}.")
    private String address = "127.0.0.1:" + FixConfig.PORT;

    @Option(names = "--tls", description = "Use TLS also on loopback. Beyond it, TLS is the default.")
    private boolean usesTls;

    @Mixin
    private FixClientOptions security;

    private int sent;

    @Override
    public Integer call() throws InvalidMessage, FieldNotFound, GeneralSecurityException {
        Message order = order();
        String token = System.getenv().getOrDefault("TALLY_TOKEN", "");
        check(token.matches("[!-~]+"), "Set TALLY_TOKEN to an API token of " + participant);
        check(participant.matches("[!-~]+"), "--as: no participant can have this name");
        try (Socket socket = connect();
                Scanner in = new Scanner(socket.getInputStream(), StandardCharsets.ISO_8859_1)) {
            Message logon = new Message();
            logon.setInt(EncryptMethod.FIELD, EncryptMethod.NONE_OTHER);
            logon.setInt(HeartBtInt.FIELD, 0);
            logon.setBoolean(ResetSeqNumFlag.FIELD, true);
            logon.setString(Password.FIELD, token);
            send(socket, MsgType.LOGON, logon);
            Message answer = receive(in);
            if (answer == null || !is(answer, MsgType.LOGON)) {
                throw new IOException(answer == null ? "no answer to the logon" : "logon rejected: " + text(answer));
            }
            send(socket, MsgType.ORDER_SINGLE, order);
            return report(socket, in, order.getString(ClOrdID.FIELD));
        } catch (IOException e) {
            warn(address + ": " + Failures.messageOf(e));
            return sent > 1 ? CommandFailure.OUTCOME_UNKNOWN : ExitCodes.FAILED;
        }
    }

    private Message order() {
        Matcher phrase = ORDER.matcher(String.join(" ", words));
        check(phrase.matches(), "Expected an order such as: buy 100 ABC at 10.05");
        Message order = new Message();
        order.setString(ClOrdID.FIELD, Long.toHexString(new SecureRandom().nextLong()));
        order.setChar(Side.FIELD, phrase.group(1).equals("buy") ? Side.BUY : Side.SELL);
        order.setString(OrderQty.FIELD, phrase.group(2));
        order.setString(Symbol.FIELD, phrase.group(3));
        order.setChar(OrdType.FIELD, OrdType.LIMIT);
        order.setString(Price.FIELD, phrase.group(4));
        order.setField(new TransactTime());
        return order;
    }

    private Socket connect() throws IOException, GeneralSecurityException {
        InetSocketAddress target = checked("--connect ", () -> ServerOptions.address(address));
        String host = target.getHostString().replaceAll("[\\[\\]]", "");
        TrustManager[] trust = usesTls || security.needsTls(host) ? security.trust() : null;
        Socket socket = new Socket();
        socket.setSoTimeout(TIMEOUT_MS);
        socket.connect(new InetSocketAddress(host, target.getPort()), TIMEOUT_MS);
        return trust == null ? socket : secure(socket, host, trust);
    }

    private static Socket secure(Socket plain, String host, TrustManager... trust)
            throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust, null);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        try {
            socket.startHandshake();
        } catch (IOException e) {
            socket.close();
            throw new IOException(
                    "TLS failed, so the token was not sent: " + Failures.messageOf(e) + ". Name the gateway's"
                            + " certificate with --tls-ca, or give --allow-plain behind a tunnel that encrypts",
                    e);
        }
        return socket;
    }

    /** Logs out after the first response. The reports of that transaction all come before the gateway's Logout. */
    private int report(Socket socket, Scanner in, String id) throws IOException, InvalidMessage, FieldNotFound {
        int exitCode = CommandFailure.OUTCOME_UNKNOWN;
        for (Message next = receive(in); next != null && !is(next, MsgType.LOGOUT); next = receive(in)) {
            if (is(next, MsgType.TEST_REQUEST)) {
                // Under a schedule, unconfirmed reports would come again at every logon.
                Message heartbeat = new Message();
                heartbeat.setString(TestReqID.FIELD, next.getString(TestReqID.FIELD));
                send(socket, MsgType.HEARTBEAT, heartbeat);
            }
            boolean isReport = is(next, MsgType.EXECUTION_REPORT)
                    && id.equals(next.getOptionalString(ClOrdID.FIELD).orElse(""));
            if (FixFields.isYes(next.getHeader(), PossResend.FIELD)
                    || !isReport && !is(next, MsgType.REJECT) && !is(next, MsgType.BUSINESS_MESSAGE_REJECT)) {
                continue;
            }
            if (exitCode == CommandFailure.OUTCOME_UNKNOWN) {
                send(socket, MsgType.LOGOUT, new Message());
            }
            if (isReport && next.getChar(ExecType.FIELD) != ExecType.REJECTED) {
                say("order %s: %s", next.getString(OrderID.FIELD), describe(next));
                exitCode = ExitCodes.DONE;
            } else {
                warn("order rejected: " + text(next));
                exitCode = ExitCodes.FAILED;
            }
        }
        if (exitCode == CommandFailure.OUTCOME_UNKNOWN) {
            warn("no answer to the order " + id
                    + ". Its outcome is unknown: look at the open orders and fills before you repeat it");
        }
        return exitCode;
    }

    private static String describe(Message report) throws FieldNotFound {
        return switch (report.getChar(ExecType.FIELD)) {
            case ExecType.NEW -> "accepted";
            case ExecType.TRADE ->
                "traded %s at %s, %s left"
                        .formatted(
                                report.getString(LastQty.FIELD),
                                report.getString(LastPx.FIELD),
                                report.getString(LeavesQty.FIELD));
            case ExecType.CANCELED -> "cancelled: " + text(report);
            default -> report.toString().replace('\u0001', '|');
        };
    }

    private void send(Socket socket, String type, Message message) throws IOException {
        sent++;
        Message.Header header = message.getHeader();
        header.setString(BeginString.FIELD, "FIX.4.4");
        header.setString(MsgType.FIELD, type);
        header.setString(SenderCompID.FIELD, participant + ".tally");
        header.setString(TargetCompID.FIELD, FixFields.COMP_ID);
        header.setInt(MsgSeqNum.FIELD, sent);
        header.setField(new SendingTime());
        socket.getOutputStream().write(message.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Null if the connection has ended or is silent. */
    private static Message receive(Scanner in) throws InvalidMessage {
        String text = in.findWithinHorizon(MESSAGE, MAX_MESSAGE_LENGTH);
        return text == null ? null : new Message(text, false);
    }

    private static boolean is(Message message, String type) throws FieldNotFound {
        return type.equals(message.getHeader().getString(MsgType.FIELD));
    }

    private static String text(Message message) {
        return message.getOptionalString(Text.FIELD).orElse("no reason given");
    }
}
