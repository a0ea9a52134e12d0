package org.tallystick.archive.query;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.Topic;
import org.tallystick.node.storage.StorageException;

/** Finds the close-outs of an account. */
public record CloseOutSearch(NodeSource node, JobProgress progress) {
    /** The numbers of their events, the oldest first; a {@link StorageException} if there is none. */
    public List<Long> of(String account) {
        List<Long> found = new ArrayList<>();
        ClosedOutDecoder closed = new ClosedOutDecoder();
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        EventScan scan = EventScan.of(
                node,
                1L << Topic.MONEY.value(),
                event -> {
                    if (event.templateId == ClosedOutDecoder.TEMPLATE_ID
                            && event.names.isCalled(
                                    FieldKind.ACCOUNT,
                                    closed.wrapAndApplyHeader(event.buffer, event.offset, header)
                                            .accountId(),
                                    account)) {
                        found.add(event.copy().at().seq());
                    }
                },
                progress);
        String name = scan.names.ownedAccount(scan.names.one(FieldKind.ACCOUNT, account));
        if (scan.damage != null) {
            throw new StorageException(
                    "the event stream of " + node.name() + " cannot be read to its end: " + scan.damage);
        }
        if (found.isEmpty()) {
            throw new StorageException(node.name() + " has recorded no close-out of " + name);
        }
        return found;
    }
}
