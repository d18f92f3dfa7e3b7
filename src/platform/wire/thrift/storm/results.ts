/**
 * The calls by which results get from workers to a client. They are storm-lab's own: Apache Storm does not know them.
 */
import { list } from "../containers.ts";
import { method, service } from "../service.ts";
import { required, struct } from "../struct.ts";
import { i32, string } from "../types.ts";

const id = required(1, string);
/** JSON that says how many entries are wanted. */
const request = required(3, string);

/** `json`: the answer of the supervisor on that host. */
const NodeResults = struct("NodeResults", { host: required(1, string), json: required(2, string) });

export const nimbusResults = {
  getWorkerResults: method({ id, request }, list(NodeResults)),
  /** The answer is JSON: a list with what each service of the cluster holds, if the topology uses it. */
  getServiceResults: method({ id, rows_max: required(2, i32) }, string),
};

/** The answer is JSON: a list with the results of each worker that the topology has on the node. */
export const supervisorResults = { getWorkerResults: method({ id, request }, string) };

/** The answer is JSON. `port`: that of the worker's slot. */
export const WorkerService = service("Worker", {
  getPublished: method({ id, port: required(2, i32), request }, string),
});
