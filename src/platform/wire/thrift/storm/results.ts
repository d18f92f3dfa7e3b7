/** The calls that deliver results from workers to clients. They are storm-lab extensions to Storm's services. */
import { list } from "../containers.ts";
import { method, service } from "../service.ts";
import { required, struct } from "../struct.ts";
import { i32, string } from "../types.ts";

const id = required(1, string);
/** JSON that specifies how many entries to return. */
const request = required(3, string);

/** `json` is the response of the supervisor on `host`. */
const NodeResults = struct("NodeResults", { host: required(1, string), json: required(2, string) });

export const nimbusResults = {
  getWorkerResults: method({ id, request }, list(NodeResults)),
  /** Returns a JSON list with the contents of each cluster service that the topology uses. */
  getServiceResults: method({ id, rows_max: required(2, i32) }, string),
};

/** Returns a JSON list with the results of each of the topology's workers on the node. */
export const supervisorResults = { getWorkerResults: method({ id, request }, string) };

/** The response is JSON. `port` identifies the worker's slot. */
export const WorkerService = service("Worker", {
  getPublished: method({ id, port: required(2, i32), request }, string),
});
