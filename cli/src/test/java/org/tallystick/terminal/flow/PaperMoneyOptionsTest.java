package org.tallystick.terminal.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.flow.paper.Backtest;
import org.tallystick.flow.paper.BacktestConfig;
import org.tallystick.flow.paper.PaperFlow;
import picocli.CommandLine;

final class PaperMoneyOptionsTest {
    @TempDir
    private Path folder;

    @Test
    void shouldFundEachCurrencyThatHasNoAmountOfItsOwn() throws IOException {
        assertEquals(List.of("EUR 100.00", "USD 100.00"), balances("--cash=100"));
        assertEquals(List.of("EUR 5.00", "USD 100.00"), balances("--cash=100", "--cash=EUR=5"));
        assertEquals(List.of("EUR 100.00", "USD 5.00"), balances("--cash=USD=5", "--cash=100"));
    }

    @Test
    void shouldIgnoreNoAmount() {
        assertThrows(IllegalArgumentException.class, () -> balances("--cash=1", "--cash=2"));
        assertThrows(IllegalArgumentException.class, () -> balances("--cash=1", "--cash=EUR=2", "--cash=USD=3"));
    }

    private List<String> balances(String... arguments) throws IOException {
        Files.writeString(folder.resolve("instruments.csv"), """
                symbol,price_decimals,tick_size,qty_decimals,lot_size,currency
                SAP,2,0.01,0,1,EUR
                IBM,2,0.01,0,1,USD
                ABC,2,0.01,0,1,
                """);
        Path day = Files.writeString(folder.resolve("day.csv"), """
                time_ns,action,symbol,cl_ord_id,side,type,price,qty
                1,PHASE,SAP,,,CONTINUOUS,,
                """);
        PaperMoneyOptions options = CommandLine.populateCommand(new PaperMoneyOptions(), arguments);
        try (PaperFlow flow = PaperFlow.of(day);
                Backtest test = Backtest.launch(options.fund(flow), BacktestConfig.DEFAULT)) {
            return test.account("ME").statement().funds().stream()
                    .map(funds -> funds.balance().asset().symbol() + " "
                            + funds.balance().cash())
                    .toList();
        }
    }
}
