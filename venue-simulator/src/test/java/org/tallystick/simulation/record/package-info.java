/** Backup, purge, restore and seal, over the record of a played node. */
package org.tallystick.simulation.record;
