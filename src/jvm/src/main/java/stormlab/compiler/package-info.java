/** Keeps one javac running for all saves of {@code storm-lab dev}. */
package stormlab.compiler;
