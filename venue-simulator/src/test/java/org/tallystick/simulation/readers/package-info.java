/** The real readers of the event stream, with their faults and checks. */
package org.tallystick.simulation.readers;
