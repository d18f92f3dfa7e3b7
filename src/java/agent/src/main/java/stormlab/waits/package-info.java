/** Lets the threads of Storm's worker block until they have work, instead of polling. docs/design/java.md says why. */
package stormlab.waits;
