/**
 * Disables the test runner's promise tracking, which takes a third of a simulation's time and has no off switch.
 * scripts/test.ts loads this module before `node:test`. An unhandled rejection then fails the file instead of one test,
 * and the function of a `describe` must not await anything. A file that runs without the script has Node's usual
 * behaviour.
 */
import asyncHooks from "node:async_hooks";

const { createHook } = asyncHooks;
asyncHooks.createHook = (options) => createHook(Object.assign({ trackPromises: false }, options));
