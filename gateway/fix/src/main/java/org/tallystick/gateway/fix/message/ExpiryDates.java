package org.tallystick.gateway.fix.message;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.tallystick.client.calendar.ExpiryDate;
import org.tallystick.client.calendar.ExpiryDate.Schedule;
import org.tallystick.codecs.types.RejectReason;
import quickfix.FieldMap;
import quickfix.Message;
import quickfix.field.ExpireDate;
import quickfix.field.NoOrders;

/** Turns the ExpireDate(432) of a request's orders into expiry times, by the calendar of their instrument. */
public final class ExpiryDates {
    private final CompletableFuture<Schedule> schedule;

    /** Begins to read the instrument's schedule up to a date, if an order of the request needs it. */
    public ExpiryDates(
            Message request,
            ListedReference reference,
            BiFunction<Integer, LocalDate, CompletableFuture<Schedule>> reader) {
        List<FieldMap> dated = new ArrayList<>(request.getGroups(NoOrders.FIELD));
        dated.add(request);
        dated.removeIf(order -> !decides(order));
        int instrumentId = dated.isEmpty() ? 0 : reference.lastIdOf(FixFields.get(dated.get(0), FixFields.SYMBOL, ""));
        schedule = instrumentId == 0
                ? CompletableFuture.completedFuture(Schedule.NONE)
                : reader.apply(
                        instrumentId,
                        dated.stream()
                                .map(ExpiryDates::dateOf)
                                .max(LocalDate::compareTo)
                                .orElseThrow());
    }

    public boolean isReady() {
        return schedule.isDone();
    }

    /** Whether an order has a date in place of an expiry time. A replace need not repeat TimeInForce(59). */
    static boolean decides(FieldMap order) {
        return order.isSetField(ExpireDate.FIELD)
                && !order.isSetField(FixFields.EXPIRE_TIME)
                && "6".equals(FixFields.get(order, FixFields.TIME_IN_FORCE, "6"));
    }

    private static LocalDate dateOf(FieldMap order) {
        return FixValues.date(order, ExpireDate.FIELD);
    }

    /** The close of the order's date. Without a calendar, the end of that date in UTC. */
    // The rejection is a response to the client, and has no stack trace.
    @SuppressWarnings("PMD.PreserveStackTrace")
    long endNs(FieldMap order) {
        long endInUtcNs = FixValues.endOfDay(dateOf(order));
        if (schedule.isCompletedExceptionally()) {
            throw new RefusedRequestException(RejectReason.WORK_PENDING, "the calendar could not be read; ask again");
        }
        try {
            return Schedule.NONE.equals(schedule.join())
                    ? endInUtcNs
                    : ExpiryDate.endNs(dateOf(order), schedule.join());
        } catch (IllegalArgumentException e) {
            throw new RefusedRequestException(
                    RejectReason.BAD_VALUE, "ExpireDate(432): " + e.getMessage() + "; send ExpireTime(126)");
        }
    }
}
