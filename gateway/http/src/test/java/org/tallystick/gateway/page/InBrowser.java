package org.tallystick.gateway.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Gives each test a fresh page of Alice with an instrument of its own, and fails it on any complaint of the console. */
@Tag("process")
abstract class InBrowser {
    Floor floor;
    Browser alice;
    /** Its last trade was at 10.00. Bob bids 100 at 9.95 and asks 100 at 10.05. */
    String ticker;

    @RegisterExtension
    final BeforeEachCallback sharedFloor = context -> {
        Browser.assumeInstalled();
        floor = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).getOrComputeIfAbsent(Floor.class);
    };

    @BeforeEach
    void openPage() {
        ticker = floor.newMarket();
        alice = floor.page(0, "ALICE", ticker);
    }

    @AfterEach
    void checkConsoles() {
        if (floor != null) {
            assertEquals(List.of(), floor.leavePages());
        }
    }
}
