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

/**
 * Sends the commands that define and run a market: participants, accounts, assets, instruments, phases and keys.
 * Programs call these methods on an {@link ExchangeSession}. No method waits for the response, which the session's
 * listener receives; {@link BlockingClient#request} waits.
 */
public abstract class AdminRequests extends CommandWriter {
    AdminRequests() {
        // Programs extend ExchangeCommands.
    }

    /**
     * Replaces the steps of a trading calendar from an instant on. Needs the role operator. The response is an
     * {@code AdminReport}.
     *
     * @param name       the calendar's name; a new name creates a calendar
     * @param fromTimeNs steps at or after this time, in nanoseconds since the epoch, are removed; {@link #ABSENT}
     *                   removes all steps
     * @param steps      up to 64 new steps, in chronological order
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long calendar(String name, long fromTimeNs, List<ScheduledStep> steps) {
        return send(
                new CalendarRequestEncoder(),
                message -> ScheduledStep.write(steps, message.calendar(name).fromTime(fromTimeNs)));
    }

    /**
     * Sets the self-trade prevention mode for a participant's orders that state none. The sender must be that
     * participant, or have the role operator.
     *
     * @param participantId the participant whose default changes
     * @param mode          the new default
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long selfTradeDefault(int participantId, SelfTradePrevention mode) {
        return send(
                new SelfTradeDefaultRequestEncoder(),
                message -> message.participantId(participantId).selfTradePrevention(mode));
    }

    /**
     * Defines a participant. Needs the role operator, or signup for a participant whose only role is trader.
     *
     * @param participantId chosen by the operator, from 1
     * @param name          the participant's name
     * @param roles         the participant's roles, as bits of the schema's {@code Roles}
     * @param represents    for the role gateway, the ids of up to 100 participants whose sessions the gateway may
     *                      attach
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long defineParticipant(int participantId, String name, int roles, int... represents) {
        return send(new ParticipantDefinitionEncoder(), message -> {
            message.participantId(participantId).name(name);
            buffer().putShort(message.roles().clear().offset(), (short) roles, ByteOrder.LITTLE_ENDIAN);
            ParticipantDefinitionEncoder.RepresentsEncoder group = message.representsCount(represents.length);
            for (int represented : represents) {
                group.next().participantId(represented);
            }
        });
    }

    /**
     * Defines an account. Needs the role operator, or signup if the owner's only role is trader.
     *
     * @param accountId     chosen by the operator, from 1
     * @param participantId the account's owner
     * @param name          unique among the participant's accounts; empty for the anonymous one
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long defineAccount(int accountId, int participantId, String name) {
        return send(
                new AccountDefinitionEncoder(),
                message -> message.accountId(accountId)
                        .participantId(participantId)
                        .name(name));
    }

    /**
     * Defines an instrument without clearing, which begins in the phase {@code CLOSED}. Needs the role operator.
     *
     * @param instrumentId  chosen by the operator, from 1
     * @param symbol        at most 24 characters
     * @param description   at most 40 characters, may be empty
     * @param kind          the kind of instrument
     * @param priceDecimals 0 to 18
     * @param tickSize      in the smallest unit of the price
     * @param qtyDecimals   0 to 18
     * @param lotSize       in the smallest unit of the quantity
     * @param minQty        the minimum quantity of an order, in the smallest unit
     * @param maxQty        the maximum quantity of an order, in the smallest unit
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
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
                new InstrumentDefinitionEncoder(),
                message -> message.instrumentId(instrumentId)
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
     * Defines an instrument whose trades move money, and which begins in the phase {@code CLOSED}. Needs the role
     * operator, and version 3 of the exchange's rules.
     *
     * @param instrumentId  chosen by the operator, from 1; must not be the id of an asset
     * @param symbol        at most 24 characters
     * @param description   at most 40 characters, may be empty
     * @param priceDecimals 0 to 18
     * @param tickSize      in the smallest unit of the price
     * @param qtyDecimals   0 to 18
     * @param lotSize       in the smallest unit of the quantity
     * @param minQty        the minimum quantity of an order, in the smallest unit
     * @param maxQty        the maximum quantity of an order, in the smallest unit
     * @param terms         the instrument's assets, fees and margin parameters
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     * @throws IllegalArgumentException if the message cannot hold the tiers or the multiplier; nothing was sent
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
        return send(new ClearedInstrumentDefinitionEncoder(), message -> {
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
     * Replaces the margin tiers, liquidation range (house range) and maximum price age of a derivative. Needs a key
     * with the role money, and version 4 of the exchange's rules. A settlement cycle follows, so higher margins can
     * cause liquidations at once. The response is an {@code AdminReport}.
     *
     * @param instrumentId the derivative
     * @param terms        the new parameters; an absent one is reset to the default, not left unchanged
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     * @throws IllegalArgumentException if the message cannot hold the tiers; nothing was sent
     */
    public long marginTerms(int instrumentId, MarginTerms terms) {
        requireEncodable(terms.tiers());
        return send(new MarginTermsRequestEncoder(), message -> terms.write(message.instrumentId(instrumentId)));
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
     * Defines an asset, such as a currency. Needs the role operator, and version 3 of the exchange's rules. The
     * response is an {@code AdminReport} with the asset's id.
     *
     * @param assetId  an id that no instrument or asset has, or {@link #NO_ID} for the highest free id
     * @param symbol   a symbol that no instrument or asset has
     * @param decimals the number of decimals of an amount, 0 to 18
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long defineAsset(int assetId, String symbol, int decimals) {
        return send(
                new AssetDefinitionEncoder(),
                message -> message.newId(assetId).symbol(symbol).decimals((short) decimals));
    }

    /**
     * Sets the trading phase of an instrument. Needs the role operator.
     *
     * @param instrumentId instrument
     * @param phase        the new phase
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long tradingPhase(int instrumentId, TradingPhase phase) {
        return send(
                new TradingPhaseRequestEncoder(),
                message -> message.instrumentId(instrumentId).phase(phase));
    }

    /**
     * Uncrosses an instrument's book: executes the crossing orders at one auction price. Needs the role operator.
     *
     * @param instrumentId instrument
     * @param price        the auction price in the smallest unit, or {@link #ABSENT} to let the exchange compute the
     *                     price
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long uncross(int instrumentId, long price) {
        return send(
                new UncrossRequestEncoder(),
                message -> message.instrumentId(instrumentId).price(price));
    }

    /**
     * Requests the indicative price and volume of an uncross now. The response is an {@code AuctionIndicative}.
     *
     * @param instrumentId instrument
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long indicative(int instrumentId) {
        return send(new AuctionIndicativeRequestEncoder(), message -> message.instrumentId(instrumentId));
    }

    /**
     * Requests the market hash and the state hash, in a {@code HashReport}. Needs the role operator or auditor.
     *
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long hash() {
        return send(new HashRequestEncoder(), message -> {});
    }

    /**
     * Registers a public key. Needs a key with the role admin. The response is an {@code AdminReport} with the new
     * key's id.
     *
     * @param participant the name of the participant that owns the key
     * @param client      the name of the participant's client that uses the key; each client may have two live keys
     * @param key         the public key
     * @param roles       the key's roles, one or more
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long registerKey(String participant, String client, VerifyingKey key, Set<KeyRole> roles) {
        return send(
                new KeyRegistrationEncoder(),
                message -> KeyRole.encode(
                        KeyRole.bits(roles),
                        message.participant(participant)
                                .client(client)
                                .publicKey(key.hex())
                                .roles()));
    }

    /**
     * Revokes a key permanently, and closes the connections that use the key. Needs a key with the role admin.
     *
     * @param key the public key to revoke
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long revokeKey(VerifyingKey key) {
        return send(new KeyRevocationEncoder(), message -> message.publicKey(key.hex()));
    }

    /**
     * Requests a page of up to 16 keys. Each key is a {@code KeyReport}, and an {@code AdminReport} ends the page. That
     * report's {@code entityId}, if present, is the {@code fromKeyId} of the next page.
     *
     * @param fromKeyId the key id at which the page begins; 1 for the first page
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long listKeys(int fromKeyId) {
        return send(new KeyListRequestEncoder(), message -> message.fromKeyId(fromKeyId));
    }

    /**
     * Registers an API token for the HTTP and FIX gateways. An operator's admin key may register any API token. A
     * firm's admin key may do so for that firm, and a gateway's key for the participants that the gateway represents,
     * both with roles that the key has. The response is an {@code AdminReport}.
     *
     * @param sha256      the API token's SHA-256 hash, as 64 lower-case hexadecimal digits
     * @param participant the name of the participant for which the bearer acts
     * @param roles       the API token's roles, one or more
     * @param label       a note of up to 40 printable ASCII characters
     * @param createdNs   when the API token was created, in nanoseconds since the epoch
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long registerToken(String sha256, String participant, Set<KeyRole> roles, String label, long createdNs) {
        return send(
                new TokenRegistrationEncoder(),
                message -> KeyRole.encode(
                        KeyRole.bits(roles),
                        message.created(createdNs)
                                .participant(participant)
                                .sha256(sha256)
                                .label(label)
                                .roles()));
    }

    /**
     * Revokes an API token permanently, even one that was never registered. The response is an {@code AdminReport}.
     *
     * @param sha256      the API token's SHA-256 hash, as 64 lower-case hexadecimal digits
     * @param participant the owner's name; used only if the API token was never registered
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long revokeToken(String sha256, String participant) {
        return send(
                new TokenRevocationEncoder(),
                message -> message.participant(participant).sha256(sha256));
    }

    /**
     * Requests a page of up to 16 registered or revoked API tokens. Each is a {@code TokenReport}, and an
     * {@code AdminReport} ends the page. That report's {@code entityId} is the {@code fromChange} for the next page, or
     * for later changes.
     *
     * @param fromChange the number of the first registration or revocation to list; 1 for all
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long listTokens(int fromChange) {
        return send(new TokenListRequestEncoder(), message -> message.fromChange(fromChange));
    }

    /**
     * Notifies all gateways that a log-in of the session's participant has ended. The response is an
     * {@code AdminReport}.
     *
     * @param logInId   the number in the log-in's cookie, 0 or more
     * @param expiresNs when the log-in would have expired, in nanoseconds since the epoch
     * @return the message's sequence number; negative if nothing was sent, see {@link ExchangeSession}
     */
    public long logOut(long logInId, long expiresNs) {
        return send(new LogOutEncoder(), message -> message.logInId(logInId).expires(expiresNs));
    }
}
