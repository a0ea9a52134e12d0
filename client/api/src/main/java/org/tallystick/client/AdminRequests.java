package org.tallystick.client;

import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Set;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.entry.AccountDefinitionEncoder;
import org.tallystick.codecs.entry.AssetDefinitionEncoder;
import org.tallystick.codecs.entry.AuctionIndicativeRequestEncoder;
import org.tallystick.codecs.entry.CalendarRequestEncoder;
import org.tallystick.codecs.entry.ClearedInstrumentDefinitionEncoder;
import org.tallystick.codecs.entry.HashRequestEncoder;
import org.tallystick.codecs.entry.InstrumentDefinitionEncoder;
import org.tallystick.codecs.entry.KeyListRequestEncoder;
import org.tallystick.codecs.entry.KeyRegistrationEncoder;
import org.tallystick.codecs.entry.KeyRevocationEncoder;
import org.tallystick.codecs.entry.LogOutEncoder;
import org.tallystick.codecs.entry.MarginTermsRequestEncoder;
import org.tallystick.codecs.entry.ParticipantDefinitionEncoder;
import org.tallystick.codecs.entry.SelfTradeDefaultRequestEncoder;
import org.tallystick.codecs.entry.TokenListRequestEncoder;
import org.tallystick.codecs.entry.TokenRegistrationEncoder;
import org.tallystick.codecs.entry.TokenRevocationEncoder;
import org.tallystick.codecs.entry.TradingPhaseRequestEncoder;
import org.tallystick.codecs.entry.UncrossRequestEncoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.TradingPhase;

/** Writes the commands that define and run a market: participants, accounts, assets, instruments, phases and keys. */
public abstract class AdminRequests extends CommandWriter {
    private final ParticipantDefinitionEncoder participant = new ParticipantDefinitionEncoder();
    private final AccountDefinitionEncoder account = new AccountDefinitionEncoder();
    private final InstrumentDefinitionEncoder instrument = new InstrumentDefinitionEncoder();
    private final TradingPhaseRequestEncoder phaseRequest = new TradingPhaseRequestEncoder();
    private final UncrossRequestEncoder uncrossRequest = new UncrossRequestEncoder();
    private final AuctionIndicativeRequestEncoder indicativeRequest = new AuctionIndicativeRequestEncoder();
    private final HashRequestEncoder hashRequest = new HashRequestEncoder();
    private final SelfTradeDefaultRequestEncoder selfTradeDefault = new SelfTradeDefaultRequestEncoder();

    AdminRequests() {
        // Programs extend ExchangeCommands.
    }

    /**
     * Replaces the steps of a calendar from an instant on; role operator. The response is an {@code AdminReport}.
     *
     * @param name       of the calendar, which its first message creates
     * @param fromTimeNs steps at or after it are removed; {@link #ABSENT}: all
     * @param steps      up to 64, in the order of their times
     * @return clientSeq or a negative result
     */
    public long calendar(String name, long fromTimeNs, List<ScheduledStep> steps) {
        CalendarRequestEncoder message = new CalendarRequestEncoder();
        return send(
                message, () -> ScheduledStep.write(steps, message.calendar(name).fromTime(fromTimeNs)));
    }

    /**
     * Sets the self-trade prevention of a participant's orders that state none; role operator, or the participant itself.
     *
     * @param participantId participant
     * @param mode          from now on
     * @return clientSeq or a negative result
     */
    public long selfTradeDefault(int participantId, SelfTradePrevention mode) {
        return send(
                selfTradeDefault,
                () -> selfTradeDefault.participantId(participantId).selfTradePrevention(mode));
    }

    /**
     * Defines a participant; role operator.
     *
     * @param participantId chosen by the operator, from 1
     * @param name          of the participant
     * @param roles         bits of the roles, as in the schema's {@code Roles}
     * @param represents    with role gateway, the participants whose sessions it may attach; at most 100
     * @return clientSeq or a negative result
     */
    public long defineParticipant(int participantId, String name, int roles, int... represents) {
        if (!begin(participant)) {
            return refusal();
        }
        participant.participantId(participantId).name(name);
        participant.roles().clear();
        buffer().putShort(participant.roles().offset(), (short) roles, ByteOrder.LITTLE_ENDIAN);
        ParticipantDefinitionEncoder.RepresentsEncoder group = participant.representsCount(represents.length);
        for (int represented : represents) {
            group.next().participantId(represented);
        }
        return send(participant);
    }

    /**
     * Defines an account; role operator.
     *
     * @param accountId     chosen by the operator, from 1
     * @param participantId owner
     * @param name          unique among the participant's accounts; empty for the anonymous one
     * @return clientSeq or a negative result
     */
    public long defineAccount(int accountId, int participantId, String name) {
        return send(
                account,
                () -> account.accountId(accountId).participantId(participantId).name(name));
    }

