package org.tallystick.terminal.seal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.seal.Proven;
import org.tallystick.codecs.DecimalText;

/** The symbols and decimals with which a fill is shown. A proof has neither. */
record InstrumentUnits(int id, String name, int priceDecimals, int qtyDecimals, String feeSuffix, int feeDecimals) {
    /** Shows the figures as they are sealed. */
    static InstrumentUnits smallest(int id) {
        return new InstrumentUnits(id, "of instrument " + id, 0, 0, "", 0);
    }

    /** Reads one instrument of the HTTP API, or an array of them. */
    static List<InstrumentUnits> read(Path file) throws IOException {
        String expected = file + ": expected a gateway's response to /api/v1/assets/all, but ";
        try {
            JsonNode json = new ObjectMapper().readTree(file.toFile());
            List<InstrumentUnits> all = new ArrayList<>();
            for (JsonNode instrument : json.isArray() ? json : List.of(json)) {
                all.add(of(instrument));
            }
            return all;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(expected + "it is not JSON", e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(expected + e.getMessage(), e);
        }
    }

    private static InstrumentUnits of(JsonNode instrument) {
        JsonNode clearing = instrument.path("clearing");
        return new InstrumentUnits(
                number(instrument, "assetID", Integer.MAX_VALUE),
                symbol(instrument, "ticker"),
                number(instrument, "priceDecimals", DecimalText.MAX_DECIMALS),
                number(instrument, "qtyDecimals", DecimalText.MAX_DECIMALS),
                clearing.isObject() ? " " + symbol(clearing, "currency") : "",
                clearing.isObject() ? number(clearing, "currencyDecimals", DecimalText.MAX_DECIMALS) : 0);
    }

    private static int number(JsonNode json, String field, int max) {
        JsonNode value = json.path(field);
        if (!value.isInt() || value.intValue() < 0 || value.intValue() > max) {
            throw new IllegalArgumentException(field + " is not a number from 0 to " + max);
        }
        return value.intValue();
    }

    /** The file is not signed, so it must not be able to add lines to the verdict. */
    private static String symbol(JsonNode json, String field) {
        String symbol = json.path(field).asText();
        if (!symbol.matches("[ -~]{1,32}")) {
            throw new IllegalArgumentException(field + " is not a symbol");
        }
        return symbol;
    }

    String quantity(long quantity) {
        return DecimalText.toString(quantity, qtyDecimals);
    }

    String trade(Proven.Fill fill) {
        return quantity(fill.quantity()) + " " + name + " at " + DecimalText.toString(fill.price(), priceDecimals)
                + (fill.fee() == 0
                        ? ""
                        : ", for a fee of " + DecimalText.toString(fill.fee(), feeDecimals) + feeSuffix);
    }
}
