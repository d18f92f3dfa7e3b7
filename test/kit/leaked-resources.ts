/** Finds the resources that a test has left open, ignoring those that Node itself holds in every test process. */

/** The pipes and files behind the standard streams, and pending writes to them. */
const ownStreams = new Set(["PipeWrap", "TTYWrap", "FSReqCallback", "FSReqPromise", "CloseReq", "SimpleWriteWrap"]);
const standardStreams = 3;

/** Returns those resources of `process.getActiveResourcesInfo()` that belong to a test. */
export function findLeaks(resources: readonly string[]): string[] {
  const pipes = resources.filter((name) => name === "PipeWrap").length;
  const others = resources.filter((name) => !ownStreams.has(name));
  return pipes > standardStreams ? [...others, ...Array<string>(pipes - standardStreams).fill("PipeWrap")] : others;
}
