/** Two shards of real engines on plain logs, their network, and the interface of the parts that act on them. */
package org.tallystick.simulation.venue;
