/** Removes old log and events from the nodes, as far as a backup holds them and nobody needs them. */
package org.tallystick.archive.purge;
