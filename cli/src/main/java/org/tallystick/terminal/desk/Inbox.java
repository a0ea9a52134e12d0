package org.tallystick.terminal.desk;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.tallystick.client.ConnectionListener;
import org.tallystick.client.SessionListener;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.AuctionIndicativeDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.KeyReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;

/** Keeps what a session hears, by the request that caused it, until a command takes it. */
public final class Inbox implements SessionListener, ConnectionListener {
    /** What a request caused, in its order. */
    public record Answer(List<Object> reports) {
        public <T> List<T> all(Class<T> type) {
            return reports.stream().filter(type::isInstance).map(type::cast).toList();
        }

        /** Null where there is none. */
        public <T> T first(Class<T> type) {
            return all(type).stream().findFirst().orElse(null);
        }

        public boolean isRefused(RejectReason reason) {
            return all(Refused.class).stream().anyMatch(refused -> refused.reason == reason);
        }
    }

    /** A refusal of anything but a new order. */
    public record Refused(RejectReason reason, OrderField field) {}

    /** The end of a mass cancel. */
    public record MassCancelled(long orders) {}

    /** What an uncross would do. */
    public record Indication(long price, long volume, long surplus) {
        public String text(Tradable instrument) {
            return instrument.quantityText(volume) + " at " + instrument.priceText(price)
                    + (surplus == 0
                            ? ""
                            : ", " + instrument.quantityText(Math.abs(surplus)) + " more to "
                                    + (surplus > 0 ? "buy" : "sell"));
        }

        /** Null where nothing would trade. */
        public JsonFields json(Tradable instrument) {
            return volume == 0
                    ? null
                    : new JsonFields()
                            .put("price", instrument.priceText(price))
                            .put("volume", instrument.quantityText(volume))
                            .put("surplus", instrument.quantityText(surplus));
        }
    }

    private static final int MOST_NEWS = 100;

    private final Map<Long, List<Object>> answers = new HashMap<>();

    /** The newest reports that no request of this session caused. */
    final Deque<Object> news = new ArrayDeque<>();

    long logPosition;
    long losses;
    RejectReason refusal;
    String end;

    Answer peek(long clientSeq) {
        return new Answer(answers.getOrDefault(clientSeq, List.of()));
    }

    Answer take(long clientSeq) {
        Answer answer = peek(clientSeq);
        answers.remove(clientSeq);
        return answer;
    }

    private void add(ReportHeaderDecoder header, Object report) {
        logPosition = header.logPosition();
        add(header.clientSeq(), report);
    }

    private void add(long clientSeq, Object report) {
        if (clientSeq > 0) {
            answers.computeIfAbsent(clientSeq, seq -> new ArrayList<>()).add(report);
        } else if (news.add(report) && news.size() > MOST_NEWS) {
            news.remove();
        }
    }

    private static DirectBuffer bytes(MessageDecoderFlyweight message) {
        byte[] bytes = new byte[message.encodedLength()];
        message.buffer().getBytes(message.offset(), bytes);
        return new UnsafeBuffer(bytes);
    }

    /** A report that outlives the call that brought it. */
    public static ExecutionReportDecoder copy(ExecutionReportDecoder report) {
        return new ExecutionReportDecoder().wrap(bytes(report), 0, report.encodedLength(), report.actingVersion());
    }

    @Override
    public void onExecutionReport(ExecutionReportDecoder report) {
        // There may be millions, and their count comes by itself.
        if (report.cancelReason() != CancelReason.MASS_CANCEL || report.header().clientSeq() < 0) {
            add(report.header(), copy(report));
        }
    }

    @Override
    public void onAlertReport(AlertReportDecoder report) {
        AlertReportDecoder copy =
                new AlertReportDecoder().wrap(bytes(report), 0, report.encodedLength(), report.actingVersion());
        add(report.header(), copy);
    }

    @Override
    public void onKeyReport(KeyReportDecoder report) {
        add(
                report.header(),
                new KeyReportDecoder().wrap(bytes(report), 0, report.encodedLength(), report.actingVersion()));
    }

    @Override
    public void onListEnd(ListEndDecoder report) {
        add(
                report.header(),
                new ListEndDecoder().wrap(bytes(report), 0, report.encodedLength(), report.actingVersion()));
    }

    @Override
    public void onListedInstrument(ListedInstrumentDecoder report) {
        add(report.header(), Tradable.of(report, ""));
    }

    @Override
    public void onListedParticipant(ListedParticipantDecoder report) {
        add(
                report.header(),
                new DeskDirectory.Firm(
                        report.participantId(), report.name(), report.roles().getRaw()));
    }

    @Override
    public void onListedAccount(ListedAccountDecoder report) {
        add(report.header(), new DeskDirectory.FirmAccount(report.accountId(), report.participantId(), report.name()));
    }

    @Override
    public void onAuctionIndicative(AuctionIndicativeDecoder report) {
        add(report.header(), new Indication(report.price(), report.volume(), report.surplus()));
    }

    /** The timer may end a mass cancel, so the request's number comes back as its id. */
    @Override
    public void onOrderMassCancelReport(OrderMassCancelReportDecoder report) {
        add(
                report.massCancelId(),
                report.reason() == RejectReason.NONE
                        ? new MassCancelled(report.totalAffectedOrders())
                        : new Refused(report.reason(), null));
    }

    @Override
    public void onOrderCancelReject(OrderCancelRejectDecoder reject) {
        add(reject.header(), new Refused(reject.reason(), reject.rejectField()));
    }

    @Override
    public void onBusinessMessageReject(BusinessMessageRejectDecoder reject) {
        add(reject.header(), new Refused(reject.reason(), null));
    }

    @Override
    public void onAdminReport(AdminReportDecoder report) {
        if (report.reason() != RejectReason.NONE) {
            add(report.header(), new Refused(report.reason(), null));
        }
    }

    /** After any other reason the session sends the message again, or ends. */
    @Override
    public void onMessageReject(MessageRejectDecoder reject) {
        if (reject.reason() == RejectReason.UNSUPPORTED_RULES) {
            add(reject.clientSeq(), new Refused(reject.reason(), null));
        }
    }

    @Override
    public void onReportsLost(long fromReportSeq, long nextReportSeq) {
        losses++;
    }

    @Override
    public void onConnectionMessageReject(MessageRejectDecoder reject) {
        refusal = reject.reason();
    }

    @Override
    public void onRefused(RejectReason reason) {
        refusal = reason;
        end = reason == RejectReason.BAD_SEQUENCE
                ? "the exchange has another history than before, as after a restore from a backup. Run the command again"
                : "the exchange refused the session: " + reason;
    }

    @Override
    public void onTerminated(TerminationReason reason) {
        end = end == null ? "the session was ended: " + reason : end;
    }

    @Override
    public void onEnded(String detail) {
        end = detail;
    }
}
