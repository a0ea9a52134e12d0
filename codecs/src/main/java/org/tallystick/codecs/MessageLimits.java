package org.tallystick.codecs;

import java.util.concurrent.TimeUnit;

/**
 * Every limit of a message and its fields. These are the ceilings of the wire formats: what a log was given at its
 * genesis, or what an instrument allows, may be less, never more.
 */
public final class MessageLimits {
    /** Greatest length in bytes of a message that a client sends, its SBE header included. */
    public static final int MAX_CLIENT_MESSAGE_LENGTH = 1024;

    /** Most messages of a bundle. Packed, a bundle is no longer than any other message of a client. */
    public static final int MAX_BUNDLE_COUNT = 64;

    /** Most rows of one {@code CommandRows}. */
    public static final int MAX_ROW_COUNT = 30;

    /** Greatest number of entries in a repeating group. Of long entries, such as quotes, a message holds fewer. */
    public static final int MAX_GROUP_ENTRIES = 100;

    /** Most tagged terms of one order. A bracket with so many fits a message. */
    public static final int MAX_TAGGED_TERMS = 16;

    /** Greatest length in characters of the name of a participant, an account or a session. */
    public static final int MAX_NAME_LENGTH = 24;

    /** Greatest length in characters of a description. */
    public static final int MAX_DESCRIPTION_LENGTH = 40;

    /** Greatest length in characters of the text id of an order. */
    public static final int MAX_CL_ORD_TEXT_LENGTH = 36;

    /** Most decimals of a price or a quantity. */
    public static final int MAX_DECIMALS = 18;

    /** Greatest client order id; the least is 1. */
    public static final long MAX_CL_ORD_ID = Long.MAX_VALUE;

    /** Greatest sequence number or attach id; the least is 1. The number after it still fits 64 bits. */
    public static final long MAX_SEQUENCE = Long.MAX_VALUE - 1;

    /** Greatest cancel-on-disconnect window in nanoseconds: one hour; the least is 0. */
    public static final long MAX_CANCEL_WINDOW_NS = TimeUnit.HOURS.toNanos(1);

    /** Most alerts of one participant; fixed by version 2 of the rules, like the next four. */
    public static final int MAX_ALERTS_PER_PARTICIPANT = 1_000;

    /** Most alerts of all participants together. */
    public static final int MAX_ALERTS = 100_000;

    /** Most request keys that are remembered for one participant. */
    public static final int MAX_REQUEST_KEYS_PER_PARTICIPANT = 250_000;

    /** Most request keys that are remembered for all participants together. */
    public static final int MAX_REQUEST_KEYS = 1_000_000;

    /** Engine time for which a request key is remembered, in nanoseconds: 24 hours. */
    public static final long REQUEST_KEY_WINDOW_NS = TimeUnit.HOURS.toNanos(24);

    /** Most ranges of payment references of all operators; all other participants together have as many. */
    public static final int MAX_REFERENCE_RANGES = 1 << 20;

    /** Oldest version of the rules that this release knows. */
    public static final int MIN_RULES_VERSION = 1;

    /** Newest version of the rules that this release knows. */
    public static final int MAX_RULES_VERSION = 7;

    /** Greatest shard number; the least is 0. */
    public static final int MAX_SHARD = 4095;

    /** Ceiling of the live orders of a cluster. */
    public static final long MAX_OPEN_ORDERS = 1L << 27;

    /** Ceiling of the fills of one aggressor. */
    public static final long MAX_FILLS_PER_COMMAND = Integer.MAX_VALUE;

    /** Ceiling of the orders that pending work handles in one step. */
    public static final long MAX_WORK_PER_STEP = 1_000_000;

    /** Ceiling of the reports kept for one session, in bytes: 16 MiB. */
    public static final long MAX_RING_BYTES_PER_SESSION = 16L << 20;

    /** Ceiling of the reports kept for all sessions together, in bytes: 4 GiB. */
    public static final long MAX_RING_BYTES_TOTAL = 4L << 30;

    /** Ceiling of the instruments, and of an instrument id. */
    public static final int MAX_INSTRUMENTS = (1 << 20) - 1;

    /** Ceiling of the participants. Before version 4 of the rules, also of their ids. */
    public static final int MAX_PARTICIPANTS = 65_535;

    /** Ceiling of the accounts, and of an account id. */
    public static final int MAX_ACCOUNTS = 1_000_000;

    /** Ceiling of a participant id. */
    public static final int MAX_PARTICIPANT_ID = MAX_ACCOUNTS;

    /** Expired derivatives that stay listed when another instrument is defined; fixed by version 4 of the rules, like the next. */
    public static final int MAX_EXPIRED_LISTED = 32;

    /** Most live orders of an instrument that is amended or delisted, which is one transaction. */
    public static final int MAX_AMENDED_ORDERS = 1 << 20;

    /** Ceiling of the sessions. */
    public static final int MAX_SESSIONS = 1_000_000;

    /** Most sessions that are attached to one connection, or negotiated on it. */
    public static final int MAX_SESSIONS_PER_CONNECTION = 10_000;

