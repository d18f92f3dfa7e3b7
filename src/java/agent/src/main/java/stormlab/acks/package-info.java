/** Sends the messages of Storm's ack protocol in batches, in a cluster's worker. docs/design/java.md says why. */
package stormlab.acks;
