/** Tells how far the windows in event time of Apache Storm's worker have come. See decision 150. */
package stormlab.watermarks;
