package org.tallystick.codecs.schema;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayQueue;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.SessionRemovedDecoder;
import org.tallystick.codecs.types.ClockMode;

/** What the numbers in commands and events stand for, as events or a snapshot define it. For one thread. */
public final class Names {
    /** So many removed sessions keep their names in {@link #follow}. */
    public static final int MOST_REMOVED_SESSIONS = 1 << 16;

    /** So many delisted instruments, and as many closed accounts and participants, keep their names in {@link #follow}. */
    public static final int MOST_ENDED = 256;

    private static final String CLOCK = "clockMode";
    private static final String QUOTE_ASSET = "quoteAssetId";
    private static final int MOST_LISTED = 20;

    private static final Map<String, FieldKind> DEFINING = Map.of(
            "InstrumentDefined",
            FieldKind.INSTRUMENT,
            "InstrumentRecord",
            FieldKind.INSTRUMENT,
            "AssetDefined",
            FieldKind.INSTRUMENT,
            "AssetRecord",
            FieldKind.INSTRUMENT,
            "AccountDefined",
            FieldKind.ACCOUNT,
            "AccountRecord",
            FieldKind.ACCOUNT,
            "SessionCreated",
            FieldKind.SESSION,
            "SessionRecord",
            FieldKind.SESSION,
            "ParticipantDefined",
            FieldKind.PARTICIPANT,
            "ParticipantRecord",
            FieldKind.PARTICIPANT);

    private static final Name HOUSE = Name.owned(Contract.HOUSE_NAME, Name.NO_PARTICIPANT);
    private static final boolean[] IS_DEFINITION = definitions();

    private final Map<FieldKind, Int2ObjectHashMap<Name>> names = new EnumMap<>(FieldKind.class);
    /** Of each cleared instrument its quote asset, and of each asset itself. */
    private final Int2IntHashMap assets = new Int2IntHashMap(0);

    /** Sessions that were removed and are still known, the oldest first. */
    private final IntArrayQueue removedSessions = new IntArrayQueue();

    /** What was delisted or closed, the oldest first. */
    private final Map<FieldKind, Set<Integer>> ended = new EnumMap<>(FieldKind.class);

    /** New symbols of instruments that were defined before its first event, for {@link #add}. */
    private final Map<Integer, String> unknownRenames = new HashMap<>();

    private boolean hasNewlyEnded;

    private boolean isLogClock;
    private long clusterId;

    public Names() {
        DEFINING.values().forEach(kind -> names.put(kind, new Int2ObjectHashMap<>()));
        DEFINING.values().forEach(kind -> ended.put(kind, new LinkedHashSet<>()));
    }

    private static boolean[] definitions() {
        boolean[] found = new boolean[WireSchema.events().templates()];
        for (WireMessage message : WireSchema.events().messages()) {
            found[message.templateId()] = DEFINING.containsKey(message.name())
                    || message.field(QUOTE_ASSET) != null
                    || message.field(CLOCK) != null;
        }
        return found;
    }

    /** Whether events of this template define something that others name by its number. */
    public static boolean isDefinition(int templateId) {
        return templateId >= 0 && templateId < IS_DEFINITION.length && IS_DEFINITION[templateId];
    }

    /** Whether events of this template amend, rename, delist or close what a {@linkplain #isDefinition definition} has defined. */
    public static boolean isChange(int templateId) {
        return templateId == InstrumentAmendedDecoder.TEMPLATE_ID
                || templateId == InstrumentDelistedDecoder.TEMPLATE_ID
                || templateId == AccountClosedDecoder.TEMPLATE_ID
                || templateId == ParticipantClosedDecoder.TEMPLATE_ID;
    }

    /** Learns what an event defines or changes. What has ended keeps its name. The event's SBE header is at the offset. */
    public void learn(int templateId, DirectBuffer buffer, int offset) {
        if (isDefinition(templateId) || isChange(templateId)) {
            learn(WireSchema.events().message(templateId), buffer, offset);
        }
    }

