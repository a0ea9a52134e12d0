/** Divides the shared memory of a node among the node itself, connections and readers. */
package org.tallystick.node.capacity;
