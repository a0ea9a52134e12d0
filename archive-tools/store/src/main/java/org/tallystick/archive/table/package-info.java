/** The tables that events become, and batches of their rows on the way to a store. */
package org.tallystick.archive.table;
