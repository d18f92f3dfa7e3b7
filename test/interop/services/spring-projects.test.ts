/**
 * Checks that projects with Spring run unchanged, while port 8080 is in use, and their rows arrive in their own
 * databases.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { eventually, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { prepareJavaProjects } from "./java-projects.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

const projects = ["boot-in-main", "boot-in-bolt", "spring-modules"];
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

  for (const name of ["boot-in-main", "spring-modules"])
    it(`${name} stores rows in a local run`, async () => {
      const database = name.replaceAll("-", "_");
      await using run = lab.start(["local", getPath(name), "--with", "redis,mysql", "--until", "ctrl-c", ...tables]);
      await run.waitForLine(/stored \w+$/, timeouts.largeCluster);
      await waitForRows(database);
      assert.match(run.stderr, new RegExp(`words.sql into database ${database}\\.`));
      if (name.startsWith("boot"))
        assert.match(run.stdout, /is listening on port \d+, because port 8080 is already in use\. The web UI/);
      run.signal("SIGINT");
      await run.exit(timeouts.command);
    });

  for (const name of ["boot-in-main", "boot-in-bolt"])
    it(`${name} stores rows on a cluster`, async () => {
      const database = name.replaceAll("-", "_");
      await query(`DROP DATABASE IF EXISTS ${database}`);
      const options = name === "boot-in-main" ? ["--main-in-worker"] : [];
      await using submit = lab.start(["submit", getPath(name), ...tables, ...options]);
      await submit.assertExit(0, timeouts.largeCluster);
      assert.equal(submit.stderr.includes("main runs again"), name === "boot-in-main");
      await waitForRows(database);
      await lab.run(["kill", name, "-w", "0"]);
    });

  it("main runs in no worker without its option, which the failure names", async () => {
    await lab.run(["submit", getPath("boot-in-main"), "--replace"]);
    await lab.runUntilMatch(["status"], /App\.beans" is null.*\n.*--main-in-worker/);
  });
});
