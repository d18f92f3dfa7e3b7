/** The DRPC server takes calls from clients, gives them to topologies, and returns the results. */
export { startDRPC } from "./drpc-server.ts";
