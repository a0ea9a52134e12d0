package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.AmendRequestEncoder;
import org.tallystick.codecs.entry.CapacityRequestEncoder;
import org.tallystick.codecs.entry.DelistRequestEncoder;
import org.tallystick.codecs.entry.RenameRequestEncoder;
import org.tallystick.codecs.entry.RepresentRequestEncoder;
import org.tallystick.codecs.entry.UnrepresentRequestEncoder;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.MarketState;
import org.tallystick.gateway.market.Party;

/** Names the cause for which the exchange has rejected a change of an instrument, a participant or a capacity limit. */
record ChangeRejection(
        MarketState market, OperatorCommand command, Fields fields, Asset asset, PendingCommand.Receipt receipt) {
    /** Returns if the general sentence of the reason says it all. */
    void throwIfKnown() {
        RejectReason reason = receipt.reason();
        String field = command.definition().parameters().stream()
                .filter(each -> each.wire().name().equals(receipt.outcome().badField()))
                .map(each -> fields.name(each.http()))
                .findFirst()
                .orElse(null);
        ObjectNode details = ApiJson.object();
        String cause = switch (command.definition().message().templateId()) {
            case AmendRequestEncoder.TEMPLATE_ID -> ofAmendment(field);
            case RenameRequestEncoder.TEMPLATE_ID, DelistRequestEncoder.TEMPLATE_ID -> ofListing();
            case CapacityRequestEncoder.TEMPLATE_ID -> ofCapacity(details);
            case RepresentRequestEncoder.TEMPLATE_ID, UnrepresentRequestEncoder.TEMPLATE_ID -> ofGateway(field);
            default -> ofAccount(details);
        };
        if (cause != null) {
            ApiException error = new ApiException(ApiException.statusOf(reason), reason.name(), cause, field);
            error.body().setAll(details);
            throw error;
        }
    }

    private String ofAmendment(String field) {
        return switch (receipt.reason()) {
            case MISSING_FIELD -> "Give at least one term to change.";
            case FIELD_NOT_ALLOWED -> asset.ticker() + " is not cleared, so it has no fees.";
            case QUANTITY_OFF_LOT ->
                "An open position in " + asset.ticker() + " is not a multiple of the new lot size.";
            case PRICE_JUMP ->
                "Rounding to the new tick would move the mark price further than every account with a position can pay.";
            case BAD_VALUE ->
                field == null || field.endsWith("Ppm")
                        ? null
                        : field
                                + " does not fit: sizes must be above 0, and minQty and maxQty multiples of lotSize, in that order.";
            default -> ofListing();
        };
    }

    private String ofListing() {
        return switch (receipt.reason()) {
            case OPEN_POSITIONS ->
                asset.ticker() + " has open positions. Give the final price at which they are settled.";
            case FIELD_NOT_ALLOWED -> "Only a derivative that has not expired takes a final price.";
            case DUPLICATE_ID -> "An instrument or a currency already has this symbol.";
            case BOUND_REACHED ->
                receipt.outcome().badField() == null
                        ? asset.ticker() + " has too many live orders. Halt it, and cancel some first."
                        : null;
            default -> null;
        };
    }

    private String ofGateway(String field) {
        return switch (receipt.reason()) {
            case UNSUPPORTED ->
                "participant".equals(field)
                        ? "The participant lacks the role gateway."
                        : "A gateway cannot list itself, and one with all-traders cannot drop a customer. Block or freeze that customer instead.";
            case BOUND_REACHED ->
                "A gateway lists at most " + MessageLimits.MAX_GROUP_ENTRIES
                        + " participants. The role all-traders covers every customer.";
            default -> null;
        };
    }

    private String ofCapacity(ObjectNode details) {
        long bound = receipt.outcome().badFieldBound();
        if (receipt.reason() == RejectReason.MEMBERS_NOT_READY) {
            return "A node is down, or has not stated its memory since the last change. Retry with a new requestID.";
        }
        if (bound == Fields.ABSENT) {
            return null;
        }
        details.put("bound", Long.toString(bound));
        return switch (receipt.reason()) {
            case BELOW_USAGE -> "The limit cannot fall below its usage, which is " + bound + ".";
            case INSUFFICIENT_MEMORY ->
                "A node's heap holds at most " + bound + ". Restart the nodes one by one with more memory.";
            default -> "The value is out of range. The nearest that is allowed is " + bound + ".";
        };
    }

    private String ofAccount(ObjectNode details) {
        String fault = switch (receipt.reason()) {
            case OPEN_ORDERS -> " has live orders. Cancel them first.";
            case OPEN_POSITIONS -> " has an open position, or an amount that the next settlement cycle pays.";
            case HAS_FUNDS -> " has money, or a transfer in flight. Withdraw it first.";
            default -> null;
        };
        int id = (int) receipt.outcome().badFieldBound();
        Party owner = fault == null ? null : market.ownerOf(id);
        return owner == null
                ? null
                : owner.accounts().stream()
                        .filter(account -> account.id() == id)
                        .findFirst()
                        .map(account -> {
                            details.put("accountID", id);
                            return "The account " + owner.name() + "/"
                                    + (account.name().isEmpty() ? NameDirectory.ANONYMOUS : account.name()) + fault;
                        })
                        .orElse(null);
    }
}
