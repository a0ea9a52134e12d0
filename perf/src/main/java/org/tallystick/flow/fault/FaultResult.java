package org.tallystick.flow.fault;

import java.time.Duration;
import java.util.List;

/**
 * What came of one fault: the longest wait for an answer, and the time from the repair until all nodes took part, or
 * null.
 */
public record FaultResult(FaultKind kind, String what, Duration longestWait, Duration back, List<String> doubts) {}
