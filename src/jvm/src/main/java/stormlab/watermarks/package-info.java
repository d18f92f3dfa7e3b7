/** Tells how far the windows in event time of Apache Storm's worker have come. See docs/design/views.md. */
package stormlab.watermarks;