    /** Ceiling of the connections. */
    public static final int MAX_CONNECTIONS = 10_000;

    /** Greatest member id of a node in its cluster; the least is 0. */
    public static final int MAX_MEMBER_ID = 31;

    /** Most members of a cluster; the least is 1. */
    public static final int MAX_MEMBERS = 31;

    /** Keys of an exchange, revoked ones included. */
    public static final int MAX_KEYS = 65_536;

    /** Keys of a participant, revoked ones included, beyond which only an operator can register more. */
    public static final int MAX_OWN_KEYS = 256;

    /** API tokens that an exchange keeps, revoked ones included. */
    public static final int MAX_TOKENS = 65_536;

    /** API tokens of a participant, revoked ones included, beyond which only an operator's admin can register more. */
    public static final int MAX_OWN_TOKENS = 1_024;

    /** Live API tokens of one participant. */
    public static final int MAX_LIVE_TOKENS = 256;

    /** API tokens in one answer: they fit the smallest ring. */
    public static final int TOKENS_PER_PAGE = 16;

    /** An attached session whose name begins with this gets a {@code ListedDirectory} when an instrument changes or an account closes. */
    public static final String FIX_GATEWAY_SESSION = "fixgw";

    /** The connection of a session whose name begins with this is told when a rate limit delays its orders. */
    public static final String BENCHMARK_SESSION = "tally-bench.";

    /** The first digits of an API token's hash, which name it. */
    public static final int TOKEN_ID_LENGTH = 12;

    /** Live keys of one client: the old and the new one of a rotation. */
    public static final int MAX_LIVE_KEYS_PER_CLIENT = 2;

    /** The number 1 as a {@code Decimal} of the schemas, which has four decimals. */
    public static final long DECIMAL_ONE = 10_000;

    /** Greatest {@code Decimal}: it stands for 10^14. */
    public static final long MAX_DECIMAL = 1_000_000_000_000_000_000L;

    /** Greatest {@code Percent} of the schemas. */
    public static final long HUNDRED_PERCENT = 100 * DECIMAL_ONE;

    /** Longest auction and longest random delay, in seconds. */
    public static final int MAX_SECONDS = 86_400;

    /** Most market maker protections of one account; fixed by version 5 of the rules, like the next two. */
    public static final int MAX_MMP_PER_ACCOUNT = 256;

    /** Most protections and instruments in groups that one participant has. */
    public static final int MAX_MMP_ENTRIES_PER_PARTICIPANT = 8192;

    /** The same for the exchange. */
    public static final int MAX_MMP_ENTRIES = 65_536;

    /** Most instruments of one mass quote; fixed by version 3 of the rules, like the next seven. */
    public static final int MAX_QUOTES = 25;

    /** Most unfinished mass cancels by conditions that one participant has asked for. */
    public static final int MAX_PENDING_MASS_CANCELS = 16;

    /** Most owners with limits. Each instrument for which an owner has limits of its own counts as one more. */
    public static final int MAX_LIMIT_SETS = 32_768;

    /** Greatest limit of messages a second. */
    public static final long MAX_MESSAGE_RATE = 1_000_000_000;

    /** Most steps of one calendar message. */
    public static final int MAX_STEPS_PER_MESSAGE = 64;

    /** Most calendars. */
    public static final int MAX_CALENDARS = 1_024;

    /** Most steps of all calendars together. */
    public static final int MAX_CALENDAR_STEPS = 262_144;

    /** The newest trades, which an operator can bust. */
    public static final int MAX_RECENT_TRADES = 131_072;

    /** Most margin tiers of a derivative; fixed by version 3 of the rules, like the next three. */
    public static final int MAX_TIERS = 16;

    /** Most balances: one for each account and each asset that it ever had or ordered. */
    public static final int MAX_BALANCES = 524_288;

    /** Most shards that one shard is linked to. */
    public static final int MAX_SHARD_LINKS = 128;

    /** Most transfers under way from a shard to one other. */
    public static final int MAX_SHARD_TRANSFERS = 1_024;

    /** Most pairs of a linked shard and an asset that has moved to or from it. */
    public static final int MAX_SHARD_SUMS = 65_536;

    /** Most positions of all derivatives together. */
    public static final int MAX_POSITIONS = 262_144;

    /** Most positions of a derivative whose definition states no bound. */
    public static final int USUAL_MAX_POSITIONS = 131_072;

    /** Most live reduce-only orders of one account in one derivative. */
    public static final int MAX_REDUCE_ONLY_ORDERS = 128;

    /** Most numbers that one {@code SessionNote} takes. */
    public static final int MAX_NOTE_NUMBERS = 1_000_000;

    /** Most bytes of the text of a {@code SessionNote} that has a {@code RequestNumber}. */
    public static final int MAX_NOTE_LENGTH = 896;

    /** Texts that a session can keep with {@code SessionMemo}. */
    public static final int MEMO_SLOTS = 4096;

    /** The high half of the request key with which an operator repeats a lost payment, while the exchange is closed after a restore. */
    public static final long REPEATED_PAYMENT_KEY = 0x7265_7065_6174_6564L;

    private MessageLimits() {}
}
