/** The keys of `pace: classroom`. Real clusters and simulated ones start from them. */

/**
 * Storm's timeouts are made for distant and busy machines. In a classroom, a dead worker should be replaced at once.
 */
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
  // Without this key, a component's process would have only the worker's time for a tuple.
  // Thirty seconds are what it has on Storm.
  "topology.subprocess.timeout.secs": 30,
  "supervisor.worker.start.timeout.secs": 30,
  "executor.metrics.frequency.secs": 2,
  "task.refresh.poll.secs": 2,
};

/**
 * Nimbus and the supervisor give a Java worker at least this long for its start, which is Storm's default.
 * On a busy machine it needs more than half a minute. With less time it would be killed and started again for ever.
 */
export const javaStartSecs = 120;

/**
 * Storm avoids a node that was missing for half an hour.
 * A topology in a small cluster could lack a worker for that long.
 */
export const shortBlacklist = {
  // This means ten seconds of absence. A node that is restarted within that time gets work at once.
  "blacklist.scheduler.tolerance.count": 10,
  "blacklist.scheduler.tolerance.time.secs": 30,
  "blacklist.scheduler.resume.time.secs": 30,
};