    /** As {@link #learn}, for a reader that follows a live exchange: it forgets what was removed long ago. */
    public void follow(int templateId, DirectBuffer buffer, int offset) {
        learn(templateId, buffer, offset);
        forgetEnded();
        if (templateId == SessionRemovedDecoder.TEMPLATE_ID) {
            onSessionRemoved(new SessionRemovedDecoder()
                    .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                    .sessionId());
        }
    }

    /** Forgets what was delisted or closed, except for the last {@link #MOST_ENDED} of each kind. */
    public void forgetEnded() {
        if (hasNewlyEnded) {
            hasNewlyEnded = false;
            ended.forEach((kind, ids) -> {
                while (ids.size() > MOST_ENDED) {
                    forget(kind, ids.iterator().next());
                }
            });
        }
    }

    private void forget(FieldKind kind, int id) {
        ended.get(kind).remove(id);
        names.get(kind).remove(id);
        if (kind == FieldKind.INSTRUMENT) {
            assets.remove(id);
            unknownRenames.remove(id);
        } else if (kind == FieldKind.PARTICIPANT) {
            Int2ObjectHashMap<Name> sessions = names.get(FieldKind.SESSION);
            sessionsOf(id).forEach(sessions::remove);
            for (int left = removedSessions.size(); left > 0; left--) {
                int sessionId = removedSessions.pollInt();
                if (sessions.containsKey(sessionId)) {
                    removedSessions.addInt(sessionId);
                }
            }
        }
    }

    /** The ids of a participant's sessions, including the removed ones that are still known. */
    public List<Integer> sessionsOf(int participantId) {
        List<Integer> found = new ArrayList<>();
        names.get(FieldKind.SESSION).forEachInt((id, name) -> {
            if (name.participantId() == participantId) {
                found.add(id);
            }
        });
        return found;
    }

    /** Learns that an instrument was delisted, or that an account or a participant was closed. */
    public void end(FieldKind kind, int id) {
        hasNewlyEnded |= ended.get(kind).add(id);
    }

    /** Whether it is known to be delisted or closed, so that its name may now belong to another. A session ends with its participant. */
    public boolean hasEnded(FieldKind kind, int id) {
        return kind == FieldKind.SESSION
                ? hasEnded(FieldKind.PARTICIPANT, session(id).participantId())
                : ended.get(kind).contains(id);
    }

    /** Forgets the session that was removed {@link #MOST_REMOVED_SESSIONS} before this one. */
    public void onSessionRemoved(int sessionId) {
        removedSessions.addInt(sessionId);
        if (removedSessions.size() > MOST_REMOVED_SESSIONS) {
            names.get(FieldKind.SESSION).remove(removedSessions.pollInt());
        }
    }

    /** Learns what an event or a record of a snapshot defines, if it defines anything. */
    public void learn(WireMessage message, DirectBuffer buffer, int offset) {
        FieldKind kind = DEFINING.get(message.name());
        int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        if (kind == FieldKind.INSTRUMENT && message.field("assetId") != null) {
            int id = number(message, "assetId", buffer, body);
            names.get(kind)
                    .put(
                            id,
                            Name.instrument(
                                    message.field("symbol").text(buffer, body),
                                    Name.NO_DECIMALS,
                                    number(message, "decimals", buffer, body)));
            assets.put(id, id);
        } else if (message.field(QUOTE_ASSET) != null) {
            assets.put(number(message, "instrumentId", buffer, body), number(message, QUOTE_ASSET, buffer, body));
        } else if (kind == FieldKind.INSTRUMENT) {
            Name name = Name.instrument(
                    message.field("symbol").text(buffer, body),
                    number(message, "priceDecimals", buffer, body),
                    number(message, "qtyDecimals", buffer, body));
            names.get(kind).put(number(message, "instrumentId", buffer, body), name);
        } else if (kind != null) {
            Name name = Name.owned(
                    message.field("name").text(buffer, body), number(message, "participantId", buffer, body));
            WireField id = message.flatFields().stream()
                    .filter(field -> field.kind() == kind)
                    .findFirst()
                    .orElseThrow();
            names.get(kind).put((int) id.number(buffer, body), name);
        } else if (message.field(CLOCK) != null) {
            isLogClock = number(message, CLOCK, buffer, body) == ClockMode.LOG.value();
            clusterId = message.field("clusterId").number(buffer, body);
        } else {
            learnChange(message, buffer, body);
        }
    }

