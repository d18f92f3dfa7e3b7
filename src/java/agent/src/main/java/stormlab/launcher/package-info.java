/** Runs a program's {@code main}, and exits the JVM on a failure or a stop request. See docs/design/java.md. */
package stormlab.launcher;
