package org.tallystick.engine;

import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.BlockHashDecoder;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.codecs.entry.MemoryStatementDecoder;
import org.tallystick.codecs.entry.OpenRequestDecoder;
import org.tallystick.codecs.entry.RetirementDecoder;
import org.tallystick.codecs.entry.RulesUpgradeDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.session.Connections;
import org.tallystick.engine.session.KeyCommands;
import org.tallystick.engine.session.Participant;

/** Applies the messages about the cluster itself, which need no session: genesis, rules upgrades, takeovers and the nodes' statements. */
final class ClusterCommands {
    final SiteChanges site;

    private final EngineParts parts;
    private final Connections connections;
    private final TradingVenue venue;
    private final Capacities capacities;
    private final KeyCommands keys;
    private final Consumer<TradingVenue> successor;
    private final BlockHashDecoder blockHash = new BlockHashDecoder();

    ClusterCommands(EngineParts parts, Capacities capacities, KeyCommands keys, Consumer<TradingVenue> successor) {
        this.parts = parts;
        this.capacities = capacities;
        this.keys = keys;
        this.successor = successor;
        connections = parts.connections();
        venue = capacities.venue();
        site = new SiteChanges(parts, venue);
        // Sessions know no market, which has the state of the site.
        parts.replies().state(site::stated);
    }

    RejectReason dispatch(
            long connectionId, int templateId, int version, int blockLength, DirectBuffer buffer, int body) {
        return switch (templateId) {
            case GenesisDecoder.TEMPLATE_ID ->
                applyGenesis(connectionId, new GenesisDecoder().wrap(buffer, body, blockLength, version), version);
            case RulesUpgradeDecoder.TEMPLATE_ID -> upgrade(connectionId, buffer, body);
            case BlockHashDecoder.TEMPLATE_ID ->
                reportBlockHash(connectionId, blockHash.wrap(buffer, body, blockLength, version));
            case MemoryStatementDecoder.TEMPLATE_ID ->
                capacities.state(connectionId, new MemoryStatementDecoder().wrap(buffer, body, blockLength, version));
            case OpenRequestDecoder.TEMPLATE_ID -> {
                RejectReason reason = checkOperator(connectionId, templateId);
                yield reason == RejectReason.NONE
                        ? site.open(connectionId, new OpenRequestDecoder().wrap(buffer, body, blockLength, version))
                        : reason;
            }
            case RetirementDecoder.TEMPLATE_ID ->
                site.retire(connectionId, new RetirementDecoder().wrap(buffer, body, blockLength, version));
            default -> RejectReason.UNKNOWN_TEMPLATE;
        };
    }

    private RejectReason applyGenesis(long connectionId, GenesisDecoder message, int schemaVersion) {
        RejectReason reason =
                venue.hasGenesis() ? RejectReason.GENESIS_EXISTS : checkGenesis(connectionId, message, schemaVersion);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        boolean isFlow = message.clockMode() == ClockMode.FLOW;
        Genesis genesis = Genesis.decode(message);
        Transaction transaction = parts.transaction();
        transaction.engineTimeNs(Math.max(0, isFlow ? message.transactTime() : transaction.logTimeNs));
        TradingVenue opened = parts.newVenue(genesis);
        successor.accept(opened);
        parts.events().genesisApplied(genesis);
        opened.participants().defineOperator(genesis.operator());
        parts.events().participantDefined(opened.participants().get(1));
        parts.replies().genesisAck(connectionId, genesis.clusterId(), transaction.logPosition);
        if (!genesis.rules().has(Rules.Feature.KEYS)) {
            keys.forgetProofs();
        }
        return RejectReason.NONE;
    }

    private RejectReason checkGenesis(long connectionId, GenesisDecoder message, int schemaVersion) {
        if (!connections.isKnown(connectionId)) {
            return RejectReason.UNKNOWN_CONNECTION;
        }
        Rules rules = new Rules(message.rulesVersion());
        boolean isTooNew = rules.isKnown() && schemaVersion > rules.schemaVersion();
        return isTooNew ? RejectReason.UNSUPPORTED_VERSION : Genesis.check(message);
    }

    RejectReason upgrade(long connectionId, DirectBuffer buffer, int body) {
        int version = new RulesUpgradeDecoder()
                .wrap(buffer, body, RulesUpgradeDecoder.BLOCK_LENGTH, 0)
                .rulesVersion();
        RejectReason reason = checkUpgrade(connectionId, version);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        Rules before = venue.genesis().rules();
        ClearingCommands.upgradeReferences(venue, new Rules(version));
        successor.accept(venue.upgrade(version));
        parts.events().rulesUpgraded(version);
        venue.exchange().upgradeFrom(before, parts.transaction().engineTimeNs);
        parts.replies().rulesUpgraded(connectionId, version);
        return RejectReason.NONE;
    }

    private RejectReason checkOperator(long connectionId, int templateId) {
        if (!connections.isKnown(connectionId)) {
            return RejectReason.UNKNOWN_CONNECTION;
        }
        Participant sender = venue.participants().byName(connections.principal(connectionId));
        if (sender == null || !venue.participants().hasRole(sender.id(), Participant.OPERATOR)) {
            return RejectReason.NOT_AUTHORIZED;
        }
        return (connections.roles(connectionId) & RequiredRoles.of(templateId)) == 0
                ? RejectReason.MISSING_ROLE
                : RejectReason.NONE;
    }

    private RejectReason checkUpgrade(long connectionId, int version) {
        RejectReason reason = checkOperator(connectionId, RulesUpgradeDecoder.TEMPLATE_ID);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (version <= venue.genesis().rulesVersion()) {
            return RejectReason.RULES_IN_FORCE;
        }
        // That upgrade liquidates, and would trade with restored orders.
        if (!venue.exchange().blocks().isSiteOpen() && !venue.genesis().rules().has(Rules.Feature.SOLVENCY)) {
            return venue.exchange().blocks().siteRejection();
        }
        // A version that this release does not know is rejected as a later release would reject it.
        boolean isReady = Genesis.isKnownRulesVersion(version) && connections.doAllMembersKnow(version);
        return isReady ? RejectReason.NONE : RejectReason.MEMBERS_NOT_READY;
    }

    /** Only a node itself can state the hash that it computed at the end of an event block. */
    private RejectReason reportBlockHash(long connectionId, BlockHashDecoder message) {
        if (!connections.isKnown(connectionId)) {
            return RejectReason.UNKNOWN_CONNECTION;
        }
        int memberId = message.memberId();
        return memberId == connections.memberId(connectionId)
                ? parts.blocks().report(memberId, message.memberCount(), message.block(), message.hash())
                : RejectReason.NOT_AUTHORIZED;
    }
}
