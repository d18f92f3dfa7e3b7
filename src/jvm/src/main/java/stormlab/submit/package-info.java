/** The Java side of {@code storm-lab submit} and {@code storm-lab run}. See decision 129. */
package stormlab.submit;
