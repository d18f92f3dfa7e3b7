/** Tests the table of `storm-lab local` in Chinese. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { getCommandTranslator } from "../../../src/cli/commands/shared/texts.ts";
import {
  type Components,
  renderComponentTable,
  renderProgress,
} from "../../../src/cli/commands/topology/local/report-text.ts";
import { findEnglishWords } from "../../kit/english-words.ts";

const numbers = {
  tasks: 2,
  emitted: 8,
  executed: 8,
  acked: 8,
  failed: 0,
  executeLatencyMs: 1,
  completeLatencyMs: 2,
  capacity: 0,
};
const components = {
  spout: { ...numbers, kind: "spout" },
  bolt: { ...numbers, kind: "bolt" },
} as unknown as Components;
const flow = ["spout", "bolt"];
const chinese = getCommandTranslator({ globals: { language: "zh" } });
const draw = (columns: number) => renderComponentTable(components, flow, () => 27, columns, chinese);

describe("the table of storm-lab local in Chinese", () => {
  it("has no English", () => {
    assert.deepEqual(findEnglishWords([...draw(200), renderProgress(components, flow, 3, chinese)].join("\n")), []);
  });
});
