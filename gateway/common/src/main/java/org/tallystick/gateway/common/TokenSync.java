package org.tallystick.gateway.common;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.types.RejectReason;

/**
 * Takes the tokens and revocations of a gateway's folder to the log. A file moves only after the log has shown its token, and
 * both commands may be repeated. So a crash loses nothing, and any number of gateways may do this at once. The file of a token that the
 * exchange has forgotten is revoked, and deleted once the other shards have had time to see that.
 */
public final class TokenSync implements AutoCloseable {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PASS_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long FIRST_RETRY_NS = TimeUnit.SECONDS.toNanos(5);

    /** Each rejection is an event, so repeated failures back off. */
    private static final long LAST_RETRY_NS = TimeUnit.HOURS.toNanos(1);

    private record Attempt(long atNs, long pauseNs, String lastNotice, RejectReason answer, boolean wasKnown) {}

    private final TokenStore folder;
    private final TokenTable logged;
    private final Predicate<String> canRegister;
    private final Function<TokenTable.Entry, CompletableFuture<RejectReason>> sender;
    private final Consumer<String> log;
    private final Map<TokenTable.Entry, Attempt> attempts = new HashMap<>();
    private final CompletableFuture<RejectReason> closed = new CompletableFuture<>();
    private final CompletableFuture<Void> firstPass = new CompletableFuture<>();
    private final Worker worker;
    private boolean isFolderTold;

    /**
     * Not yet started.
     *
     * @param logged      follows the log
     * @param canRegister whether the rules have tokens and the exchange has this participant, as far as that is known
     * @param sender      gives the exchange's response to {@link TokenTable.Entry#send}, or fails without one
     */
    public TokenSync(
            Path gatewayFolder,
            TokenTable logged,
            Predicate<String> canRegister,
            Function<TokenTable.Entry, CompletableFuture<RejectReason>> sender,
            Consumer<String> log) {
        this.folder = new TokenStore(gatewayFolder, logged);
        this.logged = logged;
        this.canRegister = canRegister;
        this.sender = sender;
        this.log = log;
        worker = new Worker(
                "token-mover",
                this::run,
                failure -> log.accept("tokens no longer move from the folder to the log: " + failure));
    }

    public TokenSync start() {
        worker.start();
        return this;
    }

    /** Waits a few seconds at most until the exchange has been asked about every file. */
    public void awaitFirstPass() {
        firstPass.completeOnTimeout(null, FIRST_RETRY_NS, TimeUnit.NANOSECONDS).join();
    }

    private void run() {
        long stamp = 0;
        long passedNs = System.nanoTime() - PASS_NS;
        while (!worker.isClosed()) {
            if (folder.stamp() != stamp || System.nanoTime() - passedNs >= PASS_NS) {
                stamp = folder.stamp();
                pass();
                firstPass.complete(null);
                passedNs = System.nanoTime();
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    private void pass() {
        Set<TokenTable.Entry> unlogged = new HashSet<>();
        for (TokenTable.Entry token : folder.entries()) {
            if (logged.covers(token)) {
                follow(logged.find(token.id()), false);
            } else if (!worker.isClosed()) {
                unlogged.add(token);
                boolean isKnown = canRegister.test(token.participant());
                if (isKnown || logged.doubts(token)) {
                    send(token, isKnown);
                }
            }
        }
        attempts.keySet().retainAll(unlogged);
        logged.retainAnswers(unlogged);
    }

    private void follow(TokenTable.Entry token, boolean isForgotten) {
        try {
            if (isForgotten) {
                folder.forget(token.id());
            } else if (token != null) {
                folder.follow(token);
            }
        } catch (IOException | UncheckedIOException e) {
            if (!isFolderTold) {
                log.accept("the log has the token " + token.id() + ", but its file cannot be moved: " + e);
            }
            isFolderTold = true;
        }
    }

    private void send(TokenTable.Entry token, boolean isKnown) {
        Attempt last = attempts.get(token);
        if (last != null && last.wasKnown == isKnown && System.nanoTime() - last.atNs < last.pauseNs) {
            return;
        }
        RejectReason answer = ask(token);
        if (answer == RejectReason.TOKEN_REVOKED) {
            follow(token.revoked(), token.isRevoked() && last != null && last.answer == answer);
        }
        String lastNotice = last == null ? "" : last.lastNotice;
        boolean isRefused = answer != null && answer != RejectReason.NONE;
        // The log may well have the token of a firm that this gateway does not represent.
        boolean isUnseen = answer == RejectReason.NOT_AUTHORIZED && logged.isPartial();
        String notice = isRefused && isKnown && !isUnseen && answer != RejectReason.TOKEN_REVOKED
                ? refusal(token, answer)
                : lastNotice;
        if (!notice.equals(lastNotice)) {
            log.accept(notice);
        }
        long pauseNs = isRefused && last != null ? Math.min(2 * last.pauseNs, LAST_RETRY_NS) : FIRST_RETRY_NS;
        attempts.put(token, new Attempt(System.nanoTime(), pauseNs, notice, answer, isKnown));
    }

    /** The revocation of a forgotten token would bring it back into the log, and push another out. */
    private RejectReason ask(TokenTable.Entry token) {
        if (token.isRevoked() && logged.doubts(token)) {
            RejectReason answer = await(sender.apply(token.probe()));
            if (answer == null || answer == RejectReason.TOKEN_REVOKED) {
                return answer;
            }
        }
        return await(logged.submit(token, sender));
    }

    private RejectReason await(CompletableFuture<RejectReason> answer) {
        return answer.exceptionally(unanswered -> null)
                .applyToEither(closed, reason -> reason)
                .join();
    }

    private static String refusal(TokenTable.Entry token, RejectReason reason) {
        return "the token " + token.id() + " of " + token.participant() + (token.isRevoked() ? " is revoked" : " holds")
                + " only at the gateways of this folder, because the log has rejected it (" + reason
                + "). An admin takes it there with: tally gateway token sync";
    }

    @Override
    public void close() {
        closed.complete(null);
        worker.close();
    }
}
