package org.tallystick.terminal.shard;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.access.TokenTable;
import org.tallystick.client.protection.Block;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.SharedIds;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.keys.KeysCommand;

/**
 * What one shard has of the things that all should have alike.
 *
 * @param rulesVersion 0 for an empty shard
 * @param owners       the name of each account's participant, by OWNER/NAME
 * @param keys         by their public keys
 * @param tokens by their ids
 * @param blocks       by the name of a participant, or by that and an account's
 */
record ShardState(
        int rulesVersion,
        boolean seesAll,
        Map<SharedIds.Kind, Map<String, SharedIds.Defined>> definitions,
        Map<String, String> owners,
        Map<String, KeyTable.Entry> keys,
        Map<String, TokenTable.Entry> tokens,
        Map<List<String>, TraderStatus> blocks) {
    static final ShardState EMPTY = new ShardState(0, true, Map.of(), Map.of(), Map.of(), Map.of(), Map.of());

    private static final int KEY_RULES = 2;
    private static final int BLOCK_RULES = 3;

    static ShardState of(TerminalSession desk) {
        DeskDirectory directory = desk.directory();
        var definitions = SharedIds.read(desk, List.of(SharedIds.Kind.values()));
        Map<Integer, String> firms = directory.participants().stream()
                .collect(Collectors.toMap(NameDirectory.Participant::id, NameDirectory.Participant::name));
        Map<String, String> owners = new HashMap<>();
        directory.accountsByOwner().forEach((name, account) -> owners.put(name, firms.get(account.participantId())));
        Map<String, KeyTable.Entry> keys = new LinkedHashMap<>();
        if (desk.rulesVersion() >= KEY_RULES) {
            KeysCommand.keysAt(desk)
                    .all()
                    .forEach(key -> keys.put(key.publicKey().hex(), key));
        }
        Map<List<String>, TraderStatus> blocks = new LinkedHashMap<>();
        if (desk.rulesVersion() >= BLOCK_RULES) {
            // Sessions are those of one shard.
            for (Block block :
                    desk.list(ListKind.BLOCKS, ListedBlockDecoder::new, Block::of, each -> each.owner().scope() != Scope.SESSION)) {
                String firm = String.valueOf(firms.get(block.owner().participantId()));
                blocks.put(
                        block.owner().scope() == Scope.ACCOUNT
                                ? List.of(
                                        firm,
                                        directory
                                                .account(block.owner().accountId())
                                                .label())
                                : List.of(firm),
                        block.status());
            }
        }
        boolean seesAll = directory.self().has(NameDirectory.Role.OPERATOR)
                || directory.self().has(NameDirectory.Role.AUDITOR);
        return new ShardState(desk.rulesVersion(), seesAll, definitions, owners, keys, tokensAt(desk), blocks);
    }

    private static Map<String, TokenTable.Entry> tokensAt(TerminalSession desk) {
        TokenTable table = new TokenTable();
        boolean isRead = !new Rules(desk.rulesVersion()).has(Rules.Feature.TOKENS);
        while (!isRead) {
            RequestOutcome page = desk.ask(() -> table.requestPage(desk.session()));
            isRead = page.status() == RequestOutcome.Status.REFUSED || table.onPage(page);
        }
        Map<String, TokenTable.Entry> tokens = new LinkedHashMap<>();
        table.all().forEach(token -> tokens.put(token.id(), token));
        return tokens;
    }

    Map<String, SharedIds.Defined> of(SharedIds.Kind kind) {
        return definitions.getOrDefault(kind, Map.of());
    }
}
