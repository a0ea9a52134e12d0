package org.tallystick.flow;

import static org.tallystick.codecs.clearing.ClearingTerms.ABSENT;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.OperatorCommand;

/** A derivative's settlement terms as columns, which are the same in instruments files and in the rows of a flow. */
@InternalApi
public final class SettlementColumns {
    /** The actions that change the terms. */
    public static final List<String> ACTIONS = List.of("LIQUIDATION_FEE", "FUNDING_TERMS", "BASIS");

    static final String FEE = "liquidation_fee_ppm";
    static final String PERIOD = "funding_period_ms";
    static final String INTERVAL = "funding_interval_ms";
    static final String BASIS = "basis_ppm";
    static final List<String> HEADERS = List.of(FEE, PERIOD, INTERVAL, BASIS);

    /** Rows of other actions may use columns of these names for their own ends. */
    static final Set<String> OF_ROWS = Set.of(FEE, PERIOD, INTERVAL, BASIS, "max_basis_ppm");

    private SettlementColumns() {}

    /** The terms that are not absent, by column. */
    public static Map<String, Integer> fields(SettlementTerms terms) {
        Map<String, Integer> fields = new LinkedHashMap<>();
        fields.put(FEE, terms.liquidationFeePpm());
        fields.put(PERIOD, terms.fundingPeriodMs());
        fields.put(INTERVAL, terms.fundingIntervalMs());
        fields.put(BASIS, terms.basisPpm());
        fields.values().removeIf(value -> value == ABSENT);
        return fields;
    }

    /** The commands that give a new derivative the terms that are not absent. */
    public static List<OperatorCommand> commands(SettlementTerms terms, int instrumentId) {
        Map<String, Integer> fields = fields(terms);
        List<OperatorCommand> commands = new ArrayList<>();
        for (String action : fields.isEmpty() ? List.<String>of() : ACTIONS) {
            OperatorCommand command = new OperatorCommand(CommandColumns.find(action));
            List<CommandParameter> stated = command.definition().parameters().stream()
                    .filter(each -> fields.containsKey(each.flow()))
                    .toList();
            if (!stated.isEmpty()) {
                stated.forEach(each -> command.set(each, fields.get(each.flow())));
                commands.add(command.set("instrumentId", instrumentId));
            }
        }
        return commands;
    }
}
