/**
 * ZeroMQ's own sockets, as its guide and the package `zeromq` describe them.
 * Users' programs import them as `storm-lab/zeromq`; `socket.ts` builds links from them.
 * Only this file knows the package. Importing it loads the native part.
 */
export * from "zeromq";
