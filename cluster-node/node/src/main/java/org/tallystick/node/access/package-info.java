/** Who may connect to a node and read its archive. Signatures are verified here, outside the replicated state. */
package org.tallystick.node.access;
