import { describe } from "node:test";
import { hostsSkipped } from "./hosts-skipped.ts";
import { describeNodesInContainers } from "./nodes-in-containers.ts";

describe("nodes that are Docker containers", { skip: hostsSkipped }, () => describeNodesInContainers("Docker"));
