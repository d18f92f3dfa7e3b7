/** A Java agent by which Apache Storm's worker tells its watermarks to the supervisor. See decision 150. */
package stormlab.progress;
