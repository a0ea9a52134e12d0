/** A client for exchanges that only answer polls. It turns their answers into clean dialogs. */
package org.tallystick.connector;
