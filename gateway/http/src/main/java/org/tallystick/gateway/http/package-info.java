/** Routes, requests, answers and errors of the HTTP API. */
package org.tallystick.gateway.http;
