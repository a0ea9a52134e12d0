package org.tallystick.admin;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.tallystick.client.ListReader;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.TokenTable;
import org.tallystick.client.protection.Block;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.entry.ListedFreezeDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.TraderStatus;

/**
 * One shard's rules version, definitions, keys, API tokens, trading blocks and freezes, for {@link ShardDifferences}.
 */
public final class ShardState {
    /** The state of a shard that has no genesis yet. */
    public static final ShardState EMPTY = new ShardState(new NameDirectory(), 0);

    final NameDirectory names;
    final int rulesVersion;
    final Map<String, KeyTable.Entry> keys = new LinkedHashMap<>();
    final Map<String, TokenTable.Entry> tokens = new LinkedHashMap<>();

    /** By the name of a participant, or by that and an account's. */
    final Map<List<String>, TraderStatus> blocks = new LinkedHashMap<>();

    /** Likewise. */
    final Map<List<String>, String> freezes = new LinkedHashMap<>();

    private ShardState(NameDirectory names, int rulesVersion) {
        this.names = names;
        this.rulesVersion = rulesVersion;
    }

    /**
     * Reads a shard's state, as far as the session may see, and blocks until done.
     *
     * @param lists     a blocking reader at the shard
     * @param directory reads the given lists of names, and returns the filled directory
     */
    public static ShardState read(ListReader lists, Function<ListKind[], NameDirectory> directory) {
        NameDirectory names = directory.apply(
                new ListKind[] {ListKind.ACCOUNTS, ListKind.PARTICIPANTS, ListKind.INSTRUMENTS, ListKind.ASSETS});
        ShardState state = new ShardState(names, names.rules().version());
        if (names.rules().has(Rules.Feature.KEYS)) {
            KeyTable table = new KeyTable();
            ListReader.resultOf(lists.keys(table));
            table.all().forEach(key -> state.keys.put(key.publicKey().hex(), key));
        }
        if (names.rules().has(Rules.Feature.TOKENS)) {
            TokenTable table = new TokenTable();
            // The request is rejected if the key may not see API tokens. None are compared then.
            lists.tokens(table).thenRun(() -> table.all().forEach(token -> state.tokens.put(token.id(), token)));
        }
        if (names.rules().has(Rules.Feature.CONTROLS)) {
            ListReader.resultOf(lists.pages(
                    ListKind.BLOCKS,
                    page -> page.all(ListedBlockDecoder::new).forEach(each -> state.add(Block.of(each)))));
        }
        if (names.rules().has(Rules.Feature.CHANGES)) {
            for (ListedFreezeDecoder each : ListReader.resultOf(
                    lists.all(session -> session.listing().begin(ListKind.FREEZES), ListedFreezeDecoder::new))) {
                String firm = names.participantName(each.participantId());
                NameDirectory.Account account = names.account(each.accountId());
                state.freezes.put(account == null ? List.of(firm) : List.of(firm, account.label()), "frozen");
            }
        }
        return state;
    }

    /** Sessions belong to one shard, so their trading blocks are left out. */
    private void add(Block block) {
        String firm = names.participantName(block.owner().participantId());
        NameDirectory.Account account = names.account(block.owner().accountId());
        if (block.owner().scope() == Scope.PARTICIPANT) {
            blocks.put(List.of(firm), block.status());
        } else if (block.owner().scope() == Scope.ACCOUNT && account != null) {
            blocks.put(List.of(firm, account.label()), block.status());
        }
    }
}
