/** What the importers share. It is not a supported API. */
package org.tallystick.flow.imports.internal;
