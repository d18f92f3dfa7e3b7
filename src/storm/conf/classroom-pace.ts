/** The settings of `pace: classroom`, which real and simulated clusters use as their base configuration. */

/** Storm's default timeouts suit remote, busy machines. In a classroom, a dead worker should be replaced quickly. */
export const classroomTimeouts = {
  "storm.zookeeper.session.timeout": 5000,
  "storm.zookeeper.connection.timeout": 3000,
  "nimbus.monitor.freq.secs": 1,
  "nimbus.task.timeout.secs": 5,
  "nimbus.task.launch.secs": 30,
  "supervisor.heartbeat.frequency.secs": 3,
  "supervisor.monitor.frequency.secs": 1,
  "supervisor.localizer.update.blob.interval.secs": 5,
  "supervisor.worker.timeout.secs": 5,
  // Keep Storm's 30-second timeout for subprocesses. By default they would inherit the shortened worker timeout.
  "topology.subprocess.timeout.secs": 30,
  "supervisor.worker.start.timeout.secs": 30,
  "executor.metrics.frequency.secs": 2,
  "task.refresh.poll.secs": 2,
};

/**
 * The minimum startup timeout of a Java worker, equal to Storm's default. On a busy machine startup takes over 30
 * seconds, so a shorter timeout would restart the worker endlessly.
 */
export const javaStartSecs = 120;

/**
 * Shortens blacklisting to 30 seconds. Storm blacklists a missing node for 30 minutes, during which a small cluster may
 * not have enough slots.
 */
export const shortBlacklist = {
  // Tolerates ten seconds of absence, so that a node that restarts quickly can be scheduled immediately.
  "blacklist.scheduler.tolerance.count": 10,
  "blacklist.scheduler.tolerance.time.secs": 30,
  "blacklist.scheduler.resume.time.secs": 30,
};
