package org.tallystick.engine.event;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import java.util.function.Consumer;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.events.AccountClosedEncoder;
import org.tallystick.codecs.events.AccountDefinedEncoder;
import org.tallystick.codecs.events.CapacitySetEncoder;
import org.tallystick.codecs.events.ExchangeRestoredEncoder;
import org.tallystick.codecs.events.FreezeChangedEncoder;
import org.tallystick.codecs.events.InstrumentAmendedEncoder;
import org.tallystick.codecs.events.InstrumentDefinedEncoder;
import org.tallystick.codecs.events.InstrumentDelistedEncoder;
import org.tallystick.codecs.events.KeyRegisteredEncoder;
import org.tallystick.codecs.events.KeyRevokedEncoder;
import org.tallystick.codecs.events.ParticipantChangedEncoder;
import org.tallystick.codecs.events.ParticipantClosedEncoder;
import org.tallystick.codecs.events.ParticipantDefinedEncoder;
import org.tallystick.codecs.events.SiteStateChangedEncoder;
import org.tallystick.codecs.events.TokenRegisteredEncoder;
import org.tallystick.codecs.events.TokenRevokedEncoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RolesEncoder;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.codecs.types.Topic;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.session.Account;
import org.tallystick.engine.session.Participant;
import org.tallystick.engine.session.RegisteredKey;
import org.tallystick.engine.session.Tokens;

/** The part of {@link FrameEncoder} for what operators define, change and remove. */
abstract class DefinitionEventEncoder extends LedgerEventEncoder {
    private final InstrumentDefinedEncoder instrumentDefined = new InstrumentDefinedEncoder();
    private final ParticipantDefinedEncoder participantDefined = new ParticipantDefinedEncoder();
    private final AccountDefinedEncoder accountDefined = new AccountDefinedEncoder();

    DefinitionEventEncoder(FrameSink sink, Orders orders, ReportEncoder reports, Consumer<RejectReason> rejects) {
        super(sink, orders, reports, rejects);
    }

    @Override
    public void instrumentDefined(Instrument instrument) {
        InstrumentDefinition definition = instrument.definition();
        begin(Topic.INSTRUMENTS, instrumentDefined)
                .tickSize(definition.tickSize())
                .lotSize(definition.lotSize())
                .minQty(definition.minQty())
                .maxQty(definition.maxQty())
                .instrumentId(definition.id())
                .priceDecimals((short) definition.priceDecimals())
                .qtyDecimals((short) definition.qtyDecimals())
                .kind(definition.kind())
                .symbol(definition.symbol())
                .description(definition.description());
    }

    @Override
    public void instrumentAmended(Instrument instrument, String previousSymbol) {
        InstrumentDefinition definition = instrument.definition();
        ClearedInstrument cleared = instrument.cleared();
        boolean isPlain = cleared == null;
        begin(Topic.INSTRUMENTS, new InstrumentAmendedEncoder())
                .instrumentId(definition.id())
                .tickSize(definition.tickSize())
                .lotSize(definition.lotSize())
                .minQty(definition.minQty())
                .maxQty(definition.maxQty())
                .makerFeePpm(
                        isPlain
                                ? ClearingTerms.ABSENT
                                : cleared.contract().terms().makerFeePpm())
                .takerFeePpm(
                        isPlain
                                ? ClearingTerms.ABSENT
                                : cleared.contract().terms().takerFeePpm())
                .markPrice(isPlain ? Orders.NO_PRICE : cleared.price(cleared.prices().mark))
                .indexPrice(isPlain ? Orders.NO_PRICE : cleared.price(cleared.prices().index))
                .anchorPrice(isPlain ? Orders.NO_PRICE : cleared.price(cleared.guard().anchor))
                .heldPrice(isPlain ? Orders.NO_PRICE : cleared.price(cleared.guard().held))
                .symbol(definition.symbol())
                .previousSymbol(previousSymbol)
                .description(definition.description());
    }

    @Override
    public void instrumentDelisted(Instrument instrument) {
        begin(Topic.INSTRUMENTS, new InstrumentDelistedEncoder())
                .instrumentId(instrument.id())
                .symbol(instrument.symbol());
    }

    @Override
    public void participantDefined(Participant participant) {
        describe(ParticipantDefinedEncoder.TEMPLATE_ID, participant);
    }

    @Override
    public void participantChanged(Participant participant) {
        describe(ParticipantChangedEncoder.TEMPLATE_ID, participant);
    }