    private void learnChange(WireMessage message, DirectBuffer buffer, int body) {
        switch (message.name()) {
            case "InstrumentAmended" ->
                rename(
                        number(message, "instrumentId", buffer, body),
                        message.field("symbol").text(buffer, body));
            case "InstrumentDelisted" -> end(FieldKind.INSTRUMENT, number(message, "instrumentId", buffer, body));
            case "AccountClosed" -> end(FieldKind.ACCOUNT, number(message, "accountId", buffer, body));
            case "ParticipantClosed" -> end(FieldKind.PARTICIPANT, number(message, "participantId", buffer, body));
            default -> {
                // Not about names.
            }
        }
    }

    /** Learns an instrument's new symbol. */
    public void rename(int instrumentId, String symbol) {
        Name old = names.get(FieldKind.INSTRUMENT).get(instrumentId);
        if (old == null) {
            unknownRenames.put(instrumentId, symbol);
        } else if (!symbol.equals(old.text())) {
            names.get(FieldKind.INSTRUMENT)
                    .put(instrumentId, Name.instrument(symbol, old.priceDecimals(), old.qtyDecimals()));
        }
    }

    private static int number(WireMessage message, String field, DirectBuffer buffer, int body) {
        return (int) message.field(field).number(buffer, body);
    }

    /** Takes over what others learnt from later events. */
    public void add(Names others) {
        others.names.forEach((kind, known) -> names.get(kind).putAll(known));
        assets.putAll(others.assets);
        others.unknownRenames.forEach(this::rename);
        others.ended.forEach((kind, ids) -> ids.forEach(id -> end(kind, id)));
        isLogClock |= others.isLogClock;
        clusterId = others.clusterId == 0 ? clusterId : others.clusterId;
    }

    /** Learns whose an account or a session is, without its name. */
    public void own(FieldKind kind, int id, int participantId) {
        names.get(kind).put(id, Name.owned("", participantId));
    }

    /** Id of the cluster; 0 before its genesis. */
    public long clusterId() {
        return clusterId;
    }

    public void clusterId(long id) {
        clusterId = id;
    }

    /** Whether engine time is known to come from the times of the log. */
    public boolean isLogClock() {
        return isLogClock;
    }

    /** The name of an instrument, account, session or participant; {@link Name#UNKNOWN} where nothing defined it. */
    public Name of(FieldKind kind, int id) {
        Name name = id == Contract.HOUSE && kind == FieldKind.ACCOUNT
                ? HOUSE
                : names.get(kind).get(id);
        return name == null ? Name.UNKNOWN : name;
    }

    public Name instrument(int id) {
        return of(FieldKind.INSTRUMENT, id);
    }

    /** Whether an id is that of an asset. */
    public boolean isAsset(int id) {
        return id > 0 && assets.get(id) == id;
    }

    /** The asset with this id, or the quote asset of that instrument; its decimals are those of a quantity. */
    public Name asset(int id) {
        return instrument(assets.get(id));
    }

    /** An account, whose name is empty if it is anonymous. */
    public Name account(int id) {
        return of(FieldKind.ACCOUNT, id);
    }

    public Name session(int id) {
        return of(FieldKind.SESSION, id);
    }

    /** Symbol of an instrument; {@code instrument:7} where it is not known. */
    public String symbol(int id) {
        return text(FieldKind.INSTRUMENT, id);
    }

    /** Name of an account, empty if it is anonymous; {@code account:7} where it is not known. */
    public String accountName(int id) {
        return text(FieldKind.ACCOUNT, id);
    }

    /** Name of a participant; {@code participant:7} where it is not known. */
    public String participantName(int id) {
        return text(FieldKind.PARTICIPANT, id);
    }

