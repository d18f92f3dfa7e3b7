/** Reads the answers that the release's wizard has saved. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { readKept } from "../../../src/tui/wizard/saved-answers.ts";
import { storedRoot } from "../../kit/stored-data/contents.ts";
import { createStoredMachine } from "../../kit/stored-data/unpack.ts";
import { createContext } from "../../sim/provision/migrate/fixtures.ts";

describe("an interrupted wizard of the release", () => {
  it("has its answers", async () => {
    const { world, runtime, finish } = await createStoredMachine();
    const context = { ...createContext(world), runtime, home: `${storedRoot}/wizard` };
    assert.deepEqual(await finish(readKept(context, null)), [["target", "processes"]]);
  });
});
