/** Checks that docs/zookeeper.md says for every key what the server does with it. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { describe, it } from "node:test";
import {
  honouredKeys,
  keysWithoutEffect,
  prefixesWithoutEffect,
  refusedKeys,
  refusedPrefixes,
} from "../../../../src/zookeeper/server/config/config-keys.ts";

const text = readFileSync(new URL("../../../../docs/zookeeper.md", import.meta.url), "utf8");

/** Returns the names in backticks of the paragraph that begins with this bold label, sorted. */
function listKeys(label: string): string[] {
  const paragraph = text.split("\n\n").find((each) => each.startsWith(`**${label}**`)) ?? "";
  return [...paragraph.matchAll(/`([^`]+)`/g)].map(([, key = ""]) => key).sort();
}

describe("the manual of the server", () => {
  it("lists the keys that are honoured, and no other", () => {
    const listed = listKeys("Honoured").filter((key) => !key.startsWith("server.N"));
    assert.deepEqual(listed, [...honouredKeys].sort());
  });

  it("lists the keys that have no effect, and no other", () => {
    const prefixes = prefixesWithoutEffect.map(([prefix]) => `${prefix}*`);
    assert.deepEqual(listKeys("Accepted but ignored"), [...Object.keys(keysWithoutEffect), ...prefixes].sort());
  });

  it("lists the keys that are refused, with the one value that each accepts", () => {
    const refused = Object.entries(refusedKeys);
    const always = refused.filter(([, { unless }]) => unless === null).map(([key]) => key);
    assert.deepEqual(listKeys("Rejected"), [...always, ...refusedPrefixes.map(([prefix]) => `${prefix}*`)].sort());
    assert.deepEqual(
      listKeys("Accepted only with this value"),
      refused.flatMap(([key, { unless }]) => (unless === null ? [] : `${key}=${unless}`)).sort(),
    );
  });
});