    /** Participant and name of a session, {@code ALICE/desk}; {@code session:7} where it is not known. */
    public String sessionName(int id) {
        return owned(FieldKind.SESSION, id);
    }

    /** Participant and name of an account, {@code ALICE/house}, or the participant alone if the account is anonymous. */
    public String ownedAccount(int id) {
        return owned(FieldKind.ACCOUNT, id);
    }

    private String owned(FieldKind kind, int id) {
        Name name = of(kind, id);
        if (name == Name.UNKNOWN) {
            return text(kind, id);
        }
        if (name.equals(HOUSE)) {
            return name.text();
        }
        String owner = participantName(name.participantId());
        return name.text().isEmpty() ? owner : owner + '/' + name.text();
    }

    private String text(FieldKind kind, int id) {
        Name name = of(kind, id);
        return name == Name.UNKNOWN ? kind.label() + id : name.text();
    }

    /**
     * The one that a user calls so; an {@link IllegalArgumentException} if there is none, or several are called so. A name that was
     * reused means its present holder.
     */
    public int one(FieldKind kind, String text) {
        List<Integer> present =
                called(kind, text).stream().filter(id -> !hasEnded(kind, id)).toList();
        return present.size() == 1 ? present.get(0) : oneEver(kind, text);
    }

    private List<Integer> called(FieldKind kind, String text) {
        return all(kind).stream().filter(id -> isCalled(kind, id, text)).toList();
    }

    /** As {@link #one}, for a question about the past: a name that was reused is ambiguous. */
    public int oneEver(FieldKind kind, String text) {
        List<Integer> found = called(kind, text);
        if (found.size() == 1) {
            return found.get(0);
        }
        String what = kind.name().toLowerCase(Locale.ROOT);
        throw new IllegalArgumentException(
                found.isEmpty()
                        ? "there is no " + what + " " + text + "; there are: " + list(kind, all(kind))
                        : "there are several " + what + "s " + text + ": " + list(kind, found) + numbers(kind, found));
    }

    /** A name may have been reused, and then only the numbers differ. */
    private String numbers(FieldKind kind, List<Integer> ids) {
        boolean isNameRepeated = kind == FieldKind.SESSION
                ? ids.stream().map(this::sessionName).distinct().count() < ids.size()
                : ids.stream().anyMatch(id -> hasEnded(kind, id));
        String label = kind == FieldKind.INSTRUMENT ? kind.label() : "";
        return isNameRepeated
                ? "; give one of their numbers: "
                        + ids.stream().limit(MOST_LISTED).map(id -> label + id).collect(Collectors.joining(", "))
                : "";
    }

    private List<Integer> all(FieldKind kind) {
        return names.get(kind).keySet().stream().sorted().toList();
    }

    private String list(FieldKind kind, List<Integer> ids) {
        boolean isOwned = kind == FieldKind.ACCOUNT || kind == FieldKind.SESSION;
        String some = ids.stream()
                .limit(MOST_LISTED)
                .map(id -> isOwned ? owned(kind, id) : text(kind, id))
                .collect(Collectors.joining(", "));
        return ids.isEmpty() ? "none" : ids.size() > MOST_LISTED ? some + " and others" : some;
    }

    /** Whether a user means this by its number ({@code instrument:7} for an instrument), its name or {@code PARTICIPANT/NAME}; see {@link #ownedAccount}. */
    public boolean isCalled(FieldKind kind, int id, String text) {
        Name name = of(kind, id);
        if (name == Name.UNKNOWN) {
            return text.equals(Integer.toString(id));
        }
        String owner =
                String.valueOf(of(FieldKind.PARTICIPANT, name.participantId()).text());
        boolean isOwned = text.length() == owner.length() + 1 + name.text().length()
                && text.charAt(owner.length()) == '/'
                && text.startsWith(owner)
                && text.endsWith(name.text());
        return isOwned
                || text.equals(name.text().isEmpty() ? owner : name.text())
                || (kind == FieldKind.INSTRUMENT
                        ? text.startsWith(kind.label()) && text.equals(kind.label() + id)
                        : text.equals(Integer.toString(id)));
    }
}
