/** Keeps one javac running across the rebuilds of {@code storm-lab dev}. */
package stormlab.compiler;
