/** What Linux reports about the CPU time that a process may use, gets and waits for. */
package org.tallystick.node.machine;
