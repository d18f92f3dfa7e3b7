import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { buildAlias } from "../../../src/cli/shell.ts";
import { isWindows } from "../../../src/platform/base/index.ts";
import { delimiter } from "../../../src/platform/base/paths.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";

describe("the user's shell", () => {
  it("gets an alias only when storm-lab is not on the PATH, ignoring the entries of npx", async () => {
    await using folder = await createTemporaryDirectory();
    const file = "/class room/bin/storm-lab.mjs";
    const alias = isWindows ? `doskey storm-lab=node "${file}" $*` : `alias storm-lab='${file}'`;
    assert.equal(buildAlias(file, folder.path), alias);
    await writeFile(`${folder.path}/storm-lab${isWindows ? ".cmd" : ""}`, "");
    assert.equal(buildAlias(file, folder.path), null);
    assert.equal(buildAlias(file, `/x/node_modules/.bin${delimiter}${folder.path}`), null);
    assert.equal(buildAlias(file, "/x/node_modules/.bin"), alias);
  });
});
