/** Traders, price feeds, the relay and the operator. */
package org.tallystick.simulation.actors;
