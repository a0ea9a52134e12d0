/** Slows a participant that floods the leader, before its messages enter the log. */
package org.tallystick.node.throttle;
