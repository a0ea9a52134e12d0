/** What the exchange says of limits, blocks, price bands and schedules, as values. {@code docs/reference/protection.md} has the rules. */
package org.tallystick.client.protection;
