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
 * Makes an account's statement from the event stream: {@code exchange.events(new Statement(7, System.out::println))}. It
 * keeps no entry.
 */
public final class Statement implements EventHandler {
    private final int accountId;
    private final Consumer<StatementEntry> entries;
    private final Int2ObjectHashMap<Asset> assets = new Int2ObjectHashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TransferBookedDecoder transfer = new TransferBookedDecoder();
    private long timeNs;

    /**
     * A statement from the first event on.
     *
     * @param accountId number of the account
     * @param entries   takes them, oldest first
     */
    public Statement(int accountId, Consumer<StatementEntry> entries) {
        this(accountId, List.of(), entries);
    }

    /**
     * A statement from a later event on.
     *
     * @param accountId number of the account
     * @param known     the assets that were defined before that event
     * @param entries   takes them, oldest first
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
