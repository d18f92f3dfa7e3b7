/** What the ui daemon answers: one description for the daemon, for its clients and for the OpenAPI document. */
export * from "./cluster.ts";
export * from "./component.ts";
export * from "./health.ts";
export * from "./pipeline.ts";
export * from "./results.ts";
export * from "./topologies.ts";
export * from "./validation.ts";
