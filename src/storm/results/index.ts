/**
 * Collects and displays the results of a running topology: the values that its tasks publish and the lines they print.
 */
export { formatResults } from "./format.ts";
export { ResultsClient, type ResultsClientOptions } from "./results-client.ts";
export { texts as resultsTexts } from "./texts.ts";
export { throttle } from "./throttle.ts";
export type { TopologyResults } from "./types.ts";
export { buildResultsView } from "./view.ts";
export { WorkerResultsReader } from "./worker-reader.ts";
export { fetchListing, parseRequest, serveResults, wholeResultsFile } from "./worker-server.ts";
