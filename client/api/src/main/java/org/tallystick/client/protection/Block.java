package org.tallystick.client.protection;

import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.types.TraderStatus;

/**
 * A trading block, as in the exchange's list {@code BLOCKS}.
 *
 * @param owner  the participant, account or session whose new orders are rejected
 * @param status {@code BLOCKED} if live orders stay, or {@code KILLED} if live orders are cancelled too
 */
public record Block(Owner owner, TraderStatus status) {
    /**
     * {@return a copy of an entry of the exchange's list {@code BLOCKS}}
     *
     * @param listed the list entry
     */
    public static Block of(ListedBlockDecoder listed) {
        return new Block(
                new Owner(listed.participantId(), listed.accountId(), listed.targetSessionId()), listed.status());
    }
}
