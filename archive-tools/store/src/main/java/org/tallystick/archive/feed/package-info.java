/** Turns events into batches of rows, wherever the events come from. */
package org.tallystick.archive.feed;
