package org.tallystick.client;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.entry.AlreadyAppliedDecoder;
import org.tallystick.codecs.entry.ConnectionCutDecoder;
import org.tallystick.codecs.entry.EstablishmentAckDecoder;
import org.tallystick.codecs.entry.EstablishmentRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.GenesisAckDecoder;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.NegotiationRejectDecoder;
import org.tallystick.codecs.entry.NegotiationResponseDecoder;
import org.tallystick.codecs.entry.NotAppliedDecoder;
import org.tallystick.codecs.entry.OpenAckDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.RetransmitRejectDecoder;
import org.tallystick.codecs.entry.RulesUpgradeDecoder;
import org.tallystick.codecs.entry.SequenceDecoder;
import org.tallystick.codecs.entry.TerminateDecoder;
import org.tallystick.codecs.types.RejectReason;

/** Takes the exchange's messages apart and brings them to their sessions: a view of the message alone, then its header. */
final class AnswerRouter {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    private final OpenSessions sessions;
    private final PendingGenesis genesis;
    private final ConnectionListener listener;
    private final Consumer<RejectReason> onCut;
    private final Predicate<NegotiationResponseDecoder> admitsSite;
    private final UnsafeBuffer message = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final NegotiationResponseDecoder negotiationResponse = new NegotiationResponseDecoder();
    private final NegotiationRejectDecoder negotiationReject = new NegotiationRejectDecoder();
    private final EstablishmentAckDecoder establishmentAck = new EstablishmentAckDecoder();
    private final EstablishmentRejectDecoder establishmentReject = new EstablishmentRejectDecoder();
    private final SequenceDecoder sequence = new SequenceDecoder();
    private final NotAppliedDecoder notApplied = new NotAppliedDecoder();
    private final AlreadyAppliedDecoder alreadyApplied = new AlreadyAppliedDecoder();
    private final RetransmitRejectDecoder retransmitReject = new RetransmitRejectDecoder();
    private final TerminateDecoder terminate = new TerminateDecoder();
    private final MessageRejectDecoder messageReject = new MessageRejectDecoder();
    private final GenesisAckDecoder genesisAck = new GenesisAckDecoder();
    private final ReportHeaderDecoder reportHeader = new ReportHeaderDecoder();

    AnswerRouter(
            OpenSessions sessions,
            PendingGenesis genesis,
            ConnectionListener listener,
            Consumer<RejectReason> onCut,
            Predicate<NegotiationResponseDecoder> admitsSite) {
        this.admitsSite = admitsSite;
        this.onCut = onCut;
        this.sessions = sessions;
        this.genesis = genesis;
        this.listener = listener;
    }

