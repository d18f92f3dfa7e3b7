/** Runs a table of Java programs with `local`, `dev`, `submit` and `check`, in a loopback-only namespace. */

import assert from "node:assert/strict";
import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { buildJavaSources } from "../../../src/java/build/index.ts";
import { failureReasons } from "../../../src/java/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { getArtifacts } from "../../../src/software/index.ts";
import { isSoak, textPattern, timeouts } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { devRunEnd } from "../output-patterns.ts";
import { warmHome } from "../warm-home.ts";
import { createServicesHome, type ServicesHome } from "./services-home.ts";

const commands = ["local", "dev", "submit", "check"] as const;
type Command = (typeof commands)[number];

/** The command succeeds and its topology prints this, or it fails with this error. */
type Outcome = { readonly prints: RegExp } | { readonly error: RegExp };

interface Row {
  /** The main class, and options. */
  readonly words: string;
  /** A folder of `projects`. Default: `four-commands`. */
  readonly project?: string;
  /** True adds `--with redis`, except for `submit`, whose cluster has Redis. */
  readonly hasRedis?: boolean;
  /** The expected outcome. An error must have the same wording in all commands. */
  readonly outcome: Outcome;
  /** The commands that must have this outcome besides `local`. */
  readonly alsoIn?: readonly Command[];
  /** The intended differences. These commands run, too. */
  readonly except?: Partial<Record<Command, Outcome>>;
}

const resourceInJar = { error: /tree\.txt.* jar\b.*getResourceAsStream/s };

const allOthers = ["dev", "submit", "check"] as const;
/** For rows whose code in these commands is the same as for another row, or as in a test of `client` or `check`. */
const inSoak = isSoak ? (["submit", "check"] as const) : [];

