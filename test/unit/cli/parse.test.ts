/** Checks that arguments are parsed into a command, its input and the global options, or a usage error. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import type { CommandSpec } from "../../../src/cli/command.ts";
import { commandTable } from "../../../src/cli/command-table.ts";
import { parseCommandLine, parseGlobalsForError } from "../../../src/cli/program.ts";
import { findMisplacedShortOptions } from "../../../src/cli/reorder-args.ts";
import { type ErrorCode, isStormLabError, StormLabError } from "../../../src/platform/base/index.ts";
import { displayWidth } from "../../../src/platform/i18n/index.ts";
import { assertEvery } from "../../kit/index.ts";
import { createRecordedTerminal } from "./recorded-terminal.ts";

const run = async (): Promise<number> => 0;
const table: readonly CommandSpec[] = [
  {
    name: "local",
    summary: { en: "run a topology", zh: "运行 topology" },
    args: [{ name: "<file>", summary: { en: "the topology", zh: "topology 文件" } }],
    options: [
      { flags: "-w, --workers <count>", summary: { en: "processes", zh: "进程数" }, default: "1" },
      { flags: "-c, --conf <key=value>", summary: { en: "one key", zh: "一个键" }, repeatable: true },
      { flags: "--pace <pace>", summary: { en: "time-outs", zh: "超时" }, choices: ["classroom", "storm"] },
      { flags: "--cluster [name]", summary: { en: "where", zh: "在哪里" } },
      { flags: "-f, --filter <file>", summary: { en: "values", zh: "变量的值" }, passedOn: true },
      { flags: "-e, --env-filter", summary: { en: "environment", zh: "环境变量" }, passedOn: true },
    ],
    takesRest: true,
    run,
  },
  {
    name: "zk",
    summary: { en: "look into the ensemble", zh: "查看 ZooKeeper" },
    subcommands: [
      {
        name: "get",
        summary: { en: "a znode's data", zh: "节点的数据" },
        args: [{ name: "<path>", summary: { en: "the znode", zh: "节点" } }],
        run,
      },
      {
        name: "set",
        summary: { en: "change it", zh: "修改它" },
        args: [{ name: "<words...>", summary: { en: "path and data", zh: "路径和数据" } }],
        run,
      },
    ],
  },
  {
    name: "there",
    summary: { en: "run a line on a node", zh: "在节点上运行一行命令" },
    args: [{ name: "<node>", summary: { en: "which", zh: "哪个" } }],
    options: [{ flags: "--cluster <name>", summary: { en: "whose", zh: "哪个集群" } }],
    takesLine: true,
    run,
  },
  { name: "secret", summary: { en: "a role that the program starts itself", zh: "由程序自己启动" }, hidden: true, run },
];

describe("the command-line parser", () => {
  it("finds the command, its arguments and options", async () => {
    const found = await parse("local", "-c", "a=1", "topology.ts", "--workers", "2", "--conf", "b=2");
    assert.equal(found?.spec.name, "local");
    assert.deepEqual({ ...found?.input.args }, { file: "topology.ts" });
    assert.deepEqual({ ...found?.input.options }, { workers: "2", conf: ["a=1", "b=2"] });
    assert.deepEqual(found?.input.rest, []);
  });

  it("passes unknown args on in order, wherever the known options are", async () => {
    const found = await parse("local", "t.ts", "--input", "text.txt", "--workers", "2", "--fast", "more");
    assert.deepEqual({ ...found?.input.args }, { file: "t.ts" });
    assert.equal(found?.input.options.workers, "2");
    assert.deepEqual(found?.input.rest, ["--input", "text.txt", "--fast", "more"]);
  });

  it("takes a name after --cluster as its optional value, but not a file name or another option", async () => {
    for (const [line, cluster, rest] of [
      ["--cluster t.ts a", "", ["a"]],
      ["--cluster lab t.ts", "lab", []],
      ["t.ts --cluster", "", []],
      ["t.ts --cluster lab a", "lab", ["a"]],
      ["t.ts --cluster=lab a", "lab", ["a"]],
      ["t.ts --cluster in.txt", "", ["in.txt"]],
      ["t.ts --cluster --input a", "", ["--input", "a"]],
      ["t.ts a", undefined, ["a"]],
    ] as const) {
      const input = (await parse("local", ...line.split(" ")))?.input;
      assert.deepEqual([input?.args.file, input?.options.cluster, input?.rest], ["t.ts", cluster, rest], line);
    }
  });

  it("passes the args after the file to the user's program, except the long options that help lists", async () => {
    const program = ["-verbose", "-count=5", "-w", "3", "-o", "json", "-h", "--paces", "a", "--work"];
    const found = await parse("local", "t.ts", ...program, "--pace=storm", "--workers", "2", "--ascii");
    assert.deepEqual(found?.input.rest, program);
    const notOurs = found === undefined ? [] : findMisplacedShortOptions(found).map(([short]) => short);
    assert.deepEqual(notOurs, ["-w", "-o", "-h"], "a warning names them");
    assert.deepEqual({ ...found?.input.options }, { workers: "2", conf: [], pace: "storm" });
    assert.deepEqual([found?.globals.ascii, found?.globals.output, found?.globals.verbose], [true, "text", false]);
    assert.equal(await parse("local", "t.ts", "--help"), undefined);
    const withConf = await parse("local", "t.ts", "-c", "topology.workers=2", "-c", "colour=red");
    assert.deepEqual(
      [withConf?.input.options.conf, withConf?.input.rest],
      [["topology.workers=2"], ["-c", "colour=red"]],
    );
    await assert.rejects(parse("local", "t.ts", "-x", "--workers"), {
      code: "SL-USAGE",
      message: /--workers .*missing/,
    });
  });

  it("forwards options that are declared as forwarded, unchanged and from any position", async () => {
    for (const args of ["t.ts -f a -e --filter=b x", "-f a --workers 2 -e t.ts --filter=b x"]) {
      const found = await parse("local", ...args.split(" "));
      assert.deepEqual({ ...found?.input.args }, { file: "t.ts" });
      assert.deepEqual(found?.input.rest, ["-f", "a", "-e", "--filter=b", "x"]);
    }
    const terminal = createRecordedTerminal();
    await parseCommandLine(["help", "local"], table, "0", terminal, {});
    assert.match(terminal.text, /--pace.*-f, --filter <file> +values.*-e, --env-filter +environment.*-h, --help/s);
  });

  it("forwards everything after --, even the command's own options", async () => {
    const found = await parse("local", "t.ts", "--", "--workers", "2", "--verbose");
    assert.equal(found?.input.options.workers, "1");
    assert.equal(found?.globals.verbose, false);
    assert.deepEqual(found?.input.rest, ["--workers", "2", "--verbose"]);
  });

  it("forwards another program's command line unchanged, and parses storm-lab's options before it", async () => {
    for (const args of [
      ["there", "node2", "df", "-h", "-o", "json"],
      ["--lang", "en", "there", "--cluster", "two", "-v", "node2", "df", "-h", "-o", "json"],
      ["there", "node2", "--", "df", "-h", "-o", "json"],
      ["there", "node2", "--cluster", "two", "df", "-h", "-o", "json"],
    ]) {
      const found = await parse(...args);
      assert.equal(found?.input.args.node, "node2");
      assert.deepEqual(found?.input.rest, ["df", "-h", "-o", "json"]);
      assert.equal(found?.globals.output, "text");
    }
    for (const line of [["--help"], ["-v", "--", "x"], ["-x", "--cluster", "two"]])
      assert.deepEqual((await parse("there", "node2", ...line))?.input.rest, line);
  });

  it("takes global options before and after the command", async () => {
    for (const args of [
      ["--output", "json", "-v", "local", "t.ts"],
      ["local", "-o", "json", "t.ts", "--verbose"],
    ]) {
      const found = await parse(...args);
      assert.deepEqual(found?.globals, { output: "json", verbose: true, ascii: false, language: "en" });
      assert.deepEqual(found?.input.rest, []);
    }
  });

  it("reads global options from the environment, where 0 and false mean off", async () => {
    const on = await parseCommandLine(["local", "t.ts"], table, "1.2.3", createRecordedTerminal(), {
      STORM_LAB_VERBOSE: "1",
      STORM_LAB_ASCII: "false",
    });
    assert.deepEqual(on?.globals, { output: "text", verbose: true, ascii: false, language: "en" });
    assert.deepEqual(parseGlobalsForError(["--ascii"], { STORM_LAB_VERBOSE: "0" }), {
      ascii: true,
      verbose: false,
      language: "en",
      output: "text",
    });
  });

  it("detects the error output format in args that cannot be parsed", () => {
    const findFormat = (line: string, env = {}) => parseGlobalsForError(line.split(" "), env).output;
    for (const line of ["lsit -o json", "lsit -ojson", "--output=json lsit", "-o text --output json"])
      assert.equal(findFormat(line), "json", line);
    assert.equal(findFormat("local t.ts -- -o json"), "text");
    assert.equal(findFormat("lsit", { STORM_LAB_OUTPUT: "ndjson" }), "ndjson");
    assert.equal(findFormat("lsit -o text", { STORM_LAB_OUTPUT: "json" }), "text");
  });

  it("finds a subcommand and its args", async () => {
    const found = await parse("zk", "set", "/a", "some", "data");
    assert.equal(found?.spec.name, "set");
    assert.deepEqual({ ...found?.input.args }, { words: ["/a", "some", "data"] });
  });
});

describe("help", () => {
  for (const language of ["en", "zh"]) {
    it(`fits one screen in ${language}, begins with the student commands, and names only commands that exist`, async () => {
      for (const args of [[], ["--help"], ["help"], ["--ascii"]]) {
        const terminal = createRecordedTerminal();
        assert.equal(
          await parseCommandLine(args, commandTable, "1.2.3", terminal, { STORM_LAB_LANG: language }),
          undefined,
        );
        // The last line is for the prompt.
        const lines = terminal.text.split("\n");
        assert.ok(lines.length <= 24, terminal.text);
        assertEvery(lines, (line) => displayWidth(line) < 80);
        assert.match(lines[2] ?? "", /^(Students:|学生：)$/);
        const named = lines.flatMap((line) => /^ {2}(\w+(?:, \w+)*)/.exec(line)?.[1]?.split(", ") ?? []);
        assertEvery(named, (name) => commandTable.some((spec) => spec.name === name));
      }
    });
  }

  it("lists all commands with --all, without internal ones", async () => {
    for (const args of [
      ["help", "--all"],
      ["--help", "--all"],
    ]) {
      const terminal = createRecordedTerminal();
      assert.equal(await parseCommandLine(args, table, "1.2.3", terminal, {}), undefined);
      assert.match(terminal.text, /local .*run a topology/);
      assert.doesNotMatch(terminal.text, /secret/);
    }
  });

  it("has a group for each command with --all, students first and daemons last", async () => {
    const terminal = createRecordedTerminal();
    await parseCommandLine(["help", "--all"], commandTable, "1.2.3", terminal, {});
    assert.match(terminal.text, /\nStudents:\n {2}quickstart [\s\S]*\nDaemons.*:\n {2}zookeeper /);
    assert.doesNotMatch(terminal.text, /^Commands:/m);
  });

  it("explains a subcommand, and handles a mistyped name as the command line does", async () => {
    const parse = async (line: string) => {
      const terminal = createRecordedTerminal();
      return parseCommandLine(line.split(" "), commandTable, "1.2.3", terminal, {}).then(
        (invocation) => (invocation === undefined ? terminal.text : "it would run"),
        (error: Error & { hint: string }) => `${error.message}; ${error.hint}`,
      );
    };
    assert.match(await parse("help lab start"), /^Usage: storm-lab lab start/);
    assert.match(await parse("help drpc nothing"), /^Usage: storm-lab drpc/);
    assert.match(await parse("help sbmit"), /^unknown command 'sbmit'; .*`storm-lab submit`/);
    assert.equal(await parse("help sbmit"), await parse("sbmit"));
    assert.equal(await parse("blobstore help lst"), await parse("blobstore lst"));
  });

  it("explains one command", async () => {
    const terminal = createRecordedTerminal();
    assert.equal(await parseCommandLine(["help", "local"], table, "1.2.3", terminal, {}), undefined);
    assert.match(terminal.text, /--workers <count>/);
  });

  it("is in Chinese on request, including commander's messages, and no line is wider than the terminal", async () => {
    for (const args of [
      ["help", "local", "--lang", "zh"],
      ["--lang=zh", "local", "--help"],
    ]) {
      const terminal = createRecordedTerminal();
      assert.equal(await parseCommandLine(args, table, "1.2.3", terminal, {}), undefined);
      assert.match(
        terminal.text,
        /^用法：[\s\S]*\n参数：[\s\S]*\n选项：[\s\S]*可选 classroom, storm[\s\S]*\n所有命令通用的选项：/,
      );
      assert.doesNotMatch(terminal.text.replaceAll("storm-lab local [options] <file>", ""), /[a-z]+ [a-z]+ [a-z]+/);
      for (const line of terminal.text.split("\n")) assert.ok(displayWidth(line) <= 100, line);
    }
  });

  it("prints the version", async () => {
    const terminal = createRecordedTerminal();
    assert.equal(await parseCommandLine(["--version"], table, "1.2.3", terminal, {}), undefined);
    assert.equal(terminal.text, "storm-lab 1.2.3\n");
  });
});

describe("a usage error", () => {
  const cases: [words: string[], what: RegExp, hint: RegExp, code?: ErrorCode][] = [
    [["locl"], /unknown command 'locl'/, /`storm-lab local`/],
    [["jar", "app.jar", "Main"], /unknown command 'jar'/, /`storm-lab submit APP\.jar CLASS`/],
    [["local"], /missing required argument 'file'/, /^storm-lab local --help$/],
    [["zk", "get", "/a", "/b"], /too many arguments/, /^storm-lab zk get --help$/],
    [["zk", "gte", "/a"], /unknown command 'gte'/, /`storm-lab zk get`.*`storm-lab zk --help`/],
    [["zk", "get", "/a", "--wach"], /unknown option '--wach'/, /storm-lab zk get --help$/],
    [["local", "t.ts", "--workers"], /argument missing/, /^storm-lab local --help$/],
    [
      ["local", "t.ts", "--pace", "slow"],
      /Allowed choices are classroom, storm/,
      /^storm-lab local --help$/,
      "SL-COMMAND-VALUE",
    ],
    [
      ["-o", "xml", "local", "t.ts"],
      /Allowed choices are text, json, ndjson/,
      /^storm-lab local --help$/,
      "SL-COMMAND-VALUE",
    ],
    [["--verbos", "local", "t.ts"], /unknown option '--verbos'/, /`--verbose`/],
    [["zk"], /storm-lab zk requires a subcommand/, /^storm-lab zk --help$/],
  ];
  for (const [args, what, hint, code = "SL-USAGE"] of cases) {
    it(`is thrown with a hint for "storm-lab ${args.join(" ")}"`, async () => {
      await assert.rejects(parse(...args), (error) => {
        assert.ok(isStormLabError(error, code) && error instanceof StormLabError);
        assert.match(error.message, what);
        assert.match(error.hint, hint);
        assert.equal(error.exitCode, 2);
        const { what: actual } = error.messages;
        assert.match(actual.zh, /^[^a-z]*\p{Script=Han}/u);
        return true;
      });
    });
  }
});

function parse(...args: string[]): ReturnType<typeof parseCommandLine> {
  return parseCommandLine(args, table, "1.2.3", createRecordedTerminal(), {});
}
