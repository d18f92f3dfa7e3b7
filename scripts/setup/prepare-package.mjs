/**
 * npm's `prepare` script, which is the only one that npm runs for a package from a git URL. npm may run it several
 * times in one installation, so it builds only what is out of date.
 */
import { fileURLToPath } from "node:url";
import { prepare } from "./prepare.mjs";

prepare(fileURLToPath(new URL("../..", import.meta.url)), "scripts/build.ts");
