/**
 * The Java side of {@code storm-lab local}: it reports the workers' counts and ends the run. It works with any Storm 2.
 */
package stormlab.local;
