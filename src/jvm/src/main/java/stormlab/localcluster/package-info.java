/** Adapts Storm's LocalCluster to a local run, or replaces its daemons. See decision 126. */
package stormlab.localcluster;
