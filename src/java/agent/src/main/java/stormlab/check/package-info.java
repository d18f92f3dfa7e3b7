/**
 * The Java side of {@code storm-lab check}. See docs/design/check.md.
 *
 * <p>{@link stormlab.check.Capture} runs the user's {@code main} up to its submission.
 * {@link stormlab.check.CheckWorker} then runs the topology in Storm's own worker, once for each scenario. Each spout
 * and bolt is wrapped in a {@link stormlab.check.WatchedTask}, which reports its steps and injects the scenario's
 * faults. The other classes replace what a run must not depend on: timers, files, Kafka, Redis, DRPC servers and the
 * network. storm-lab judges the reports.
 *
 * <p>A process runs one worker at a time. Storm creates the plugins by their class names, so they find that worker in
 * static fields.
 */
package stormlab.check;
