/**
 * Tests Podman's containers. The suites share a file, so that one runs after the other: every Podman has the same
 * cgroup, and the end of one suite removes the empty groups in it, also that of a container which is just starting.
 */
import { describe } from "node:test";
import { describeHostInContainer } from "./host-in-container.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { describeNodesInContainers } from "./nodes-in-containers.ts";

describe("a host that is a Podman container", { skip: hostsSkipped }, () => describeHostInContainer("Podman"));
describe("nodes that are Podman containers", { skip: hostsSkipped }, () => describeNodesInContainers("Podman"));
