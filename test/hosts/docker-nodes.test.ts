import { describe } from "node:test";
import { hostsSkipped } from "./hosts-skipped.ts";
import { nodesInContainers } from "./nodes-in-containers.ts";

describe("nodes that are Docker containers", { skip: hostsSkipped }, () => nodesInContainers("Docker"));
