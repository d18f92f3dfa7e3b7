/**
 * Runs the cases of containers.ts with Docker. podman.test.ts runs them with Podman. `test:all` has
 * test/hosts/recovery/hosts.test.ts instead.
 */
import { describe } from "node:test";
import { hostsSkipped } from "../hosts-skipped.ts";
import { describeContainerRecovery } from "./containers.ts";

describe("following the advice repairs a cluster in Docker", { skip: hostsSkipped }, () =>
  describeContainerRecovery("Docker"),
);
