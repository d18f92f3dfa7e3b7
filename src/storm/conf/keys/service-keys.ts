/** The keys `ui.*`, `logviewer.*`, `drpc.*` and `pacemaker.*`. Source: Storm's defaults.yaml and DaemonConfig, 2.8. */
import {
  atLeastOne,
  boolean,
  ignored,
  type Keys,
  nullable,
  port,
  portOrOff,
  positive,
  secret,
  supported,
  text,
  texts,
  unsupported,
} from "../key.ts";

const noThreads = "waiting calls need no thread; storm-lab.drpc.function.waiting.max limits them";
const noJvm = "storm-lab's daemons are not Java processes";
const noPacemaker = "storm-lab has no Pacemaker; heartbeats go to ZooKeeper and nimbus";

export const serviceKeys: Keys = {
  "ui.host": supported("127.0.0.1", text, "address where the UI listens; Storm's default is 0.0.0.0, all addresses"),
  "ui.port": supported(8080, port, "port of the UI"),
  "ui.actions.enabled": supported(true, boolean, "true: users can kill and rebalance topologies in the UI"),
  "ui.pagination": ignored(20, atLeastOne, "rows on a page of the UI", "the UI shows all rows"),
  "ui.central.logging.url": supported(undefined, text, "address of a page with all logs; the REST API returns it"),
  "ui.project.bugtracker.url": supported(undefined, text, "address for bug reports; the REST API returns it"),
  "ui.childopts": ignored("-Xmx768m", text, "options of the Java process", noJvm),
  "storm-lab.logviewer.cluster.dir": supported(
    null,
    nullable(text),
    "storm-lab only: folder of a cluster; the log viewer then serves the logs of all its nodes. null: logs of this node",
  ),
  "storm-lab.ui.token": secret(
    supported(
      null,
      nullable(text),
      "storm-lab only: password for actions, needed when other machines can reach the UI",
    ),
  ),
  "logviewer.port": supported(8000, portOrOff, "port of the log viewer; -1: logs are served on ui.port only"),
  "logviewer.cleanup.interval.secs": supported(
    undefined,
    positive,
    "how often old logs of workers are deleted; not set: never, as in Storm",
  ),
  "logviewer.cleanup.age.mins": supported(
    10_080,
    positive,
    "logs of a dead worker are deleted when nothing was written to them for this long; nimbus forgets ended topologies after the same time",
  ),
  "logviewer.max.sum.worker.logs.size.mb": supported(
    4096,
    positive,
    "most MB for the logs of all workers of a node; the oldest files are deleted first",
  ),
  "logviewer.max.per.worker.logs.size.mb": supported(
    2048,
    positive,
    "most MB for the logs of one worker; at most half of logviewer.max.sum.worker.logs.size.mb",
  ),
  "logviewer.childopts": ignored("-Xmx128m", text, "options of the Java process", noJvm),
  "drpc.servers": supported(null, nullable(texts), "hosts where DRPC servers run"),
  "drpc.port": supported(3772, port, "port where clients call functions"),
  "drpc.invocations.port": supported(3773, port, "port where topologies fetch the calls"),
  "drpc.http.port": supported(3774, portOrOff, "port for calls over HTTP; -1: none"),
  "drpc.https.port": unsupported(
    -1,
    portOrOff,
    "port for calls over HTTPS",
    "storm-lab has no HTTPS; Apache Storm has",
  ),
  "drpc.worker.threads": ignored(64, atLeastOne, "threads that answer calls", noThreads),
  "drpc.queue.size": ignored(128, atLeastOne, "calls that may wait for a thread", noThreads),
  "drpc.request.timeout.secs": supported(600, positive, "how long a call may take; fractions of a second work too"),
  "drpc.max_buffer_size": supported(1_048_576, positive, "largest arguments or result of a call, in bytes"),
  "drpc.childopts": ignored("-Xmx768m", text, "options of the Java process", noJvm),
  "storm-lab.drpc.function.waiting.max": supported(
    20_000,
    atLeastOne,
    "storm-lab only: how many calls of one function may wait; the server refuses more",
  ),
  "pacemaker.port": ignored(6699, port, "Pacemaker's port", noPacemaker),
  "pacemaker.servers": ignored([], { wants: "a list", isValid: Array.isArray }, "Pacemaker's hosts", noPacemaker),
};
