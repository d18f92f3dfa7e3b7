import assert from "node:assert/strict";
import { it } from "node:test";
import { missingExportError } from "../../../../src/storm/user-code/errors/missing-export.ts";

it("a type import is suggested only if no code needs the missing name at run time", () => {
  const advisesType = (stripped: string | null) => {
    const missing = { location: "a.ts:1", from: "storm-lab", name: "HdfsBolt", stripped };
    return missingExportError(missing, new Error()).hint.includes("import { type HdfsBolt }");
  };
  assert.equal(advisesType('import { HdfsBolt } from "storm-lab"; // no HdfsBolt\nlog("HdfsBolt");'), true);
  assert.equal(advisesType('import { HdfsBolt } from "storm-lab";\nnew HdfsBolt();'), false);
  assert.equal(advisesType('import { HdfsBolt as Sink } from "storm-lab";\nclass A extends Sink {}'), false);
  assert.equal(advisesType(null), false);
});
