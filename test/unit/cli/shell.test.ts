import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { aliasFor } from "../../../src/cli/shell.ts";
import { temporaryDirectory } from "../../kit/index.ts";

describe("the user's shell", () => {
  it("gets an alias only when storm-lab is not on the PATH, ignoring the entries of npx", async () => {
    await using folder = await temporaryDirectory();
    const file = "/class room/bin/storm-lab.mjs";
    const alias = "alias storm-lab='/class room/bin/storm-lab.mjs'";
    assert.equal(aliasFor(file, folder.path), alias);
    await writeFile(`${folder.path}/storm-lab`, "");
    assert.equal(aliasFor(file, folder.path), null);
    assert.equal(aliasFor(file, `/x/node_modules/.bin:${folder.path}`), null);
    assert.equal(aliasFor(file, "/x/node_modules/.bin"), alias);
  });
});
