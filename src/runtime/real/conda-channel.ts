/**
 * Asks conda's library rattler for the address of conda-forge. The build replaces this file with the result
 * (scripts/program/package-plugins.ts), so the built program neither carries nor runs the library.
 */
import { createRequire } from "node:module";
import { must } from "../../platform/base/index.ts";

let channel: Promise<string> | undefined;

/** Returns the channel's URL without a trailing slash. Makes no network request. */
export function findDefaultChannel(): Promise<string> {
  channel ??= askRattler();
  return channel;
}

/** The library exports no address, so this intercepts its request for the channel's index. */
async function askRattler(): Promise<string> {
  const rattler: typeof import("@conda-org/rattler") = createRequire(import.meta.url)("@conda-org/rattler");
  const { fetch } = globalThis;
  let found: string | undefined;
  globalThis.fetch = (request, options) => {
    const url = request instanceof Request ? /^(.+\/conda-forge)\/noarch\//.exec(request.url)?.[1] : undefined;
    if (url === undefined) return fetch(request, options);
    found = url;
    return Promise.reject(new Error("only the address is needed"));
  };
  await Promise.allSettled([rattler.simpleSolve(["tzdata"], ["conda-forge"], ["noarch"], [])]);
  globalThis.fetch = fetch;
  return must(found, "the address of conda-forge");
}