    /** Both events have the same fields. */
    private void describe(int templateId, Participant participant) {
        int count = participant.represented().length;
        int groupLength = ParticipantDefinedEncoder.RepresentsEncoder.sbeHeaderSize()
                + count * ParticipantDefinedEncoder.RepresentsEncoder.sbeBlockLength();
        int body = writer.claim(Topic.ACCOUNTS, templateId, 0, ParticipantDefinedEncoder.BLOCK_LENGTH, groupLength);
        participantDefined.wrap(buffer, body).participantId(participant.id()).name(participant.name());
        RolesEncoder roles = participantDefined.roles();
        buffer.putShort(roles.offset(), (short) participant.roles(), LITTLE_ENDIAN);
        ParticipantDefinedEncoder.RepresentsEncoder represents = participantDefined.representsCount(count);
        for (int id : participant.represented()) {
            represents.next().participantId(id);
        }
    }

    @Override
    public void accountDefined(Account account) {
        begin(Topic.ACCOUNTS, accountDefined)
                .accountId(account.id())
                .participantId(account.participantId())
                .name(account.name());
    }

    @Override
    public void participantClosed(Participant participant) {
        begin(Topic.ACCOUNTS, new ParticipantClosedEncoder())
                .participantId(participant.id())
                .name(participant.name());
    }

    @Override
    public void accountClosed(int accountId, int participantId) {
        begin(Topic.ACCOUNTS, new AccountClosedEncoder()).accountId(accountId).participantId(participantId);
    }

    @Override
    public void keyChanged(RegisteredKey key) {
        if (key.isRevoked()) {
            KeyRevokedEncoder event = begin(Topic.ACCOUNTS, new KeyRevokedEncoder());
            event.keyId(key.id())
                    .participantId(key.ownerId())
                    .owner(key.ownerName())
                    .client(key.client());
            KeyRole.encode(key.roles(), event.publicKey(key.publicKey()).roles());
        } else {
            KeyRegisteredEncoder event = begin(Topic.ACCOUNTS, new KeyRegisteredEncoder());
            event.keyId(key.id())
                    .participantId(key.ownerId())
                    .owner(key.ownerName())
                    .client(key.client());
            KeyRole.encode(key.roles(), event.publicKey(key.publicKey()).roles());
        }
    }

    @Override
    public void keyListed(int sessionId, RegisteredKey key) {
        reports.keyListed(sessionId, key);
    }

    @Override
    public void tokenChanged(Tokens.Token token) {
        KeyRole.encode(
                token.roles(),
                token.isRevoked()
                        ? begin(Topic.ACCOUNTS, new TokenRevokedEncoder())
                                .created(token.createdNs())
                                .participantId(token.owner().id())
                                .owner(token.owner().name())
                                .sha256(token.sha256())
                                .label(token.label())
                                .roles()
                        : begin(Topic.ACCOUNTS, new TokenRegisteredEncoder())
                                .created(token.createdNs())
                                .participantId(token.owner().id())
                                .owner(token.owner().name())
                                .sha256(token.sha256())
                                .label(token.label())
                                .roles());
    }

    @Override
    public void tokenListed(int sessionId, Tokens.Token token) {
        reports.tokenListed(sessionId, token);
    }

    @Override
    public void freezeChanged(Owner owner, boolean isFrozen) {
        begin(Topic.ACCOUNTS, new FreezeChangedEncoder())
                .participantId(owner.participantId())
                .accountId(owner.accountId())
                .frozen((short) (isFrozen ? 1 : 0));
    }

    @Override
    public void capacitySet(CapacityKind kind, long capacity, long previous) {
        begin(Topic.CONTROLS, new CapacitySetEncoder())
                .capacity(capacity)
                .previousCapacity(previous)
                .capacityKind(kind);
    }

    @Override
    public void exchangeRestored(long generation, long previous, long firstId) {
        begin(Topic.CONTROLS, new ExchangeRestoredEncoder())
                .generation(generation)
                .previousGeneration(previous)
                .firstId(firstId);
    }

    @Override
    public void siteStateChanged(SiteState state, long takeoverId, long restoredSeq) {
        begin(Topic.CONTROLS, new SiteStateChangedEncoder())
                .takeoverId(takeoverId)
                .restoredSeq(restoredSeq)
                .siteState(state);
    }
}
