/**
 * Re-exports the sockets of the `zeromq` package, which no other file imports. User programs import them as
 * `storm-lab/zeromq`, and `links.ts` builds on them. Importing this file loads the native addon.
 */
export * from "zeromq";
