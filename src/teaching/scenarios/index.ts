/**
 * Plays the example scenarios of docs/book. They run real topologies and servers in a simulated world, so the same seed
 * always gives the same transcript.
 */
export { playScenario, type ScenarioName } from "./play.ts";
