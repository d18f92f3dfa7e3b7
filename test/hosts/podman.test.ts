/**
 * Tests Podman's containers. The suites are in one file so that they never run concurrently. All Podman instances share
 * a cgroup, and a suite that ends removes the empty groups in it, which would break a container that is just starting.
 */

import { describe } from "node:test";
import { isSoak } from "../kit/index.ts";
import { describeHostInContainer } from "./host-in-container.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { describeNodesInContainers } from "./nodes-in-containers.ts";
import { describeContainerRecovery } from "./recovery/containers.ts";

// Docker's files run the other two suites through the same API.
if (isSoak)
  describe("a host that is a Podman container", { skip: hostsSkipped }, () => describeHostInContainer("Podman"));
describe("nodes that are Podman containers", { skip: hostsSkipped }, () => describeNodesInContainers("Podman"));
if (isSoak)
  describe("following the advice repairs a cluster in Podman", { skip: hostsSkipped }, () =>
    describeContainerRecovery("Podman"),
  );
