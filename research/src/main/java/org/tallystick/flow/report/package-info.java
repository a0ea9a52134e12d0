/** Pages with tables and charts: their parts, and the report on the clearing of a run. */
package org.tallystick.flow.report;
