/** What goes wrong with nodes, clocks and the network, and what the operator does about it. */
package org.tallystick.simulation.faults;
