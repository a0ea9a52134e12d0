/** The client for strategies: orders as dialogs, on one exchange or on several. */
package org.tallystick.client.trading;
