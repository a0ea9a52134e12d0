package org.tallystick.archive.query;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.DeleveragedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.WireField;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.Topic;
import org.tallystick.node.storage.StorageException;

/** Finds the liquidations and deleveragings of an account. */
public record CloseOutSearch(NodeSource node, JobProgress progress) {
    /** The sequence numbers of its liquidation events, oldest first; a {@link StorageException} if there is none. */
    public List<Long> of(String account) {
        return find(account, ClosedOutDecoder.TEMPLATE_ID, "liquidation");
    }

    /** The same for its deleveragings. */
    public List<Long> deleveragingsOf(String account) {
        return find(account, DeleveragedDecoder.TEMPLATE_ID, "deleveraging");
    }

    private List<Long> find(String account, int templateId, String what) {
        List<Long> found = new ArrayList<>();
        WireField accountId = WireSchema.events().message(templateId).field("accountId");
        EventScan scan = EventScan.of(
                node,
                1L << Topic.MONEY.value(),
                event -> {
                    if (event.templateId == templateId
                            && event.names.isCalled(
                                    FieldKind.ACCOUNT,
                                    (int) accountId.number(
                                            event.buffer, event.offset + MessageHeaderDecoder.ENCODED_LENGTH),
                                    account)) {
                        found.add(event.copy().at().seq());
                    }
                },
                progress);
        String name = scan.names.ownedAccount(scan.names.oneEver(FieldKind.ACCOUNT, account));
        if (scan.damage != null) {
            throw new StorageException(
                    "the event stream of " + node.name() + " cannot be read to its end: " + scan.damage);
        }
        if (found.isEmpty()) {
            throw new StorageException(node.name() + " has recorded no " + what + " of " + name);
        }
        return found;
    }
}
