/** Internal tools that deliver, audit and reconcile transfers of money between the shards of an exchange. */
package org.tallystick.client.relay;
