package org.tallystick.node.service;

import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.counters.NodeCounters;

/** Follows the log's time, on the service's thread. */
@FunctionalInterface
public interface TimeListener {
    /** The engine has applied a firing of the timer. The term is -1 until one begins after the start's snapshot. */
    void onTimer(long termId, long logPosition, long logTimeNs, ExchangeEngine engine, NodeCounters counters);
}
