package org.tallystick.client.protection;

import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.types.TraderStatus;

/**
 * An entry of the list {@code BLOCKS}.
 *
 * @param owner  who may enter no orders
 * @param status {@code BLOCKED} or {@code KILLED}
 */
public record Block(Owner owner, TraderStatus status) {
    /**
     * {@return a copy of an entry}
     *
     * @param listed the report
     */
    public static Block of(ListedBlockDecoder listed) {
        return new Block(
                new Owner(listed.participantId(), listed.accountId(), listed.targetSessionId()), listed.status());
    }
}
