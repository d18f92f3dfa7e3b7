/** The channel between this JVM and the storm-lab that has started it. See docs/design/java.md. */
package stormlab.channel;
