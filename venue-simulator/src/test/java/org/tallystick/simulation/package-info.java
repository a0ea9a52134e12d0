/** Runs a simulated venue from a seed, and shrinks what fails. See {@code docs/internals/simulator.md}. */
package org.tallystick.simulation;