    /**
     * Defines an instrument, which begins CLOSED; role operator.
     *
     * @param instrumentId  chosen by the operator, from 1
     * @param symbol        at most 24 characters
     * @param description   at most 40 characters, may be empty
     * @param kind          of the instrument
     * @param priceDecimals 0 to 18
     * @param tickSize      in the smallest unit of the price
     * @param qtyDecimals   0 to 18
     * @param lotSize       in the smallest unit of the quantity
     * @param minQty        least quantity of an order
     * @param maxQty        greatest quantity of an order
     * @return clientSeq or a negative result
     */
    public long defineInstrument(
            int instrumentId,
            String symbol,
            String description,
            InstrumentKind kind,
            int priceDecimals,
            long tickSize,
            int qtyDecimals,
            long lotSize,
            long minQty,
            long maxQty) {
        return send(
                instrument,
                () -> instrument
                        .instrumentId(instrumentId)
                        .tickSize(tickSize)
                        .lotSize(lotSize)
                        .minQty(minQty)
                        .maxQty(maxQty)
                        .priceDecimals((short) priceDecimals)
                        .qtyDecimals((short) qtyDecimals)
                        .kind(kind)
                        .symbol(symbol)
                        .description(description));
    }

    /**
     * Defines an instrument whose trades move money. It begins CLOSED; role operator. It needs version 3 of the rules.
     *
     * @param instrumentId  chosen by the operator, from 1; no asset may have it
     * @param symbol        at most 24 characters
     * @param description   at most 40 characters, may be empty
     * @param priceDecimals 0 to 18
     * @param tickSize      in the smallest unit of the price
     * @param qtyDecimals   0 to 18
     * @param lotSize       in the smallest unit of the quantity
     * @param minQty        least quantity of an order
     * @param maxQty        greatest quantity of an order
     * @param terms         its assets, fees and margin
     * @return clientSeq or a negative result
     * @throws IllegalArgumentException where the message cannot hold the tiers or the multiplier; nothing was sent
     */
    public long defineClearedInstrument(
            int instrumentId,
            String symbol,
            String description,
            int priceDecimals,
            long tickSize,
            int qtyDecimals,
            long lotSize,
            long minQty,
            long maxQty,
            ClearingTerms terms) {
        requireEncodable(terms.tiers());
        requireEncodable(terms.multiplier());
        ClearedInstrumentDefinitionEncoder message = new ClearedInstrumentDefinitionEncoder();
        return send(message, () -> {
            message.instrumentId(instrumentId)
                    .tickSize(tickSize)
                    .lotSize(lotSize)
                    .minQty(minQty)
                    .maxQty(maxQty)
                    .priceDecimals((short) priceDecimals)
                    .qtyDecimals((short) qtyDecimals)
                    .symbol(symbol)
                    .description(description);
            message.limit(terms.write(message.clearing(), message.limit()));
        });
    }

    /**
     * Replaces the margin tiers, liquidation range (house range) and price age of a derivative; role money. It
     * needs version 4 of the rules. A settlement cycle follows, so higher margins can liquidate at once. The response
     * is an {@code AdminReport}.
     *
     * @param instrumentId of the derivative
     * @param terms        what they leave out takes its default, and does not stay as it was
     * @return clientSeq or a negative result
     * @throws IllegalArgumentException where the message cannot hold the tiers; nothing was sent
     */
    public long marginTerms(int instrumentId, MarginTerms terms) {
        requireEncodable(terms.tiers());
        MarginTermsRequestEncoder message = new MarginTermsRequestEncoder();
        return send(message, () -> terms.write(message.instrumentId(instrumentId)));
    }

    /** A few tiers too many still reach the exchange, whose rejection is then on record. */
    private static void requireEncodable(List<ClearingTerms.Tier> tiers) {
        if (tiers.size() > 2 * MessageLimits.MAX_TIERS) {
            throw new IllegalArgumentException("a derivative has at most " + MessageLimits.MAX_TIERS + " margin tiers");
        }
    }

    private static void requireEncodable(BigDecimal multiplier) {
        if (multiplier.setScale(Math.max(0, multiplier.scale())).unscaledValue().bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException("the multiplier " + multiplier + " has too many digits");
        }
    }

    /**
     * Defines an asset; role operator. It needs version 3 of the rules. The {@code AdminReport} has its id.
     *
     * @param assetId  that no instrument has, or {@link #NO_ID} for the highest free one
     * @param symbol   that no instrument has
     * @param decimals of its smallest unit, 0 to 18
     * @return clientSeq or a negative result
     */
    public long defineAsset(int assetId, String symbol, int decimals) {
        AssetDefinitionEncoder message = new AssetDefinitionEncoder();
        return send(message, () -> message.newId(assetId).symbol(symbol).decimals((short) decimals));
    }

