/** Maps market by order event by event: who traded with whom, and when the venue held an auction. */
package org.tallystick.flow.imports.mbo;
