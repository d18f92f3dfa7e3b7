/** The Java side of {@code storm-lab submit} and {@code storm-lab run}. See docs/design/java.md. */
package stormlab.submit;
