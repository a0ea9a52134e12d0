/** Values that describe the exchange's risk limits, trading blocks, price collars, price bands and schedules. */
package org.tallystick.client.protection;