    /**
     * Sets the trading phase of an instrument; role operator.
     *
     * @param instrumentId instrument
     * @param phase        from now on
     * @return clientSeq or a negative result
     */
    public long tradingPhase(int instrumentId, TradingPhase phase) {
        return send(phaseRequest, () -> phaseRequest.instrumentId(instrumentId).phase(phase));
    }

    /**
     * Uncrosses an instrument's book; role operator.
     *
     * @param instrumentId instrument
     * @param price        auction price, {@link #ABSENT}: computed
     * @return clientSeq or a negative result
     */
    public long uncross(int instrumentId, long price) {
        return send(
                uncrossRequest, () -> uncrossRequest.instrumentId(instrumentId).price(price));
    }

    /**
     * Asks what an uncross would do now.
     *
     * @param instrumentId instrument
     * @return clientSeq or a negative result
     */
    public long indicative(int instrumentId) {
        return send(indicativeRequest, () -> indicativeRequest.instrumentId(instrumentId));
    }

    /**
     * Asks for the market hash and the state hash; role operator or auditor.
     *
     * @return clientSeq or a negative result
     */
    public long hash() {
        return send(hashRequest, () -> {});
    }

    /**
     * Registers a public key; needs a key with role admin. The {@code AdminReport} has its number.
     *
     * @param participant name of its participant
     * @param client      which of the participant's clients has it; each may have two live keys
     * @param key         the public half
     * @param roles       one or more
     * @return clientSeq or a negative result
     */
    public long registerKey(String participant, String client, VerifyingKey key, Set<KeyRole> roles) {
        KeyRegistrationEncoder message = new KeyRegistrationEncoder();
        return send(
                message,
                () -> KeyRole.encode(
                        KeyRole.bits(roles),
                        message.participant(participant)
                                .client(client)
                                .publicKey(key.hex())
                                .roles()));
    }

    /**
     * Revokes a key permanently, and closes its connections; needs a key with role admin.
     *
     * @param key the public half
     * @return clientSeq or a negative result
     */
    public long revokeKey(VerifyingKey key) {
        KeyRevocationEncoder message = new KeyRevocationEncoder();
        return send(message, () -> message.publicKey(key.hex()));
    }

    /**
     * Asks for up to 16 keys. An {@code AdminReport} follows them; its entity, if it has one, is the number to continue
     * from.
     *
     * @param fromKeyId 1 for the first
     * @return clientSeq or a negative result
     */
    public long listKeys(int fromKeyId) {
        KeyListRequestEncoder message = new KeyListRequestEncoder();
        return send(message, () -> message.fromKeyId(fromKeyId));
    }

    /**
     * Registers an API token of the gateways; see "API tokens" in the page on keys for who may. The response is an
     * {@code AdminReport}.
     *
     * @param sha256      of the token, as 64 small hexadecimal digits
     * @param participant for whom its bearer acts
     * @param roles       one or more
     * @param label       a note of up to 40 printable ASCII characters
     * @param createdNs   when it was made, ns since the epoch
     * @return clientSeq or a negative result
     */
    public long registerToken(String sha256, String participant, Set<KeyRole> roles, String label, long createdNs) {
        TokenRegistrationEncoder message = new TokenRegistrationEncoder();
        return send(
                message,
                () -> KeyRole.encode(
                        KeyRole.bits(roles),
                        message.created(createdNs)
                                .participant(participant)
                                .sha256(sha256)
                                .label(label)
                                .roles()));
    }

    /**
     * Revokes an API token permanently. The response is an {@code AdminReport}.
     *
     * @param sha256      of the token
     * @param participant whose it is; it counts only if the token was never registered
     * @return clientSeq or a negative result
     */
    public long revokeToken(String sha256, String participant) {
        TokenRevocationEncoder message = new TokenRevocationEncoder();
        return send(message, () -> message.participant(participant).sha256(sha256));
    }

    /**
     * Asks for up to 16 API tokens. An {@code AdminReport} follows them; its entity is the number to continue from, now
     * or later.
     *
     * @param fromChange 1 for all
     * @return clientSeq or a negative result
     */
    public long listTokens(int fromChange) {
        TokenListRequestEncoder message = new TokenListRequestEncoder();
        return send(message, () -> message.fromChange(fromChange));
    }

    /**
     * Notifies all gateways that a log-in of the session's participant has ended. The response is an
     * {@code AdminReport}.
     *
     * @param logInId   the number in its cookie, 0 or more
     * @param expiresNs when it would have ended by itself
     * @return clientSeq or a negative result
     */
    public long logOut(long logInId, long expiresNs) {
        LogOutEncoder message = new LogOutEncoder();
        return send(message, () -> message.logInId(logInId).expires(expiresNs));
    }
}
