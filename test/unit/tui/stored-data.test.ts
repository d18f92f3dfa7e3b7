/** Reads the answers that each release's wizard has saved. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { readKept } from "../../../src/tui/wizard/saved-answers.ts";
import { storedRoot } from "../../kit/stored-data/contents.ts";
import { createStoredMachine, storedData } from "../../kit/stored-data/unpack.ts";
import { createContext } from "../../sim/provision/migrate/fixtures.ts";

for (const stored of storedData)
  describe(`an interrupted wizard of ${stored.name}`, () => {
    it("has its answers", async () => {
      const { world, runtime, finish } = await createStoredMachine(stored);
      const context = { ...createContext(world), runtime, home: `${storedRoot}/wizard` };
      assert.deepEqual(await finish(readKept(context, null)), [["target", "processes"]]);
    });
  });
