/** The simulated side of the Runtime. It has an entry point of its own, since few commands need it. */

export type { Program, SimulatedProcess } from "./process.ts";
export type { ProfileOptions } from "./profile.ts";
export { redisServer } from "./redis-database.ts";
export { SimulatedWorld } from "./world.ts";
