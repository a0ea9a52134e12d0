package org.tallystick.terminal.reference;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.ShardAnswers;
import org.tallystick.terminal.desk.ShardSearch;
import org.tallystick.terminal.desk.TerminalSession;

/** Chooses the shard of a new instrument. It never moves, and no other shard may have its symbol. */
final class ShardChoice {
    private String reason = "";
    private int freeId;

    /** What a shard has; the quotes are the assets in which its cleared instruments are paid. */
    private record Listed(Map<String, Integer> instruments, Map<String, Integer> assets, Set<String> quotes) {
        static Listed of(TerminalSession desk) {
            return new Listed(
                    desk.directory().instruments().stream().collect(Collectors.toMap(Tradable::symbol, Tradable::id)),
                    desk.directory().assets().stream().collect(Collectors.toMap(Asset::symbol, Asset::id)),
                    desk.directory().cleared().values().stream()
                            .map(each -> each.quote().symbol())
                            .collect(Collectors.toSet()));
        }
    }

    /** The named shard and the quote asset may be null. */
    int make(ShardSearch shards, Integer named, String symbol, String quote) {
        ShardAnswers<Listed> all = shards.askAll(Listed::of);
        List<Integer> holders = all.where(each -> each.instruments.containsKey(symbol));
        if (!holders.isEmpty()) {
            throw new CommandFailure(
                    RejectReason.DUPLICATE_ID,
                    symbol + " exists already, on " + ShardAnswers.named(holders) + ". See 'tally instrument show "
                            + symbol + "'.");
        }
        if (!all.where(each -> each.assets.containsKey(symbol)).isEmpty()) {
            throw new CommandFailure(
                    RejectReason.DUPLICATE_ID, symbol + " is an asset, and no instrument may have its symbol.");
        }
        all.requireAll(symbol + " was not added, because a shard that cannot be asked may have that symbol.");
        BitSet taken = new BitSet();
        for (Listed shard : all.values().values()) {
            shard.instruments.values().forEach(taken::set);
            shard.assets.values().forEach(taken::set);
        }
        freeId = taken.nextClearBit(1);
        if (named != null) {
            return named;
        }
        // Margin, pool and the traders' money in an asset are those of one shard.
        List<Integer> sharing = all.where(each -> quote != null && each.quotes.contains(quote));
        reason = sharing.isEmpty()
                ? ", which has the fewest instruments"
                : ", where other instruments use the money in " + quote;
        return (sharing.isEmpty() ? all.requireAny().where(any -> true) : sharing)
                .stream()
                        .min(Comparator.comparingInt(
                                shard -> all.values().get(shard).instruments.size()))
                        .orElseThrow();
    }

    /** A number that no shard uses, so that a client that names an instrument by it cannot meet another; 0 without shards. */
    int freeId() {
        return freeId;
    }

    /** A clause to follow the shard's name; empty where the user has named it. */
    String reason() {
        return reason;
    }
}
