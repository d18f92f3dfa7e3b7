/** A Java agent by which Apache Storm's worker tells its watermarks to the supervisor. See docs/design/views.md. */
package stormlab.progress;
