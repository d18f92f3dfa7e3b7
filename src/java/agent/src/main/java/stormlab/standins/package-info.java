/** Stand-ins for nimbus, the supervisor and ZooKeeper, with which Storm's own worker runs without daemons. */
package stormlab.standins;
