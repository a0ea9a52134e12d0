/** Who gets in: sites, signatures, tokens, cookies and limits. */
package org.tallystick.gateway.door;
