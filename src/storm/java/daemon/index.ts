/**
 * Gives daemons what they need of Java: a supervisor gets Java and Storm for its node, and Apache's own
 * daemons get their commands.
 */
export { buildApacheDaemonCommand } from "./apache-daemon.ts";
export { createNodeJava } from "./node-java.ts";
