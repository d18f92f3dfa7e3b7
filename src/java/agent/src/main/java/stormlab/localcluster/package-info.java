/** Adapts Storm's LocalCluster to a local run, or replaces its daemons. See docs/design/java.md. */
package stormlab.localcluster;
