/** Serves and cleans the logs of workers and daemons, like Storm's logviewer. */
export { type CleanedNode, type CleanerSettings, type LiveWorkers, LogCleaner } from "./cleaner/log-cleaner.ts";
export type { LogListing } from "./cluster-logs.ts";
export type { LogFolders } from "./log-locator.ts";
export { LogViewer } from "./log-viewer.ts";
export { createNodeLogs, type NodeLogs } from "./node-logs.ts";
