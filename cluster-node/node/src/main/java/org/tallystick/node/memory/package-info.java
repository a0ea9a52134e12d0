/** Whether a node's memory holds the bounds of its genesis, and what the node says when it does not. */
package org.tallystick.node.memory;
