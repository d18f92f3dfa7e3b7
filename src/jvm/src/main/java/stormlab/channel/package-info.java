/** The channel between this JVM and the storm-lab that has started it. See decision 141. */
package stormlab.channel;
