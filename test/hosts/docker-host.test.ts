import { describe } from "node:test";
import { describeHostInContainer } from "./host-in-container.ts";
import { hostsSkipped } from "./hosts-skipped.ts";

describe("a host that is a Docker container", { skip: hostsSkipped }, () => describeHostInContainer("Docker"));
