package org.tallystick.gateway.entry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.tallystick.archive.table.EventRow;
import org.tallystick.archive.table.ExportColumn.Numeric;
import org.tallystick.archive.table.ExportTable;
import org.tallystick.client.calendar.CalendarException;
import org.tallystick.client.calendar.CalendarMessage;
import org.tallystick.client.calendar.TradingCalendar;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.entry.AmendRequestEncoder;
import org.tallystick.codecs.entry.CalendarRequestEncoder;
import org.tallystick.codecs.entry.DelistRequestEncoder;
import org.tallystick.codecs.entry.ParticipantClosureRequestEncoder;
import org.tallystick.codecs.entry.UncrossRequestEncoder;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.CommandApi;
import org.tallystick.gateway.http.RequestTurns;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.RouteRole;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;
import org.tallystick.gateway.market.Asset;
import org.tallystick.gateway.market.OwnTransaction;

/**
 * A route for each operator command of the data dictionary, one that halts an instrument, and one that loads a
 * calendar.
 */
record OperatorRoutes(OrderRequests requests, RequestTurns turns) {
    /** Like cancels, these pass whatever the caller's limit of requests says. */
    private static final Set<String> STOP_TRADING = Set.of("BlockRequest", "KillRequest", "FreezeRequest");

    void addTo(Routes routes) {
        for (CommandDefinition command : CommandApi.commands()) {
            Route route =
                    routes.post(command.http(), CommandApi.roles(command), CommandApi.scope(command), action(command));
            if (STOP_TRADING.contains(command.message().name())) {
                route.cancels();
            }
        }
        CommandDefinition phase = DataDictionary.operatorCommand("TradingPhaseRequest");
        routes.post(
                "/assets/{assetID}/admin/halt",
                CommandApi.roles(phase),
                Scope.ONE,
                requests.command(call ->
                        apply(call, new OperatorForm(requests.market(), call, phase, Map.of("phase", "HALTED")))));
        routes.post("/admin/calendar", RouteRole.MARKET, Scope.ALL, this::loadCalendar);
    }

    private Route.Action action(CommandDefinition command) {
        if (CommandApi.isChange(command)) {
            return requests.afterBarrier(call -> change(call, command));
        }
        boolean isUncross = command.message().templateId() == UncrossRequestEncoder.TEMPLATE_ID;
        Function<Call, CompletableFuture<?>> send = call -> {
            OperatorForm form = new OperatorForm(requests.market(), call, command, Map.of());
            return isUncross ? uncross(call, form) : apply(call, form);
        };
        if (OperatorForm.keepsSettings(command)) {
            return requests.inTurn(turns, send);
        }
        Route.Action afterBarrier = requests.afterBarrier(send);
        Route.Action atOnce = requests.command(send);
        return call -> OperatorForm.computesMark(command, call) ? afterBarrier.answer(call) : atOnce.answer(call);
    }

    private CompletableFuture<PendingCommand.Receipt> send(Call call, OperatorForm form, PendingCommand.Kind kind) {
        return requests.send(call, form.fields, "requestID", 0, kind, session -> session.command(form.command));
    }

    private CompletableFuture<?> apply(Call call, OperatorForm form) {
        return send(call, form, PendingCommand.Kind.OPERATOR).thenApplyAsync(form::answer, call.executor());
    }

    /**
     * Responds once this gateway follows the change, so that the caller's next request finds the new names and
     * parameters.
     */
    private CompletableFuture<?> change(Call call, CommandDefinition definition) {
        OperatorForm form = new OperatorForm(requests.market(), call, definition, Map.of());
        int template = definition.message().templateId();
        if (template == DelistRequestEncoder.TEMPLATE_ID
                && form.fields.has("price")
                && !call.caller().may(RouteRole.MONEY)) {
            throw new ApiException(403, "MISSING_ROLE", "a final price needs the role money too", "price");
        }
        if (template == AmendRequestEncoder.TEMPLATE_ID
                && form.fields.has("tickSize")
                && form.isOfDerivative()
                && !call.caller().may(RouteRole.MONEY)) {
            throw new ApiException(
                    403, "MISSING_ROLE", "a derivative's tick size needs the role money too", "tickSize");
        }
        if (ShardPlan.of(call).isCheck) {
            OperatorCommand check = form.closureCheck();
            return requests.sendUnkeyed(call, form.fields, session -> session.command(check))
                    .thenApply(form::answer);
        }
        return requests.sendAndFollow(call, form.fields, 0, session -> session.command(form.command))
                .thenApplyAsync(
                        form::answer,
                        template == ParticipantClosureRequestEncoder.TEMPLATE_ID
                                ? OrderRequests.afterLag(call)
                                : call.executor());
    }

