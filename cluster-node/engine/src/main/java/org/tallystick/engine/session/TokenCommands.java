package org.tallystick.engine.session;

import java.util.Map;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.LogOutDecoder;
import org.tallystick.codecs.entry.TokenListRequestDecoder;
import org.tallystick.codecs.entry.TokenRegistrationDecoder;
import org.tallystick.codecs.entry.TokenRevocationDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.Tokens.Token;

/** Registers, revokes and lists the API tokens of gateways, and passes log-outs on. Only gateways check a token. */
public record TokenCommands(
        Participants participants, Connections connections, SessionEvents events, LongSupplier logTimeNs) {
    /** Applies a valid message that the dictionary assigns to this handler. */
    public void dispatch(Session session, int templateId, int version, int blockLength, DirectBuffer buffer, int body) {
        switch (templateId) {
            case TokenRegistrationDecoder.TEMPLATE_ID ->
                register(session, new TokenRegistrationDecoder().wrap(buffer, body, blockLength, version));
            case TokenRevocationDecoder.TEMPLATE_ID ->
                revoke(session, new TokenRevocationDecoder().wrap(buffer, body, blockLength, version));
            case TokenListRequestDecoder.TEMPLATE_ID ->
                list(
                        session,
                        new TokenListRequestDecoder()
                                .wrap(buffer, body, blockLength, version)
                                .fromChange());
            case LogOutDecoder.TEMPLATE_ID -> {
                LogOutDecoder logOut = new LogOutDecoder().wrap(buffer, body, blockLength, version);
                events.loggedOut(session.participantId(), logOut.logInId(), logOut.expires());
                events.adminApplied(session.id(), templateId, SessionEvents.NO_ENTITY);
            }
            default ->
                events.commandRejected(
                        session.id(), templateId, SessionEvents.NO_ENTITY, RejectReason.UNKNOWN_TEMPLATE);
        }
    }

    private void register(Session session, TokenRegistrationDecoder message) {
        Participant owner = participants.byName(message.participant());
        change(
                session,
                message.sbeTemplateId(),
                new Token(
                        message.sha256(), owner, message.roles().getRaw(), message.label(), message.created(), false));
    }

    /** A token that the state does not have enters it as revoked: a copy of a gateway's folder may still hold it. */
    private void revoke(Session session, TokenRevocationDecoder message) {
        Participant owner = participants.byName(message.participant());
        change(session, message.sbeTemplateId(), new Token(message.sha256(), owner, 0, "", 0, true));
    }

    private void change(Session session, int templateId, Token asked) {
        Connection sender = connections.get(session.connectionId());
        boolean isHash = Tokens.isHash(asked.sha256());
        Token known = isHash ? tokens().findById(asked.sha256()) : null;
        boolean isSame = known != null && known.sha256().equals(asked.sha256());
        Token token = asked.isRevoked() && isSame ? known.revoked() : asked;
        RejectReason reason = isHash ? checkSender(sender, token) : RejectReason.BAD_TEXT;
        if (isHash
                && known == null
                && tokens().mayBeForgotten(token, logTimeNs.getAsLong())
                && (reason != RejectReason.NOT_AUTHORIZED || seesNames(sender))) {
            // A gateway that may not register the token would otherwise accept its file.
            reason = RejectReason.TOKEN_REVOKED;
        } else if (reason == RejectReason.NONE) {
            reason = known == null ? checkNew(sender, token) : checkKnown(token, known);
        }
        if (reason != RejectReason.NONE) {
            events.commandRejected(session.id(), templateId, SessionEvents.NO_ENTITY, reason);
            return;
        }
        if (known == null && !hasRoom(sender, token)) {
            tokens().forget(findForgettable(sender, token), logTimeNs.getAsLong());
            participants.ids().revise(1);
        }
        if (known == null || known.isRevoked() != token.isRevoked()) {
            participants.ids().revise(tokens().renumber() ? 1 : 0);
            tokens().put(tokens().lastChange() + 1, token);
            events.tokenChanged(token);
        }
        events.adminApplied(session.id(), templateId, SessionEvents.NO_ENTITY);
    }

    private boolean seesNames(Connection sender) {
        int roles = Participant.OPERATOR | Participant.AUDITOR | Participant.CONSUMER | Participant.ALL_TRADERS;
        return sender.has(KeyRole.VIEW)
                || (participants.byName(sender.principal()).roles() & roles) != 0;
    }

    /** A token gives nothing that the connection's key could not do for that participant itself. */
    private RejectReason checkSender(Connection sender, Token token) {
        if (sender.proof == null) {
            return RejectReason.KEY_REQUIRED;
        }
        if (sender.isOperatorAdmin) {
            return token.owner() == null ? RejectReason.UNKNOWN_PARTICIPANT : RejectReason.NONE;
        }
        Participant holder = participants.byName(sender.principal());
        if (token.owner() == null || !holder.equals(token.owner()) && !holder.represents(token.owner())) {
            return RejectReason.NOT_AUTHORIZED;
        }
        boolean mayManage = sender.has(KeyRole.ADMIN) || holder.represents(token.owner());
        // At a gateway, view and read show only the participant's own things.
        int reading = KeyRole.VIEW.bit() | KeyRole.READ.bit();
        int usable = (sender.roles & (reading | KeyRole.TRADE.bit())) == 0 ? sender.roles : sender.roles | reading;
        return mayManage && (token.roles() & ~usable) == 0 ? RejectReason.NONE : RejectReason.MISSING_ROLE;
    }

    private RejectReason checkNew(Connection sender, Token token) {
        if (!token.isRevoked() && token.roles() == 0) {
            return RejectReason.BAD_VALUE;
        }

        if (!hasRoom(sender, token) && findForgettable(sender, token) == null) {
            return RejectReason.BOUND_REACHED;
        }
        return token.isRevoked() || tokens().liveOf(token.owner()) < MessageLimits.MAX_LIVE_TOKENS
                ? RejectReason.NONE
                : RejectReason.TOO_MANY_TOKENS;
    }

    private boolean hasRoom(Connection sender, Token token) {
        int own = tokens().countOf(token.owner());
        return sender.isOperatorAdmin
                ? tokens().count() < MessageLimits.MAX_TOKENS
                : own < MessageLimits.MAX_OWN_TOKENS
                        && connections.quotas().allows(MessageLimits.MAX_TOKENS, tokens().count(), own, 1);
    }

    /** The revoked API token to evict for a new one, or null. */
    private Token findForgettable(Connection sender, Token added) {
        boolean mustBeOwn = !sender.isOperatorAdmin && tokens().countOf(added.owner()) >= MessageLimits.MAX_OWN_TOKENS;
        return participants.ids().isSparse() ? tokens().firstRevoked(mustBeOwn ? added.owner() : null) : null;
    }

    /** Label and time are notes, so a repetition may have others. */
    private static RejectReason checkKnown(Token token, Token known) {
        if (!known.sha256().equals(token.sha256())) {
            return RejectReason.DUPLICATE_ID;
        }
        if (known.isRevoked() && !token.isRevoked()) {
            return RejectReason.TOKEN_REVOKED;
        }
        return known.owner().equals(token.owner()) && known.roles() == token.roles()
                ? RejectReason.NONE
                : RejectReason.DUPLICATE_ID;
    }

    /** Who sees a participant's keys sees its tokens. */
    private void list(Session session, int fromChange) {
        Participant asker = participants.get(session.participantId());
        boolean seesAll = (asker.roles() & (Participant.OPERATOR | Participant.AUDITOR)) != 0
                || connections.get(session.connectionId()).isOperatorAdmin;
        int change = Math.max(fromChange, tokens().lastChange() + 1);
        int listed = 0;
        for (Map.Entry<Integer, Token> each :
                tokens().byChange().tailMap(fromChange).entrySet()) {
            Token token = each.getValue();
            if (seesAll || asker.equals(token.owner()) || asker.represents(token.owner())) {
                events.tokenListed(session.id(), token);
                listed++;
            }
            if (listed == MessageLimits.TOKENS_PER_PAGE) {
                change = each.getKey() + 1;
                break;
            }
        }
        events.adminApplied(session.id(), TokenListRequestDecoder.TEMPLATE_ID, change);
    }

    private Tokens tokens() {
        return connections.tokens();
    }
}
