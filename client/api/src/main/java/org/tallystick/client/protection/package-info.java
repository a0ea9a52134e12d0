/** What the exchange says of limits, blocks, price bands and schedules, as values. {@code docs/protection.md} has the rules. */
package org.tallystick.client.protection;
