/** A Java agent that reports the watermarks of an Apache Storm worker to the supervisor. See docs/design/views.md. */
package stormlab.progress;
