package org.tallystick.client.relay;

import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;

/** Gives a restored shard the assets, participants and accounts that a transfer needs, as another shard has them. */
final class LostNames {
    private final ShardSessions sessions;
    private final ShardView own;
    private final ShardView other;
    private final Set<String> tried = new HashSet<>();
    private final Consumer<String> notes;

    LostNames(ShardSessions sessions, int shard, int otherShard, Consumer<String> notes) {
        this.sessions = sessions;
        this.notes = notes;
        own = sessions.await(sessions.get(shard).readNames());
        other = sessions.await(sessions.get(otherShard).readNames());
    }

    Asset asset(int id) {
        return Stream.of(other.asset(id), own.asset(id))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(new Asset(id, RecordedTransfer.UNKNOWN, 0));
    }

    /** The other shard's word counts, because the restored one may have given an id away again. */
    String ownerOf(int accountId, Map<Integer, Integer> closedAccounts) {
        ListedAccountDecoder account =
                other.accounts().getOrDefault(accountId, own.accounts().get(accountId));
        int ownerId = closedAccounts.getOrDefault(accountId, account == null ? 0 : account.participantId());
        ListedParticipantDecoder owner =
                other.participants().getOrDefault(ownerId, own.participants().get(ownerId));
        return owner == null ? RecordedTransfer.UNKNOWN : owner.name();
    }

    /** What cannot be added is noted. Its money then stays listed, or is returned. */
    void add(int assetId, int accountId) {
        Asset asset = other.asset(assetId);
        if (asset != null && own.asset(assetId) == null) {
            define(
                    "asset " + asset.symbol(),
                    session -> session.command(OperatorCommand.of("AssetDefinition")
                            .set("newId", assetId)
                            .set("symbol", asset.symbol())
                            .set("decimals", asset.decimals())));
        }
        ListedAccountDecoder account = other.accounts().get(accountId);
        ListedParticipantDecoder owner =
                account == null ? null : other.participants().get(account.participantId());
        if (owner == null || own.accounts().containsKey(accountId)) {
            return;
        }
        ListedParticipantDecoder present = own.participants().get(owner.participantId());
        if (present == null) {
            define(
                    "participant " + owner.name(),
                    session -> session.defineParticipant(
                            owner.participantId(), owner.name(), owner.roles().getRaw()));
        }
        if (present == null || present.name().equals(owner.name())) {
            define(
                    "account " + owner.name() + "/" + account.name(),
                    session -> session.defineAccount(accountId, owner.participantId(), account.name()));
        }
    }

    /** Throws unless the restored shard now has these assets exactly as the other has them. */
    void requireAssets(IntStream ids) {
        ShardView now = sessions.read(own.shard());
        ids.filter(id -> !asset(id).equals(now.asset(id))).findFirst().ifPresent(id -> {
            throw new IllegalStateException("Shard " + own.shard() + " does not have the asset "
                    + asset(id).symbol() + " as shard " + other.shard() + " has it. See 'tally shards check'.");
        });
    }

    private void define(String what, ToLongFunction<ExchangeSession> definition) {
        if (tried.add(what)) {
            RejectReason reason = sessions.await(sessions.get(own.shard()).request(definition))
                    .reason();
            notes.accept(
                    reason == RejectReason.NONE
                            ? "Added the " + what + " to shard " + own.shard() + "."
                            : "Could not add the " + what + " to shard " + own.shard() + " (" + reason + ").");
        }
    }
}
