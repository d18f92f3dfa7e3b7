/** Runs a program's {@code main}, and ends the JVM when that fails or is told to stop. See docs/design/java.md. */
package stormlab.launcher;
