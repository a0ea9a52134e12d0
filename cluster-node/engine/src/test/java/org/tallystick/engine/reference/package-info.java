/** The exchange a second time: slow, plain, written from {@code docs/reference/matching-rules.md}. */
package org.tallystick.engine.reference;
