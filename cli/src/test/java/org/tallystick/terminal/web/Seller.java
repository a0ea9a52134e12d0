package org.tallystick.terminal.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.SessionConfig;
import org.tallystick.client.SessionListener;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.CancelOnDisconnect;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.testing.Polling;

/** A client that sells single lots, and reads only while it is called. It fails if a report is repeated or out of order. */
abstract class Seller implements AutoCloseable {
    static final long PRICE = 100;
    static final Duration PATIENCE = Duration.ofMinutes(3);

    long nextReportSeq;
    long fills;
    long cancels;
    long lost;

    /** Whose orders in which instrument. */
    record Desk(String name, int accountId, int instrumentId) {}

    /** Returns when all are acknowledged. */
    abstract void rest(int orders);

    abstract void cancelAll();

    /** Reads until so many orders have ended or reports are lost. */
    abstract void read(long ends);

    /** As a crash: it does not end its session. */
    @Override
    public abstract void close();

    @Override
    public String toString() {
        return fills + " fills, " + cancels + " cancels, " + lost + " lost";
    }

    void await(IntSupplier poll, BooleanSupplier condition) {
        Runnable work = () -> {
            if (poll.getAsInt() == 0) {
                Polling.pause();
            }
        };
        assertTrue(Polling.within(PATIENCE, condition, work), this::toString);
    }

    static final class OfSession extends Seller implements SessionListener {
        private final Desk desk;
        private final ExchangeConnection connection;
        private final ExchangeSession session;
        private long lastEnded;
        private int unsent;

        OfSession(ExchangeEndpoint exchange, Desk desk, SessionConfig config) {
            this.desk = desk;
            nextReportSeq = config.fromReportSeq();
            connection = exchange.open(desk.name, new ConnectionListener() {});
            session = connection.openSession(config, this);
            session.defaultAccount(desk.accountId);
        }

        @Override
        public void onReport(ReportHeaderDecoder header) {
            assertEquals(nextReportSeq, header.reportSeq());
            nextReportSeq++;
        }

        @Override
        public void onReportsLost(long fromReportSeq, long toReportSeq) {
            assertEquals(nextReportSeq, fromReportSeq);
            nextReportSeq = toReportSeq;
            lost += toReportSeq - fromReportSeq;
        }

        @Override
        public void onExecutionReport(ExecutionReportDecoder report) {
            if (report.leavesQty() == 0) {
                assertTrue(report.clOrdId() > lastEnded);
                lastEnded = report.clOrdId();
                fills += report.execType() == ExecType.TRADE ? 1 : 0;
                cancels += report.execType() == ExecType.CANCELED ? 1 : 0;
            }
        }

        @Override
        void rest(int orders) {
            unsent = orders;
            await(connection::poll, () -> {
                connection.beginBundle();
                while (unsent > 0
                        && session.order(desk.instrumentId).sell(1).limit(PRICE).send() > 0) {
                    unsent--;
                }
                return unsent == 0 && session.unacknowledged() == 0;
            });
        }

        @Override
        void cancelAll() {
            await(connection::poll, () -> session.cancelWhere().send() > 0);
            connection.endBundle();
        }

        @Override
        void read(long ends) {
            await(connection::poll, () -> session.isEstablished() && fills + cancels + lost >= ends);
        }

        @Override
        public void close() {
            connection.close();
        }
    }

    static final class OfTrader extends Seller implements TraderListener {
        private final Desk desk;
        private final Trader trader;
        private int unsent;

        OfTrader(ExchangeEndpoint exchange, Desk desk, SessionConfig config) {
            this.desk = desk;
            trader = Trader.open(exchange, TraderConfig.of(config), this);
        }

        @Override
        public void onFill(Dialog order, long price, long quantity) {
            assertEquals(PRICE, price);
            fills += quantity;
        }

        @Override
        public void onEnded(Dialog order) {
            cancels += order.ending() == Ending.CANCELLED ? 1 : 0;
            lost += order.ending() == Ending.GONE ? 1 : 0;
        }

        @Override
        void rest(int orders) {
            unsent = orders;
            await(trader::poll, () -> {
                for (; unsent > 0 && trader.isReady() && trader.pendingRequests() < 1_000; unsent--) {
                    trader.order(desk.name).sell(1).limit(PRICE).send();
                }
                return unsent == 0 && trader.pendingRequests() == 0;
            });
        }

        @Override
        void cancelAll() {
            trader.cancelWhere().send();
        }

        @Override
        void read(long ends) {
            await(trader::poll, () -> fills + cancels + lost >= ends);
        }

        @Override
        public void close() {
            trader.close();
        }
    }

    static final class OfCpp extends Seller {
        private final Process process;

        /** The variables name gateway, certificate and key. */
        OfCpp(Map<String, String> access, Desk desk, SessionConfig config) {
            Map<String, String> variables = new HashMap<>(access);
            variables.put("SESSION", config.session());
            variables.put("FROM_REPORT", Long.toString(config.fromReportSeq()));
            variables.put("WINDOW", Integer.toString(config.maxUnacknowledged()));
            variables.put(
                    "CANCEL_ON_DISCONNECT", Boolean.toString(config.cancelOnDisconnect() != CancelOnDisconnect.NEVER));
            variables.put("ACCOUNT", Integer.toString(desk.accountId));
            variables.put("INSTRUMENT", Integer.toString(desk.instrumentId));
            try {
                process = CppPrograms.start(variables, CppPrograms.TESTS, "liveRecovery");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void ask(String command, long number) {
            try {
                process.outputWriter().append(command + " " + number + "\n").flush();
                String line = process.inputReader().readLine();
                assertTrue(line != null && line.matches("[\\d ]+"), line);
                long[] numbers = Arrays.stream(line.split(" "))
                        .mapToLong(Long::parseLong)
                        .toArray();
                nextReportSeq = numbers[0];
                fills = numbers[1];
                cancels = numbers[2];
                lost = numbers[3];
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        void rest(int orders) {
            ask("rest", orders);
        }

        @Override
        void cancelAll() {
            ask("cancel", 0);
        }

        @Override
        void read(long ends) {
            ask("read", ends);
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }
}
