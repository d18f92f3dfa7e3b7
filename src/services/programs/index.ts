/** Detects which service programs are installed on a machine. */
export { buildInventoryScript, type Inventory, parseInventory } from "./inventory.ts";
export { findServerPrograms, findServerSet, hasSuitableServer, missingOnHostError } from "./programs.ts";
export { getServerFolder } from "./user-packages.ts";
