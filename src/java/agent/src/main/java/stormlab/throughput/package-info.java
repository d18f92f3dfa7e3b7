/** Removes work that a cluster's worker would do for each tuple. docs/design/java.md says why. */
package stormlab.throughput;
