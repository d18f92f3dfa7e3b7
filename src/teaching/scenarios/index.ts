/**
 * Plays the short runs of docs/book. Real topologies and servers run in a simulated world, so a seed always
 * gives the same lines.
 */
export { playScenario, type ScenarioName } from "./play.ts";
