/** Checks that words from the table of commands are offered where they are valid. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { completionOf } from "../../../src/cli/completion/candidates.ts";
import { commandTable } from "../../../src/cli/index.ts";

function wordsFor(...words: string[]): string[] {
  return completionOf(words, commandTable).candidates.map(({ word }) => word);
}

function kindFor(...words: string[]): string | null {
  return completionOf(words, commandTable).kind;
}

describe("shell completion", () => {
  it("offers commands for the first argument, without internal ones", () => {
    assert.deepEqual(wordsFor("sub"), ["submit"]);
    assert.ok(wordsFor("").length > 30 && wordsFor("").includes("help"));
    assert.ok(!wordsFor("").includes("worker") && !wordsFor("").includes("complete"));
    assert.deepEqual(wordsFor("help", "rebal"), ["rebalance"]);
  });

  it("offers subcommands at any depth", () => {
    assert.deepEqual(wordsFor("zk", "w"), ["watch"]);
    assert.deepEqual(wordsFor("zookeeper", "ensemble", "st"), ["start", "stop", "status"]);
    assert.deepEqual(wordsFor("-o", "json", "zk", "w"), ["watch"]);
    assert.deepEqual(wordsFor("zk", "get", "w"), []);
  });

  it("offers the options of the command, of its parent, and the global ones", () => {
    assert.deepEqual(wordsFor("up", "--pa"), ["--pace"]);
    assert.deepEqual(wordsFor("zk", "ls", "--rec"), ["--recursive"]);
    assert.deepEqual(wordsFor("up", "--out"), ["--output"]);
    assert.deepEqual(wordsFor("up", "--", "--pa"), []);
  });

  it("offers the allowed values of an option", () => {
    assert.deepEqual(wordsFor("up", "--pace", ""), ["classroom", "storm"]);
    assert.deepEqual(wordsFor("up", "--pace", "=", "st"), ["storm"]);
    assert.deepEqual(wordsFor("status", "-o", "nd"), ["ndjson"]);
  });

  it("detects when an argument names a topology, a process, a cluster, an error code or a file", () => {
    assert.equal(kindFor("kill", ""), "topology");
    assert.equal(kindFor("kill", "one", "-w", "0", ""), "topology");
    assert.equal(kindFor("kill", "one", "-w", ""), null);
    assert.equal(kindFor("stop", ""), "process");
    assert.equal(kindFor("stop", "--cluster", ""), "cluster");
    assert.equal(kindFor("explain", ""), "error-code");
    assert.equal(kindFor("submit", ""), "file");
    assert.equal(kindFor("local", "topology.yaml", "--filter", ""), "file");
    assert.equal(kindFor("up", "--file", ""), "file");
    assert.equal(kindFor("list", ""), null);
  });
});
