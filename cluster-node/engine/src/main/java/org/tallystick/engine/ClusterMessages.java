package org.tallystick.engine;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.BlockHashDecoder;
import org.tallystick.codecs.entry.GenesisDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.RulesUpgradeDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.block.Blocks;
import org.tallystick.engine.session.Connections;
import org.tallystick.engine.session.Participant;

/** Reads and judges the messages about the cluster itself, which need no session: genesis, upgrade and block hash. */
final class ClusterMessages {
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final Connections connections;
    private final GenesisDecoder genesis = new GenesisDecoder();
    private final RulesUpgradeDecoder upgrade = new RulesUpgradeDecoder();
    private final BlockHashDecoder blockHash = new BlockHashDecoder();

    ClusterMessages(Connections connections) {
        this.connections = connections;
    }

    GenesisDecoder genesis(CommandValidator frame, DirectBuffer buffer, int offset) {
        return genesis.wrap(buffer, offset + BODY, frame.blockLength(), frame.version());
    }

    RejectReason checkGenesis(long connectionId, GenesisDecoder message, int schemaVersion) {
        if (!connections.isKnown(connectionId)) {
            return RejectReason.UNKNOWN_CONNECTION;
        }
        Rules rules = new Rules(message.rulesVersion());
        boolean isTooNew = rules.isKnown() && schemaVersion > rules.schemaVersion();
        return isTooNew ? RejectReason.UNSUPPORTED_VERSION : Genesis.check(message);
    }

    /** The version of the rules that an upgrade asks for. */
    int upgradeVersion(DirectBuffer buffer, int offset) {
        return upgrade.wrap(buffer, offset + BODY, RulesUpgradeDecoder.BLOCK_LENGTH, 0)
                .rulesVersion();
    }

    RejectReason checkUpgrade(long connectionId, int version, TradingVenue venue) {
        if (!connections.isKnown(connectionId)) {
            return RejectReason.UNKNOWN_CONNECTION;
        }
        Participant sender = venue.participants().byName(connections.principal(connectionId));
        if (sender == null || !venue.participants().hasRole(sender.id(), Participant.OPERATOR)) {
            return RejectReason.NOT_AUTHORIZED;
        }
        if ((connections.roles(connectionId) & RequiredRoles.of(RulesUpgradeDecoder.TEMPLATE_ID)) == 0) {
            return RejectReason.MISSING_ROLE;
        }
        if (version <= venue.genesis().rulesVersion()) {
            return RejectReason.RULES_IN_FORCE;
        }
        // A version that this release does not know gets the answer that a later release would give.
        boolean isReady = Genesis.isKnownRulesVersion(version) && connections.doAllMembersKnow(version);
        return isReady ? RejectReason.NONE : RejectReason.MEMBERS_NOT_READY;
    }

    /** Only a node itself can say which hash it found at the end of a block. */
    RejectReason reportBlockHash(
            long connectionId, CommandValidator frame, DirectBuffer buffer, int offset, Blocks blocks) {
        if (!connections.isKnown(connectionId)) {
            return RejectReason.UNKNOWN_CONNECTION;
        }
        BlockHashDecoder message = blockHash.wrap(buffer, offset + BODY, frame.blockLength(), frame.version());
        int memberId = message.memberId();
        return memberId == connections.memberId(connectionId)
                ? blocks.report(memberId, message.memberCount(), message.block(), message.hash())
                : RejectReason.NOT_AUTHORIZED;
    }
}
