/** Backups: copies of the committed record in plain files that never change. {@code docs/operating/backup.md} has the format. */
package org.tallystick.archive.backup;
