/** A search for plans by which a coalition takes money from the insurance fund or from bystanders. */
package org.tallystick.engine.collusion;
