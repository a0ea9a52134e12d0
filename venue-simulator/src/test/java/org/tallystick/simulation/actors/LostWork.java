package org.tallystick.simulation.actors;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.agrona.DirectBuffer;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.KeyRevokedDecoder;
import org.tallystick.codecs.events.TokenRevokedDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.PayoutSource;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;

/** The operator's own records of the payments and revocations that one shard's backup lacks. */
final class LostWork implements ShardListener {
    private final List<Item> items = new ArrayList<>();

    /** The reference is null unless it is a withdrawal that has one. */
    record Item(boolean isPayment, Long reference, ToLongFunction<ExchangeSession> writer) {}

    List<Item> items() {
        return List.copyOf(items);
    }

    @Override
    public void onEvent(FrameHeaderDecoder header, int templateId, DirectBuffer buffer, int offset) {
        if (templateId == TransferBookedDecoder.TEMPLATE_ID) {
            onTransfer(Shard.decode(new TransferBookedDecoder(), buffer, offset));
        } else if (templateId == KeyRevokedDecoder.TEMPLATE_ID) {
            String key = Shard.decode(new KeyRevokedDecoder(), buffer, offset).publicKey();
            items.add(new Item(false, null, session -> session.revokeKey(new VerifyingKey(key))));
        } else if (templateId == TokenRevokedDecoder.TEMPLATE_ID) {
            TokenRevokedDecoder token = Shard.decode(new TokenRevokedDecoder(), buffer, offset);
            String hash = token.sha256();
            String owner = token.owner();
            items.add(new Item(false, null, session -> session.revokeToken(hash, owner)));
        }
    }

    private void onTransfer(TransferBookedDecoder booked) {
        Long reference =
                booked.transferKind() == TransferKind.WITHDRAWAL && booked.causeId() > 0 ? booked.causeId() : null;
        OperatorCommand command = switch (booked.transferKind()) {
            case DEPOSIT -> Clients.command("DepositRequest", booked.assetId(), booked.toAccountId(), booked.amount());
            case WITHDRAWAL ->
                Clients.command(
                        "WithdrawalRequest", booked.assetId(), booked.fromAccountId(), booked.amount(), reference);
            case TRANSFER ->
                Clients.command(
                        "TransferRequest",
                        booked.assetId(),
                        booked.fromAccountId(),
                        booked.toAccountId(),
                        booked.amount());
            case PAYOUT ->
                Clients.command(
                        "PayoutRequest",
                        booked.instrumentId() > 0 ? booked.instrumentId() : booked.assetId(),
                        booked.fromLedger() == LedgerAccount.FEES ? PayoutSource.FEES : PayoutSource.POOL,
                        booked.amount());
            default -> null;
        };
        // The colluders keep their own account of their asset.
        if (command != null && booked.assetId() != Cast.CHIP) {
            items.add(new Item(true, reference, session -> session.command(command)));
        }
    }

    @Override
    public void onBackup(SavedShard backup) {
        items.clear();
    }

    @Override
    public void onRestore(SavedShard backup) {
        items.clear();
    }
}
