/** The defaults and refusals that the terminal and the HTTP gateway share. Not a supported API. */
package org.tallystick.admin.internal;
