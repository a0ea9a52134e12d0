package org.tallystick.gateway.binary;

import java.util.HexFormat;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.feed.ReaderRequestDecoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.gateway.GatewayService;
import org.tallystick.codecs.gateway.HelloDecoder;
import org.tallystick.codecs.internal.StatedSchema;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.codecs.types.RejectReason;

/** What a client asks for. The key is null if its bytes cannot be one. */
record Hello(
        GatewayService service,
        int shard,
        int schemaVersion,
        int feedIndex,
        VerifyingKey key,
        String participant,
        byte[] request) {
    static Hello of(HelloDecoder message) {
        byte[] raw = new byte[VerifyingKey.LENGTH];
        message.getPublicKey(raw, 0, raw.length);
        byte[] request = new byte[message.requestLength()];
        message.getRequest(request, 0, request.length);
        return new Hello(
                message.service(),
                message.shard(),
                message.clientVersion(),
                message.feedIndex(),
                VerifyingKey.isKey(HexFormat.of().formatHex(raw)) ? VerifyingKey.of(raw) : null,
                message.participant(),
                request);
    }

    ReaderRequestKind requestKind() {
        return ReaderRequestKind.decode(request[ReaderRequestDecoder.kindEncodingOffset()]);
    }

    /** Whether a feed process answers the request for as long as it can. */
    boolean isEndless() {
        return requestKind() == ReaderRequestKind.FOLLOW || requestKind() == ReaderRequestKind.DROP_COPY;
    }

    /** Null if it is worth asking the exchange. */
    Goodbye fault() {
        int requestLength = service == GatewayService.OWN_VIEW ? ReaderRequestDecoder.BLOCK_LENGTH : 0;
        if (service == GatewayService.NULL_VAL) {
            return Goodbye.rejected(RejectReason.BAD_VALUE, "this gateway has no such service");
        }
        if (schemaVersion < StatedSchema.OLDEST_SERVED) {
            return Goodbye.rejected(RejectReason.UNSUPPORTED_VERSION, StatedSchema.TOO_OLD);
        }
        if (shard < ExchangeEndpoint.ANY_SHARD || shard > MessageLimits.MAX_SHARD) {
            return Goodbye.rejected(RejectReason.WRONG_SHARD, "shard must be -1 to " + MessageLimits.MAX_SHARD);
        }
        if (request.length != requestLength) {
            return Goodbye.rejected(
                    RejectReason.BAD_VALUE, "the request of " + service + " must have " + requestLength + " bytes");
        }
        if (service == GatewayService.OWN_VIEW && requestKind() == ReaderRequestKind.NULL_VAL) {
            return Goodbye.rejected(RejectReason.BAD_VALUE, "the request has an unknown kind");
        }
        if (service != GatewayService.ORDERS && !participant.isEmpty()) {
            return Goodbye.rejected(RejectReason.BAD_VALUE, "only ORDERS takes a participant's name");
        }
        if (service != GatewayService.PUBLIC_FEED && key == null) {
            return Goodbye.rejected(
                    RejectReason.KEY_REQUIRED, "a binary gateway needs an Ed25519 key; a name is not enough");
        }
        if (NodePrincipal.isReserved(participant)) {
            return Goodbye.rejected(RejectReason.RESERVED_NAME, "this name belongs to a node");
        }
        return participant.matches("[ -~]*")
                ? null
                : Goodbye.rejected(RejectReason.BAD_TEXT, "no participant can have this name");
    }
}
