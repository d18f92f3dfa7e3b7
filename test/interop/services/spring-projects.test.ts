/**
 * Checks that projects with Spring run unchanged, while port 8080 is in use, and their rows arrive in their own
 * databases.
 */

import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { runServiceTexts } from "../../../src/cli/index.ts";
import { eventually, isSoak, textPattern, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { prepareJavaProjects } from "./java-projects.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

/** With its option, boot-in-main starts Spring in a worker too. */
const onCluster = isSoak ? ["boot-in-main", "boot-in-bolt"] : ["boot-in-main"];
const inLocalRuns = isSoak ? ["boot-in-main", "spring-modules"] : ["boot-in-main"];
const projects = [...new Set([...onCluster, ...inLocalRuns])];
const getPath = (name: string) => join(import.meta.dirname, "projects", name);
const tables = ["--sql", getPath("words.sql")];

describe("a project with Spring", { skip: interopSkipped }, () => {
  let lab: ServicesHome;
  before(async () => {
    lab = await createServicesHome();
    await prepareJavaProjects(lab, projects.map(getPath));
    await lab.run(["up", "--zookeeper", "1", "--supervisors", "1", "--with", "redis,mysql"]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const query = (sql: string) => lab.runProgram(["mariadb", "-h127.0.0.1", "-Ne", sql]);
  const waitForRows = (database: string) => {
    const hasRows = async () => Number(await query(`SELECT COUNT(*) FROM ${database}.word`)) > 0 || undefined;
    return eventually(hasRows, timeouts.largeCluster, "rows");
  };

  for (const name of inLocalRuns)
    it(`${name} stores rows in a local run`, async () => {
      const database = name.replaceAll("-", "_");
      await using run = lab.start(["local", getPath(name), "--with", "redis,mysql", "--until", "ctrl-c", ...tables]);
      await run.waitForLine(/stored \w+$/, timeouts.largeCluster);
      await waitForRows(database);
      assert.match(run.stderr, textPattern(runServiceTexts.loaded, { file: /\S*words\.sql/, names: database }));
      if (name.startsWith("boot")) assert.match(run.stdout, /^.*\bweb\b.* (?!8080)\d{4,5}\b.* 8080\b.*storm-lab /im);
      run.signal("SIGINT");
      await run.exit(timeouts.command);
    });

  for (const name of onCluster)
    it(`${name} stores rows on a cluster`, async () => {
      const database = name.replaceAll("-", "_");
      await query(`DROP DATABASE IF EXISTS ${database}`);
      const options = name === "boot-in-main" ? ["--main-in-worker"] : [];
      await using submit = lab.start(["submit", getPath(name), ...tables, ...options]);
      await submit.assertExit(0, timeouts.largeCluster);
      assert.equal(/\bworker\b.*\bmain\b/.test(submit.stderr), name === "boot-in-main");
      await waitForRows(database);
      await lab.run(["kill", name, "-w", "0"]);
    });

  it("main runs in no worker without its option, which the failure names", async () => {
    await lab.run(["submit", getPath("boot-in-main"), "--replace"]);
    await lab.runUntilMatch(["status"], /App\.beans" is null.*\n.*--main-in-worker/);
  });
});
