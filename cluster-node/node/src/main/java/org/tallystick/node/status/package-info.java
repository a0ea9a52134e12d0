/** The status of a node, read from its counters, and the port on which operators ask for it and for snapshots. */
package org.tallystick.node.status;