/** `dev` runs a program as `local` does, so it has only the rows for its options, and one error. */
const rows: readonly Row[] = [
  { words: "ParsesDate", alsoIn: inSoak, project: "java-8-dates", outcome: { prints: /hour=9/ } },
  { words: "ReadsConf --conf prefix=saw", alsoIn: allOthers, outcome: { prints: /saw cow/ } },
  { words: "OwnCluster --conf prefix=given", alsoIn: inSoak, outcome: { prints: /given cow/ } },
  { words: "UsesLibrary --jars json.jar", alsoIn: allOthers, outcome: { prints: /5-long cow/ } },
  {
    words: "UsesJedis",
    hasRedis: true,
    outcome: { prints: /jedis-OK cow/ },
    // `check` also reports the contents of its private Redis.
    except: { check: { prints: /"stored":\{"Redis":.*cow/ } },
  },
  {
    words: "NeedsArgument",
    alsoIn: allOthers,
    outcome: { error: /ArrayIndexOutOfBounds.*\n(?=.*NeedsArgument\.main).* 0 / },
  },
  {
    words: "MissesFile",
    alsoIn: inSoak,
    outcome: { error: /\n.*\n.* data\/words\.txt/ },
  },
  { words: "MisspellsSpout", alsoIn: inSoak, outcome: { error: /SL-JAVA-MISTAKE .*\bwrods\b/ } },
  {
    words: "HidesException",
    alsoIn: inSoak,
    outcome: { error: /\n.* NumberFormatException/ },
  },
  {
    words: "CallsHost",
    alsoIn: ["submit", "check"],
    hasRedis: true,
    outcome: { error: / --allow-host far\.invalid/ },
  },
  {
    words: "CallsHost --allow-host far.invalid",
    alsoIn: allOthers,
    hasRedis: true,
    outcome: { error: textPattern(failureReasons.unknownHost) },
  },
  {
    words: "UsesLettuce",
    hasRedis: true,
    outcome: { prints: /lettuce-OK cow/ },
    // The topology runs, but `check` cannot give a verdict without seeing each write.
    except: { check: { prints: /--result \w+.*lettuce-OK cow.*6379.*Jedis/ } },
  },
  {
    words: "CountsWorkers --workers 2",
    alsoIn: ["dev", "submit"],
    outcome: { prints: /workers=2 cow/ },
    // `check` assigns tasks to workers itself.
    except: { check: { error: /SL-\S+ (?=.*--workers).*check/ } },
  },
  {
    words: "ReadsConf",
    alsoIn: ["check"],
    outcome: { error: /^(?=.*NullPointerException)(?=.*ReadsConf\.java:\d+)/s },
    // `submit` exits before any bolt runs, so the exception appears in the worker's log.
    except: { submit: { prints: /NullPointerException/ } },
  },
  {
    words: "OpensResource",
    outcome: { prints: /opened cow/ },
    // In a local run, resources are files, as in an IDE. On a cluster and in `check`, they are inside the jar.
    except: { submit: resourceInJar, check: resourceInJar },
  },
  {
    words: "AnswersCalls",
    outcome: { error: /\n.*DRPC.*\n.*drpc call/ },
    // Only a cluster has a DRPC server. `check` makes only the calls given on its command line.
    except: { submit: { prints: /Activating spout calls/ }, check: { error: /SL-CHECK-CALLS.*--call/s } },
  },
];

const getPath = (project = "four-commands") => join(import.meta.dirname, "projects", project);
/** Seed 0 leaves out the runs with faults, which other tests cover. */
const checkWords = ["--yes", "--seed", "0"];

describe("one program in four commands", { skip: interopSkipped }, () => {
  let lab: ServicesHome;
  before(async () => {
    lab = await createServicesHome();
    await warmHome(lab.home);
    const runtime = createRealRuntime({ name: "test", self: { command: [] }, level: "error" });
    const context = { runtime, labHome: lab.home, onEvent: () => {} };
    await buildJavaSources(context, { command: "local", path: getPath(), argv: ["UsesLettuce"] });
    await buildJavaSources(context, { command: "local", path: getPath("java-8-dates"), argv: [] });
    const json = { group: "org.json", artifact: "json", version: "20240303", without: [] };
    for (const jar of Object.values(await getArtifacts(runtime, [json], [])))
      await copyFile(jar, lab.directory.join("json.jar"));
    await lab.run(["up", "--zookeeper", "1", "--supervisors", "1", "--with", "redis"]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  /** Returns the error that the command has printed, or an empty text. */
  async function assertOutcome(command: Command, { words, project, hasRedis }: Row, outcome: Outcome): Promise<string> {
    const services = hasRedis && command !== "submit" ? ["--with", "redis"] : [];
    // Only the JSON output of `check` includes what the bolts have printed.
    const format = "prints" in outcome ? ["--output", "json"] : [];
    await using run = lab.start([
      command,
      getPath(project),
      ...words.split(" "),
      ...services,
      ...(command === "check" ? [...checkWords, ...format] : []),
    ]);
    if (command === "dev") {
      await run.waitForLine(devRunEnd, timeouts.largeCluster);
      run.signal("SIGINT");
    }
    const { code } = await run.exit(timeouts.largeCluster);
    const output = `${command}:\n${run.stdout}${run.stderr}`;
    const [error = ""] = /^[x✗] SL-.*(\n .*)*/m.exec(run.stderr) ?? [];
    if ("error" in outcome) {
      assert.match(error, outcome.error, output);
      return error;
    }
    assert.equal(error, "", output);
    if (command === "check") assert.match(output, /"acked-or-failed","verdict":"holds"/);
    else if (command !== "dev") assert.equal(code, 0, output);
    if (command === "submit") await assertWorkersPrint(outcome.prints);
    else assert.match(output, outcome.prints);
    return error;
  }

  async function assertWorkersPrint(pattern: RegExp): Promise<void> {
    try {
      await lab.runUntilMatch(["logs", "words", "--lines", "1000"], pattern);
    } finally {
      await lab.run(["kill", "words", "-w", "0"]);
      await lab.runUntilMatch(["list"], /^(?![\s\S]*words)/);
    }
  }

  for (const row of rows)
    it(row.words, async () => {
      let expected: string | undefined;
      for (const command of commands) {
        const different = row.except?.[command];
        if (command !== "local" && different === undefined && !row.alsoIn?.includes(command)) continue;
        const error = await assertOutcome(command, row, different ?? row.outcome);
        expected ??= error;
        if (different === undefined) assert.equal(error, expected, `${command}:\n${error}\nlocal:\n${expected}`);
      }
    });
});
