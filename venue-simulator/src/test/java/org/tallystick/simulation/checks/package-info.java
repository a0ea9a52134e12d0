/** What must hold in the engines, whatever happens. */
package org.tallystick.simulation.checks;
