package org.tallystick.codecs.schema;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.DecimalText;

/** The decimals of a message's prices and quantities: those that it states itself, else those of its instrument. */
public final class Scale {
    private final Names names;
    private int priceDecimals;
    private int qtyDecimals;

    /** The asset of amounts, or an instrument that is quoted in it. */
    private int amountsOf;

    public Scale(Names names) {
        this.names = names;
    }

    /** Where a message says what its decimals are. */
    public static final class Source {
        private final WireField price;
        private final WireField quantity;
        private final WireField instrument;
        private final WireField asset;

        public Source(WireMessage message) {
            price = message.field("priceDecimals");
            quantity = message.field("qtyDecimals");
            asset = message.field(message.field("assetId") == null ? "quoteAssetId" : "assetId");
            WireField found = null;
            for (WireField field : message.flatFields()) {
                found = found == null && field.kind() == FieldKind.INSTRUMENT && !field.equals(asset) ? field : found;
            }
            instrument = found;
        }
    }

    /** Looks at a message, whose block begins at the body. */
    public void of(Source source, DirectBuffer buffer, int body, int blockLength) {
        int assetId = idOf(source.asset, buffer, body, blockLength);
        amountsOf = assetId > 0 ? assetId : idOf(source.instrument, buffer, body, blockLength);
        if (source.price != null && source.quantity != null) {
            priceDecimals = own(source.price, buffer, body, blockLength);
            qtyDecimals = own(source.quantity, buffer, body, blockLength);
        } else if (source.instrument != null && isThere(source.instrument, blockLength)) {
            Name instrument = names.instrument((int) source.instrument.number(buffer, body));
            priceDecimals = instrument.priceDecimals();
            qtyDecimals = instrument.qtyDecimals();
        } else {
            priceDecimals = Name.NO_DECIMALS;
            qtyDecimals = Name.NO_DECIMALS;
        }
    }

    /** Looks at an entry of the message's group. One that names no instrument has the decimals of the message. */
    public void ofEntry(Source source, DirectBuffer buffer, int entry, int entryLength) {
        if (source.instrument != null) {
            of(source, buffer, entry, entryLength);
        }
    }

    private static int idOf(WireField field, DirectBuffer buffer, int body, int blockLength) {
        return field != null && isThere(field, blockLength) ? (int) field.number(buffer, body) : 0;
    }

    private static int own(WireField field, DirectBuffer buffer, int body, int blockLength) {
        long stated = isThere(field, blockLength) ? field.number(buffer, body) : Name.NO_DECIMALS;
        return stated <= DecimalText.MAX_DECIMALS ? (int) stated : Name.NO_DECIMALS;
    }

    /** Whether a message's block is long enough to have a field. */
    public static boolean isThere(WireField field, int blockLength) {
        return field.offset() + field.length() <= blockLength;
    }

    /** Decimals of a price, a quantity or money; {@link Name#NO_DECIMALS} where nobody knows them. */
    public int decimals(FieldKind kind) {
        return switch (kind) {
            case PRICE -> priceDecimals;
            case AMOUNT, WIDE_AMOUNT -> names.asset(amountsOf).qtyDecimals();
            default -> qtyDecimals;
        };
    }
}
