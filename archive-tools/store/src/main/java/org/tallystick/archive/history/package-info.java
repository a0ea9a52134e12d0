/** A host's history of events: its segments and their manifest, merging, retention, and the views that analysts query. */
package org.tallystick.archive.history;
