package org.tallystick.client.clearing;

import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamException;
import org.tallystick.codecs.events.AssetDefinedDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;

/**
 * An event handler that turns the event stream into an account's statement, with one {@link StatementEntry} for each
 * change of cash: {@code exchange.events(new Statement(7, System.out::println))}. Entries are passed on as the events
 * are read, on the reading thread, and are not stored. A transfer in an unknown asset causes an
 * {@link EventStreamException}.
 */
public final class Statement implements EventHandler {
    private final int accountId;
    private final Consumer<StatementEntry> entries;
    private final Int2ObjectHashMap<Asset> assets = new Int2ObjectHashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private long timeNs;

    /**
     * Creates a statement for a stream that is read from the first event.
     *
     * @param accountId the account to report on
     * @param entries   receives the entries, oldest first
     */
    public Statement(int accountId, Consumer<StatementEntry> entries) {
        this(accountId, List.of(), entries);
    }

    /**
     * Creates a statement for a stream that is read from a later event than the first.
     *
     * @param accountId the account to report on
     * @param known     the assets that were defined before that event, as from {@link LedgerView#assets}
     * @param entries   receives the entries, oldest first
     */
    public Statement(int accountId, List<Asset> known, Consumer<StatementEntry> entries) {
        this.accountId = accountId;
        this.entries = entries;
        known.forEach(asset -> assets.put(asset.id(), asset));
    }

    @Override
    public void onBegin(FrameHeaderDecoder frame) {
        timeNs = frame.engineTime();
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        if (templateId == AssetDefinedDecoder.TEMPLATE_ID) {
            AssetDefinedDecoder event = new AssetDefinedDecoder().wrapAndApplyHeader(buffer, offset, header);
            assets.put(event.assetId(), new Asset(event.assetId(), event.symbol(), event.decimals()));
        } else if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
            transfer.wrapAndApplyHeader(buffer, offset, header);
            if (transfer.fromAccountId() == accountId || transfer.toAccountId() == accountId) {
                onTransfer(seq);
            }
        }
    }

    private void onTransfer(long seq) {
        Asset asset = assets.get(transfer.assetId());
        if (asset == null) {
            throw new EventStreamException("event " + seq + " refers to asset " + transfer.assetId()
                    + ", which the statement does not know: give it the assets, or read from the first event");
        }
        StatementEntry.of(transfer, asset, seq, timeNs).stream()
                .filter(entry -> entry.accountId() == accountId)
                .forEach(entries);
    }
}
