package org.tallystick.engine;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.CommandValidator;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.BundleDecoder;
import org.tallystick.codecs.entry.CommandRowsDecoder;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.OpenRequestDecoder;
import org.tallystick.codecs.entry.RetirementDecoder;
import org.tallystick.codecs.entry.RulesUpgradeDecoder;
import org.tallystick.codecs.types.RejectReason;

/** Rejects messages outside a session's sequence: malformed ones, unsequenced ones, and those of newer rules. */
final class MessageRejects {
    private final EngineParts parts;
    private final TradingVenue venue;
    private final CommandValidator validator;
    private final ClusterCommands cluster;
    private final CommandValidator newest = new CommandValidator();

    /** The methods act on the message that {@code validator} has read last. */
    MessageRejects(EngineParts parts, TradingVenue venue, CommandValidator validator, ClusterCommands cluster) {
        this.parts = parts;
        this.venue = venue;
        this.validator = validator;
        this.cluster = cluster;
    }

    /** Rejects a frame that is invalid under the rules in force, unless it upgrades them or concerns a takeover. */
    void onInvalidFrame(long connectionId, RejectReason reason, DirectBuffer buffer, int offset, int length) {
        if (isOfNewerRules(reason, buffer, offset, length)) {
            applyNewer(connectionId, reason, buffer, offset);
        } else {
            Rules rules = venue.genesis().rules();
            boolean isBadBundle = validator.templateId() == BundleDecoder.TEMPLATE_ID
                            && rules.has(Rules.Feature.BUNDLES)
                    || validator.templateId() == CommandRowsDecoder.TEMPLATE_ID && rules.has(Rules.Feature.ROWS);
            reject(connectionId, isBadBundle ? RejectReason.BAD_GROUP : reason);
        }
    }

    private boolean isOfNewerRules(RejectReason reason, DirectBuffer buffer, int offset, int length) {
        return newest.validateFrame(buffer, offset, length) == RejectReason.NONE
                && (reason == RejectReason.UNKNOWN_TEMPLATE
                        || reason == RejectReason.TRAILING_BYTES
                        || reason == RejectReason.UNSUPPORTED_VERSION && newest.version() >= TaggedTerms.VERSION);
    }

    /**
     * A message that the rules in force do not know. Unless it is applied all the same, its event is that of an older release, which
     * another node may still run. Only the reply, which is not part of the state, gives the real reason.
     */
    private void applyNewer(long connectionId, RejectReason olderReason, DirectBuffer buffer, int offset) {
        int templateId = newest.templateId();
        // Releases that know version 2 at most reject an upgrade that states a later schema.
        RejectReason reason = templateId == RulesUpgradeDecoder.TEMPLATE_ID && newest.version() < TaggedTerms.VERSION
                ? cluster.upgrade(connectionId, buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH)
                : RejectReason.UNSUPPORTED_RULES;
        // A site can be lost under any rules.
        if ((templateId == OpenRequestDecoder.TEMPLATE_ID || templateId == RetirementDecoder.TEMPLATE_ID)
                && newest.validateFields() == RejectReason.NONE) {
            reason = cluster.dispatch(
                    connectionId,
                    templateId,
                    newest.version(),
                    newest.blockLength(),
                    buffer,
                    offset + MessageHeaderDecoder.ENCODED_LENGTH);
        }
        if (reason != RejectReason.NONE) {
            parts.events()
                    .messageRefused(
                            connectionId, validator.sessionId(), validator.clientSeq(), templateId, olderReason);
            parts.replies().messageReject(connectionId, newest.sessionId(), newest.clientSeq(), templateId, reason);
        }
    }

    void reject(long connectionId, RejectReason reason) {
        int sessionId = validator.sessionId();
        int templateId = validator.templateId();
        if (venue.hasGenesis()) {
            parts.events().messageRefused(connectionId, sessionId, validator.clientSeq(), templateId, reason);
        } else {
            parts.counts().onReject(reason);
        }
        parts.replies().messageReject(connectionId, sessionId, validator.clientSeq(), templateId, reason);
    }
}
