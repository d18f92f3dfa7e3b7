import assert from "node:assert/strict";
import { describe, it } from "node:test";
import {
  buildAllowList,
  changeAllowEntries,
  intersectAllowEntries,
  subtractAllowEntries,
} from "../../../provision/cluster/allow-list.ts";
import { refuseForeignHost } from "../../../provision/hosts/foreign-host.ts";
import { defaultSpec, formatClusterFile, parseClusterFile } from "../../../provision/index.ts";
import type { AllowEntry } from "../../../src/runtime/index.ts";

describe("allow: in cluster.yaml", () => {
  it("interprets 'all' as every IPv4 and IPv6 address, and every local account", () => {
    const { allow } = buildAllowList({ ...defaultSpec, allow: [{ from: "all", services: ["ui"] }] }, []);
    assert.deepEqual(allow, [
      { from: "0.0.0.0/0", services: ["ui"] },
      { from: "::/0", services: ["ui"] },
      { from: "user:all", services: ["ui"] },
    ]);
  });

  it("takes names, addresses and ranges, with and without services, and is written back unchanged", async () => {
    const spec = await parseClusterFile(
      'allow: [teacher.lan, "::1", all, user:bob, { from: 10.0.0.0/8, services: [ui, drpc] }]',
      null,
    );
    const services = ["ui", "drpc"];
    assert.deepEqual(spec.allow, [
      { from: "teacher.lan" },
      { from: "::1" },
      { from: "all" },
      { from: "user:bob" },
      { from: "10.0.0.0/8", services },
    ]);
    assert.deepEqual(await parseClusterFile(formatClusterFile(spec), null), spec);
  });

  it("rejects an entry that would match no client, or the wrong client", async () => {
    for (const source of ["192.168.1", "192.168.1.*", "10.0.0.0/33", "10.0.0.256", "node1:8080", "a b", ""])
      await assert.rejects(
        parseClusterFile(`allow: ["${source}"]`, null),
        /must be a host name, an address, a range/,
        source,
      );
    for (const services of ["[web]", "[]", "ui"])
      await assert.rejects(
        parseClusterFile(`allow: [{ from: all, services: ${services} }]`, null),
        /must be a list of: ui, logs/,
      );
    await assert.rejects(parseClusterFile("allow: [{ from: all, service: [ui] }]", null), /unknown key "service"/);
  });
});

describe("a change of the allow list", () => {
  const entries = [{ from: "a", services: ["ui"] }, { from: "b" }] as const;

  it("adds services to an entry without removing its existing ones", () => {
    assert.deepEqual(changeAllowEntries(entries, { sources: ["c", "a", "b"], services: ["drpc"], isRemoval: false }), [
      { from: "a", services: ["ui", "drpc"] },
      { from: "b" },
      { from: "c", services: ["drpc"] },
    ]);
    assert.deepEqual(changeAllowEntries(entries, { sources: ["a"], services: [], isRemoval: false }), [
      { from: "a" },
      { from: "b" },
    ]);
  });

  it("removes services, and entries that have none left", () => {
    assert.deepEqual(
      changeAllowEntries(entries, { sources: ["a", "b", "c"], services: ["ui", "nimbus"], isRemoval: true }),
      [{ from: "b", services: ["logs", "drpc", "metrics", "zookeeper", "supervisor"] }],
    );
    assert.deepEqual(changeAllowEntries(entries, { sources: ["b"], services: [], isRemoval: true }), [entries[0]]);
  });
});

describe("a host that has a cluster of the same name", () => {
  const spec = { ...defaultSpec, hosts: ["a1", "a2", "b3"].map((host) => ({ host })) };
  const foreign = { host: "b3", secret: "b", peers: ["b1", "b2"] };

  it("is rejected as foreign if nothing but the name matches our cluster file", () => {
    assert.throws(() => refuseForeignHost(spec, [foreign], 3, null), { code: "SL-CLUSTER-FOREIGN" });
    assert.throws(() => refuseForeignHost(spec, [foreign], 3, "a"), { code: "SL-CLUSTER-FOREIGN" });
  });

  it("is accepted if its password or a peer matches, if another host has that cluster, or if no other responds", () => {
    assert.doesNotThrow(() => refuseForeignHost(spec, [foreign], 3, "b"));
    assert.doesNotThrow(() => refuseForeignHost(spec, [{ ...foreign, peers: ["a1", "b2"] }], 3, "a"));
    assert.doesNotThrow(() => refuseForeignHost(spec, [foreign, { ...foreign, host: "a1" }], 3, null));
    assert.doesNotThrow(() => refuseForeignHost(spec, [foreign], 1, null));
  });
});

describe("two allow lists", () => {
  const wide: AllowEntry[] = [{ from: "ann" }, { from: "bob", services: ["ui", "drpc"] }, { from: "eve" }];
  const narrow: AllowEntry[] = [
    { from: "ann", services: ["ui"] },
    { from: "bob", services: ["ui"] },
  ];

  it("differ by the sources and services that only the first has", () => {
    assert.deepEqual(subtractAllowEntries(wide, narrow), [
      { from: "ann" },
      { from: "bob", services: ["drpc"] },
      { from: "eve" },
    ]);
    assert.deepEqual(subtractAllowEntries(narrow, wide), []);
  });

  it("intersect to what the narrower list permits, in either order", () => {
    assert.deepEqual(intersectAllowEntries(wide, narrow), narrow);
    assert.deepEqual(intersectAllowEntries(narrow, wide), narrow);
  });
});
