/** Reads the progress of event-time windows in an Apache Storm worker. See docs/design/views.md. */
package stormlab.watermarks;
