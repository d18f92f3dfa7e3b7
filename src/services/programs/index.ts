/** Tells which programs of the services a machine has, and what it lacks. */
export { buildInventoryScript, type Inventory, parseInventory } from "./inventory.ts";
export { findServerPrograms, findServerSet, hasSuitableServer, missingOnHostError } from "./programs.ts";
export { getServerFolder } from "./user-packages.ts";
