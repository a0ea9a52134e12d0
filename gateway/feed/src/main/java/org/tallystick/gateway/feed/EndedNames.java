package org.tallystick.gateway.feed;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.AccountDefinedEncoder;
import org.tallystick.codecs.events.ClearingSetEncoder;
import org.tallystick.codecs.events.InstrumentDefinedEncoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.events.ParticipantClosedDecoder;
import org.tallystick.codecs.events.ParticipantDefinedEncoder;
import org.tallystick.codecs.feed.OwnRecordEncoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireField;

/**
 * The definitions of delisted instruments, and of closed accounts and participants. No snapshot has them, but a reader needs their
 * names and decimals for its past reports. They are in a sparse file with a slot for each id, and take no memory.
 */
record EndedNames(Path file) {
    private static final int SLOT_LENGTH = 512;
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final List<FieldKind> KINDS =
            List.of(FieldKind.INSTRUMENT, FieldKind.ACCOUNT, FieldKind.PARTICIPANT);

    private static long placeOf(FieldKind kind, long id) {
        return (id * KINDS.size() + KINDS.indexOf(kind)) * SLOT_LENGTH;
    }

    /** Takes an event that the feed has just applied. */
    void onEvent(MarketFeed feed, int templateId, DirectBuffer buffer, int offset) {
        if (!Names.isChange(templateId)) {
            return;
        }
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (templateId == InstrumentDelistedDecoder.TEMPLATE_ID) {
            onDelisted(
                    feed,
                    new InstrumentDelistedDecoder()
                            .wrapAndApplyHeader(buffer, offset, header)
                            .instrumentId());
        } else if (templateId == AccountClosedDecoder.TEMPLATE_ID) {
            var event = new AccountClosedDecoder().wrapAndApplyHeader(buffer, offset, header);
            var account = new AccountDefinedEncoder().wrapAndApplyHeader(blank(), 0, new MessageHeaderEncoder());
            account.accountId(event.accountId()).participantId(event.participantId());
            account.name(feed.names().accountName(event.accountId()));
            write(placeOf(FieldKind.ACCOUNT, event.accountId()), List.of(account));
        } else if (templateId == ParticipantClosedDecoder.TEMPLATE_ID) {
            var event = new ParticipantClosedDecoder().wrapAndApplyHeader(buffer, offset, header);
            var closed = new ParticipantDefinedEncoder().wrapAndApplyHeader(blank(), 0, new MessageHeaderEncoder());
            closed.participantId(event.participantId()).name(event.name()).representsCount(0);
            write(placeOf(FieldKind.PARTICIPANT, event.participantId()), List.of(closed));
        }
    }

    private void onDelisted(MarketFeed feed, int id) {
        ReplicaBook book = feed.market().book(id);
        var defined = new InstrumentDefinedEncoder().wrapAndApplyHeader(blank(), 0, new MessageHeaderEncoder());
        defined.instrumentId(id).symbol(book.symbol()).kind(book.kind());
        defined.priceDecimals((short) book.priceDecimals()).qtyDecimals((short) book.qtyDecimals());
        List<MessageEncoderFlyweight> events = new ArrayList<>(List.of(defined));
        String quote = feed.names().asset(id).text();
        if (quote != null) {
            var cleared = new ClearingSetEncoder().wrapAndApplyHeader(blank(), 0, new MessageHeaderEncoder());
            cleared.instrumentId(id)
                    .clearing()
                    .quoteAssetId(feed.ledger().asset(quote).id());
            cleared.tiersCount(0);
            events.add(cleared);
        }
        write(placeOf(FieldKind.INSTRUMENT, id), events);
    }

    private static UnsafeBuffer blank() {
        return new UnsafeBuffer(new byte[SLOT_LENGTH]);
    }

    private void write(long place, List<MessageEncoderFlyweight> events) {
        UnsafeBuffer slot = blank();
        Records record = new Records();
        int at = 0;
        for (MessageEncoderFlyweight event : events) {
            record.write(slot, at, 0, 0, 0, new UnsafeBuffer(event.buffer(), 0, BODY + event.encodedLength()));
            new OwnRecordEncoder().wrap(slot, at).checksum(record.wrap(slot, at).checksum());
            at += record.length();
        }
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.seek(place);
            out.write(slot.byteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e, e);
        }
    }

    /** A participant's records, after the definitions of what they name and has ended. Thread-safe. */
    byte[] prependTo(byte[] records, int participantId) throws IOException {
        if (!Files.exists(file)) {
            return records;
        }
        Set<Long> places = new TreeSet<>(Set.of(placeOf(FieldKind.PARTICIPANT, participantId)));
        Records record = new Records();
        DirectBuffer batch = new UnsafeBuffer(records);
        for (int at = 0; at < records.length; at += record.length()) {
            record.wrap(batch, at).forEachId((kind, id) -> {
                if (KINDS.contains(kind) && id > 0) {
                    places.add(placeOf(kind, id));
                }
            });
        }
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try (FileChannel in = FileChannel.open(file)) {
            for (long place : places) {
                copy(in, place, participantId, all);
            }
        }
        all.writeBytes(records);
        return all.toByteArray();
    }

    private static void copy(FileChannel in, long place, int participantId, ByteArrayOutputStream out)
            throws IOException {
        UnsafeBuffer slot = blank();
        int length = in.read(ByteBuffer.wrap(slot.byteArray()), place);
        Records record = new Records();
        for (int at = 0; record.wrap(slot, at).isWhole(length); at += record.length()) {
            // A rejected request may name the account of another participant.
            WireField owner = record.message().field("participantId");
            if (owner == null || owner.number(slot, at + Records.MESSAGE + BODY) == participantId) {
                record.copyTo(out);
            }
        }
    }
}
