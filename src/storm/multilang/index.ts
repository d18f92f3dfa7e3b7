/** Components in any language: spouts and bolts that are processes and speak Storm's multilang protocol. */
export { findScriptFolder, openScriptFolder, supplyModules } from "./script-folder.ts";
export { ShellBolt } from "./shell-bolt.ts";
export { ShellSpout } from "./shell-spout.ts";
