import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { StormConf } from "../../../../src/storm/conf/index.ts";
import { readRequest } from "../../../../src/storm/scheduler/index.ts";

const storm = new StormConf({}).values;

describe("an executor's resource request", () => {
  it("is Storm's default, overridden by the topology's conf, then by the component's", () => {
    const bare = readRequest({ id: "a", conf: {} }, storm);
    assert.deepEqual(bare, { onHeap: 128, offHeap: 0, cpu: 10, generic: new Map() });
    const topology = { ...storm, "topology.component.cpu.pcore.percent": 20 };
    const own = {
      "topology.component.resources.onheap.memory.mb": 300,
      "topology.component.resources.map": { "cpu.pcore.percent": 50, "gpu.count": 1 },
    };
    assert.equal(readRequest({ id: "a", conf: {} }, topology).cpu, 20);
    const request = readRequest({ id: "a", conf: own }, topology);
    assert.deepEqual(request, { onHeap: 300, offHeap: 0, cpu: 50, generic: new Map([["gpu.count", 1]]) });
  });

  it("comes from topology.acker.* for an acker", () => {
    const conf = { ...storm, "topology.acker.resources.onheap.memory.mb": 64, "topology.acker.cpu.pcore.percent": 5 };
    assert.deepEqual(readRequest({ id: "__acker", conf: {} }, conf), {
      ...readRequest({ id: "a", conf: {} }, storm),
      onHeap: 64,
      cpu: 5,
    });
    assert.equal(readRequest({ id: "a", conf: {} }, conf).onHeap, 128);
  });
});
