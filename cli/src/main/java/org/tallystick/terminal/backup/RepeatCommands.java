package org.tallystick.terminal.backup;

import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.archive.dump.NamedEvents;
import org.tallystick.base.Phrases;
import org.tallystick.client.access.TokenTable;
import org.tallystick.codecs.events.FreezeChangedDecoder;
import org.tallystick.codecs.events.KeyRevokedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TokenRevokedDecoder;
import org.tallystick.codecs.events.TraderStatusChangedDecoder;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.codecs.types.TransferKind;

/** Writes the shell command that repeats a lost event at the new site. The shard is negative for a single cluster. */
record RepeatCommands(int shard) {
    /** The participant that the genesis defines, whose key the commands take by default. */
    private static final int FIRST_OPERATOR = 1;

    /** Null for an event that no command repeats. */
    String of(NamedEvents event) {
        return switch (event.message().templateId()) {
            case TransferBookedDecoder.TEMPLATE_ID -> payment(event);
            case KeyRevokedDecoder.TEMPLATE_ID ->
                "tally keys revoke " + word(event.text("publicKey")) + " --unregistered";
            case TokenRevokedDecoder.TEMPLATE_ID ->
                "tally gateway token revoke " + word(TokenTable.idOf(event.text("sha256")));
            case FreezeChangedDecoder.TEMPLATE_ID ->
                restriction(event.number("frozen") == 0 ? "money unfreeze" : "money freeze", event, 0);
            case TraderStatusChangedDecoder.TEMPLATE_ID ->
                restriction(
                        switch (TraderStatus.get((short) event.number("status"))) {
                            case BLOCKED -> "participant block";
                            case KILLED -> "participant kill";
                            default -> "participant release";
                        },
                        event,
                        (int) event.number("targetSessionId"));
            default -> null;
        };
    }

    private String payment(NamedEvents event) {
        TransferBookedDecoder booked =
                new TransferBookedDecoder().wrapAndApplyHeader(event.bytes(), 0, new MessageHeaderDecoder());
        Names names = event.names();
        String asset = names.symbol(booked.assetId());
        String fund = booked.instrumentId() > 0 ? names.symbol(booked.instrumentId()) : asset;
        String amount = names.asset(booked.assetId()).quantity(booked.amount());
        String from = account(names, booked.fromAccountId());
        String to = account(names, booked.toAccountId());
        // A reference counts for its sender alone, and a closed site takes no transfer from a customer.
        boolean isOfOther = event.senderId() > FIRST_OPERATOR;
        boolean hasReference = booked.causeId() != TransferBookedDecoder.causeIdNullValue()
                && !(isOfOther && booked.transferKind() == TransferKind.TRANSFER);
        String options = hasReference
                ? " --reference " + booked.causeId()
                        + (isOfOther ? option("as", names.participantName(event.senderId())) : "")
                : "";
        String line = switch (booked.transferKind()) {
            case DEPOSIT -> line("money deposit", options, asset, to, amount);
            case WITHDRAWAL -> line("money withdraw", options + " --repeat", asset, from, amount);
            case TRANSFER -> line("money transfer", options, asset, from, to, amount);
            case INSURANCE -> line("money insure", options, fund, amount);
            case PAYOUT ->
                line(
                        "money payout",
                        options + " --repeat",
                        fund,
                        booked.fromLedger() == LedgerAccount.FEES ? "fees" : "pool",
                        amount);
            default -> null;
        };
        return line == null || hasReference ? line : line + "   # no reference: run it only once";
    }

    private String restriction(String command, NamedEvents event, int sessionId) {
        Names names = event.names();
        int accountId = (int) event.number("accountId");
        return line(
                command,
                (accountId > 0 ? option("account", account(names, accountId)) : "")
                        + (sessionId > 0
                                ? option(
                                        "session",
                                        Objects.toString(
                                                names.session(sessionId).text(), names.sessionName(sessionId)))
                                : ""),
                names.participantName((int) event.number("participantId")));
    }

    /** An owner's name alone could be that of somebody else's account. */
    private static String account(Names names, int id) {
        return names.ownedAccount(id) + (names.accountName(id).isEmpty() ? "/-" : "");
    }

    private String line(String command, String options, String... arguments) {
        String all = options + (shard < 0 ? "" : " --shard " + shard);
        String words = Stream.of(arguments).map(RepeatCommands::word).collect(Collectors.joining(" ", " ", ""));
        boolean looksLikeOption = Stream.of(arguments).anyMatch(each -> each.startsWith("-"));
        return "tally " + command + (looksLikeOption ? all + " --" + words : words + all);
    }

    private static String option(String name, String value) {
        return " --" + name + "=" + Phrases.quoted(value);
    }

    /** Customers choose names, and the parser would read the file that follows a single at sign. */
    private static String word(String text) {
        return Phrases.quoted(text.startsWith("@") ? "@" + text : text);
    }
}
