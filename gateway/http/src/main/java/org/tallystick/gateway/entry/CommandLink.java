package org.tallystick.gateway.entry;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.tallystick.admin.ShardChannel;
import org.tallystick.client.ListReader;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.market.MarketState;

/** How the routes reach the exchange. */
public abstract class CommandLink {
    final MarketState market;

    CommandLink(MarketState market) {
        this.market = market;
    }

    /** {@return whether it is connected, and receives events} */
    public abstract boolean isInService();

    /** {@return a sentence if its site is an old one or is retired, else null} */
    public String siteObstacle() {
        return null;
    }

    /** {@return what completes when the market has all that was committed before this call} */
    public abstract CompletableFuture<Void> catchUp();

    /** {@return the receipt of a message, when the market has the events that its answer is made of} */
    abstract CompletableFuture<PendingCommand.Receipt> send(PendingCommand command);

    /** {@return what completes when the market has an event, and fails if that takes too long} */
    abstract CompletableFuture<Void> reached(long seq);

    /** Sets the dead man's switch. A switch that is on with a window of zero fires immediately. */
    abstract CompletableFuture<Void> cancelAfter(String participant, Duration window, boolean isOn);

    /** {@return the ids that were never used; below 1 under older rules, and for a participant that may not know them} */
    public CompletableFuture<NameDirectory.NextIds> nextIds(String participant) {
        if (!new Rules(market.rulesVersion()).has(Rules.Feature.CHANGES)) {
            return CompletableFuture.completedFuture(new NameDirectory.NextIds(0, 0, 0));
        }
        return directory(participant)
                .thenApply(ids -> new NameDirectory.NextIds(
                        ids.nextInstrumentId(), ids.nextParticipantId(), ids.nextAccountId()));
    }

    /** {@return a reader of the lists that a participant may see} A rejected page fails with an {@link ApiException}. */
    final ListReader lists(String participant, Executor executor) {
        return new ListReader(
                writer -> send(new PendingCommand(participant, PendingCommand.Kind.QUESTION, writer::applyAsLong))
                        .thenApplyAsync(receipt -> receipt.checked().outcome(), executor));
    }

    final CompletableFuture<ListedDirectoryDecoder> directory(String participant) {
        return lists(participant, Runnable::run)
                .all(session -> session.listing().begin(ListKind.DIRECTORY), ListedDirectoryDecoder::new)
                .thenApply(entries -> entries.get(0));
    }

    /** {@return an operator's requests, each of which blocks its thread} */
    public ShardChannel channelOf(String operator) {
        return writer -> send(new PendingCommand(operator, PendingCommand.Kind.OPERATOR, writer))
                .join()
                .outcome();
    }
}
