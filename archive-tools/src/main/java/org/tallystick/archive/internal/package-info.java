/** What the archive tools share with the command line. It is not part of the API. */
package org.tallystick.archive.internal;