    void onMessage(DirectBuffer buffer, int offset, int length) {
        message.wrap(buffer, offset, length);
        if (length < HEADER_LENGTH) {
            return;
        }
        header.wrap(message, 0);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID || length < HEADER_LENGTH + header.blockLength()) {
            return;
        }
        int templateId = header.templateId();
        if (templateId >= ExecutionReportDecoder.TEMPLATE_ID) {
            if (header.blockLength() >= ReportHeaderDecoder.ENCODED_LENGTH) {
                reportHeader.wrap(message, HEADER_LENGTH);
                SessionDialog dialog = sessions.bySessionId(reportHeader.sessionId());
                if (dialog != null) {
                    if (header.version() > 0 && templateId != MassQuoteReportDecoder.TEMPLATE_ID) {
                        dialog.unacknowledged().expectLongReports();
                    }
                    dialog.onReport(message, templateId);
                }
            }
        } else {
            onSessionLayer(templateId);
        }
    }

    private void onSessionLayer(int templateId) {
        switch (templateId) {
            case NegotiationResponseDecoder.TEMPLATE_ID -> {
                NegotiationResponseDecoder answer = negotiationResponse.wrapAndApplyHeader(message, 0, header);
                if (admitsSite.test(answer)) {
                    tell(sessions.byAttachId(answer.attachId()), SessionDialog::onNegotiationResponse, answer);
                }
            }
            case NegotiationRejectDecoder.TEMPLATE_ID -> {
                NegotiationRejectDecoder answer = negotiationReject.wrapAndApplyHeader(message, 0, header);
                tell(sessions.byAttachId(answer.attachId()), SessionDialog::onNegotiationReject, answer);
            }
            case EstablishmentAckDecoder.TEMPLATE_ID -> {
                EstablishmentAckDecoder answer = establishmentAck.wrapAndApplyHeader(message, 0, header);
                tell(sessions.byAttachId(answer.attachId()), SessionDialog::onEstablishmentAck, answer);
            }
            case EstablishmentRejectDecoder.TEMPLATE_ID -> {
                EstablishmentRejectDecoder answer = establishmentReject.wrapAndApplyHeader(message, 0, header);
                tell(sessions.byAttachId(answer.attachId()), SessionDialog::onEstablishmentReject, answer);
            }
            case SequenceDecoder.TEMPLATE_ID -> {
                sequence.wrapAndApplyHeader(message, 0, header);
                tell(sessions.bySessionId(sequence.sessionId()), SessionDialog::onSequence, sequence);
            }
            case NotAppliedDecoder.TEMPLATE_ID -> {
                notApplied.wrapAndApplyHeader(message, 0, header);
                tell(sessions.bySessionId(notApplied.sessionId()), SessionDialog::onNotApplied, notApplied);
            }
            case AlreadyAppliedDecoder.TEMPLATE_ID -> {
                alreadyApplied.wrapAndApplyHeader(message, 0, header);
                tell(sessions.bySessionId(alreadyApplied.sessionId()), SessionDialog::onAlreadyApplied, alreadyApplied);
            }
            case RetransmitRejectDecoder.TEMPLATE_ID -> {
                RetransmitRejectDecoder answer = retransmitReject.wrapAndApplyHeader(message, 0, header);
                tell(sessions.bySessionId(answer.sessionId()), SessionDialog::onRetransmitReject, answer);
            }
            case TerminateDecoder.TEMPLATE_ID -> {
                terminate.wrapAndApplyHeader(message, 0, header);
                tell(sessions.bySessionId(terminate.sessionId()), SessionDialog::onTerminate, terminate);
            }
            case ConnectionCutDecoder.TEMPLATE_ID ->
                onCut.accept(new ConnectionCutDecoder()
                        .wrapAndApplyHeader(message, 0, header)
                        .reason());
            case MessageRejectDecoder.TEMPLATE_ID -> onMessageReject();
            case RulesUpgradeDecoder.TEMPLATE_ID ->
                listener.onRulesUpgraded(new RulesUpgradeDecoder()
                        .wrapAndApplyHeader(message, 0, header)
                        .rulesVersion());
            case OpenAckDecoder.TEMPLATE_ID ->
                listener.onOpenAck(new OpenAckDecoder().wrapAndApplyHeader(message, 0, header));
            case GenesisAckDecoder.TEMPLATE_ID -> {
                genesis.onAnswer(RejectReason.NONE);
                listener.onGenesisAck(genesisAck.wrapAndApplyHeader(message, 0, header));
            }
            default -> {
                // Retransmission only announces what follows; anything else is of a later version.
            }
        }
    }

    private void onMessageReject() {
        messageReject.wrapAndApplyHeader(message, 0, header);
        if (messageReject.refTemplateId() == GenesisDecoder.TEMPLATE_ID && !genesis.onAnswer(messageReject.reason())) {
            return;
        }
        SessionDialog dialog = sessions.bySessionId(messageReject.sessionId());
        if (dialog == null) {
            if (messageReject.reason() == RejectReason.UNKNOWN_TEMPLATE) {
                // An older release cannot read whose message it was.
                sessions.forEach(each -> each.onUnknownTemplate(messageReject.refTemplateId()));
            }
            listener.onConnectionMessageReject(messageReject);
        } else {
            dialog.onMessageReject(messageReject);
        }
    }

    /** Sessions that are not of this connection any more are not told. */
    private static <M> void tell(SessionDialog dialog, BiConsumer<SessionDialog, M> method, M answer) {
        if (dialog != null) {
            method.accept(dialog, answer);
        }
    }
}