    /** Responds with the price and the volume, which only the event has. */
    private CompletableFuture<?> uncross(Call call, OperatorForm form) {
        Asset asset = requests.asset(call);
        return send(call, form, PendingCommand.Kind.UNCROSS)
                .thenApplyAsync(
                        receipt -> {
                            OwnTransaction done = requests.outcome(call, receipt);
                            OrderRequests.requireApplied(done, form.fields, asset, field -> "price");
                            // A scheduled step of the same transaction comes before it.
                            EventRow auction = done.others().stream()
                                    .filter(row -> row.table() == ExportTable.AUCTIONS)
                                    .reduce((earlier, later) -> later)
                                    .orElseThrow();
                            return asset.named()
                                    .put("price", asset.price(auction.get(Numeric.PRICE)))
                                    .put("volume", asset.quantity(auction.get(Numeric.VOLUME)))
                                    .put("seq", auction.seq());
                        },
                        call.executor());
    }

    /** The file is checked as a whole before its first message goes out. */
    private CompletableFuture<?> loadCalendar(Call call) {
        Fields fields = Fields.of(call);
        fields.require("text");
        String name = fields.ascii("calendar", CalendarRequestEncoder.calendarLength());
        CalendarLoad load = loadOf(name, fields.means("text", fields.text("text")));
        List<CalendarMessage> messages = load.messages();
        int parts = messages.size() + (requests.rules().has(Rules.Feature.CALENDAR_ZONES) ? 1 : 0);
        CompletableFuture<Void> sent = CompletableFuture.completedFuture(null);
        for (int i = 0; i < parts; i++) {
            int part = i;
            sent = sent.thenComposeAsync(
                            before -> requests.send(
                                    call,
                                    fields,
                                    "requestID",
                                    part,
                                    PendingCommand.Kind.OPERATOR,
                                    session -> part < messages.size()
                                            ? messages.get(part).send(session)
                                            : session.command(load.zone())),
                            call.executor())
                    .thenAccept(receipt -> {
                        if (receipt.reason() != RejectReason.NONE) {
                            ApiException refusal = Rejections.ofCommand(receipt.reason(), null, fields, null);
                            refusal.body()
                                    .put(
                                            "loadedSteps",
                                            stepsOf(messages.subList(0, part)).size());
                            throw refusal;
                        }
                    });
        }
        List<ScheduledStep> steps = stepsOf(messages);
        ObjectNode answer = ApiJson.object()
                .put("calendar", messages.get(0).calendar())
                .put("loadedSteps", steps.size())
                .put("lastStep", ApiText.time(steps.get(steps.size() - 1).timeNs()));
        return sent.thenApplyAsync(done -> answer, call.executor());
    }

    private static List<ScheduledStep> stepsOf(List<CalendarMessage> messages) {
        return messages.stream().flatMap(message -> message.steps().stream()).toList();
    }

    private record CalendarLoad(List<CalendarMessage> messages, OperatorCommand zone) {}

    private CalendarLoad loadOf(String name, String text) {
        Instant now = Instant.EPOCH.plusNanos(requests.market().timeNs());
        try {
            TradingCalendar calendar = TradingCalendar.parse(Objects.requireNonNullElse(name, ""), text);
            String loadedName = Objects.requireNonNullElse(name, calendar.name());
            return new CalendarLoad(
                    CalendarMessage.of(loadedName, now, calendar.steps(now)), calendar.zoneCommand(loadedName));
        } catch (CalendarException e) {
            ApiException refusal = new ApiException(
                    400,
                    "BAD_CALENDAR",
                    e.getMessage(),
                    e.line() == 0 && "name".equals(e.field()) ? "calendar" : "text");
            refusal.addSuppressed(e);
            throw refusal;
        }
    }
}
