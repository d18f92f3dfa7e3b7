/**
 * Lets jars for Storm 0.x and 1.x run on Storm 2. storm-lab copies these classes into such a jar. See
 * docs/design/java.md.
 */
package stormlab.bridge;
