/** Fills the folders of nodes with a copy of a record: a restore from a backup, or the reseed of one member. */
package org.tallystick.archive.restore;
