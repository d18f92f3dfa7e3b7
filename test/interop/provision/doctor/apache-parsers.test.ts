/**
 * Compares the doctor's verdicts with Apache's own parsers, on some thousand files in one JVM.
 * The files name only loopback addresses.
 */

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import {
  type Cause,
  judgeStormYaml,
  judgeZooCfg,
  stormKeyRules,
  stormPlugins,
  stormValueRules,
} from "../../../../provision/doctor/index.ts";
import { fetchStormJars } from "../../../../scripts/interop/apache-storm-jars.ts";
import { fetchZooKeeperJars } from "../../../../scripts/interop/apache-zookeeper-jars.ts";
import { knownKeys } from "../../../../src/storm/conf/index.ts";
import { createTemporaryDirectory, repositoryRoot, timeouts } from "../../../kit/index.ts";
import { interopSkipped } from "../../interop.ts";

const zooKeys =
  `clientPort secureClientPort tickTime initLimit syncLimit maxClientCnxns minSessionTimeout maxSessionTimeout electionAlg
  peerType standaloneEnabled syncEnabled quorumListenOnAllIPs autopurge.purgeInterval audit.enable admin.serverPort snapCount version
  quorum.auth.serverRequireSasl quorum.auth.learnerRequireSasl jvm.pause.sleep.time.ms group.1 weight.1 groups`.split(
    /\s+/,
  );
const zooValues = [
  "",
  "0",
  "3",
  "-1",
  "+5",
  "2181 ",
  "70000",
  "3000000000",
  "2 # two",
  '"2"',
  "TRUE",
  "false",
  "yes",
  "observer",
  "1:2:3",
];
const addressEnds = [
  "",
  ":1",
  ":1:2",
  ":1:1",
  ":1:2 ",
  ":1:2:",
  ":1:2;",
  ":1:2;3",
  ":1:2;3 ",
  ":1:2;0.0.0.0:3",
  ":1:2:3",
  ":1:2;3;4",
];
const moreEnds = [":1:2:observer ", ":1:2:Participant;3", ":1:70000", ": 1:2", ":1:2 # c", "：1：2", ":0:2", ":1:2|"];

function listZooCfgs(dataDir: string): string[] {
  const alone = `dataDir=${dataDir}\nclientPort=2181\n`;
  const servers = [1, 2, 3].map((id) => `server.${id}=127.0.0.${id}:2888:3888\n`).join("");
  const lines = [
    ...zooKeys.flatMap((key) => zooValues.map((value) => `${key}=${value}`)),
    ...[...addressEnds, ...moreEnds].flatMap((end) => [`server.3=127.0.0.1${end}`, `server.3=[::1]${end}`]),
    ...[
      "server.x=127.0.0.1:1:2",
      "server.300=127.0.0.1:1:2",
      "zoo.cfg",
      "dataLogDir=D:\\users",
      "dataLogDir=D:\\\\users",
    ],
    ...["tickTime 10", "tickTime: 10", "tickTime=1\\\n  0", "tickTime=x\ntickTime=1", "! \\u", "tickTime=1\u00a0"],
  ];
  const bases = [alone, `${alone}${servers}initLimit=10\nsyncLimit=5\n`];
  const whole = [
    "",
    `\uFEFF${alone}`,
    `\uFEFF#\n${alone}`,
    alone + servers,
    `dataDir=${dataDir}\nclientPortAddress=127.0.0.1`,
  ];
  return [...whole, ...bases.flatMap((base) => lines.map((line) => `${base}${line}\n`))];
}

const yamlValues = ["", "text", "7", "0", "-1", "1.5", "true", "[a]", "[7]", "{a: b}", "{a: 1}", "[{class: a}]"];
const scalars =
  `y n yes Off ~ . e3 1e3 1. 010 089 0x1F 1_000 1:30 2020-01-01 3000000000 .inf "7" 'a''b' @a %a *a &a !a a#b "a"#b a:b
  “a” "D:\\data" "D:\\temp" \${A} {{a}} <a> - ? | > a,b [a,] [a "a`.split(/\s+/);
const yamlLines = [
  "storm.zookeeper.servers:",
  '  - "a"',
  "  - b",
  'nimbus.seeds: ["a", b]',
  "# note",
  "",
  "ui.port: 8080",
  "ui.host: a",
];
const lineEdits: readonly ((line: string) => string)[] = [
  ...[" ", "   ", "\t", "  \t"].flatMap((space) => [(line: string) => space + line, (line: string) => line + space]),
  ...["\t# c", " # c", "#c", ",", ";", "\r", "\n---", "\n...", "\nwords", "\n  words"].map(
    (end) => (line: string) => line + end,
  ),
  ...[":", ":\t", "=", " : ", "：", ":\n", ":\n ", ":\u00a0"].map(
    (colon) => (line: string) => line.replace(": ", colon),
  ),
  ...["-", "-\t"].map((dash) => (line: string) => line.replace("- ", dash)),
  ...[",\n", ",\t", ",\n\t", "\n,", " "].map((comma) => (line: string) => line.replace(", ", comma)),
  (line) => line.trimStart(),
  (line) => line.replace("[", "[\n").replace("]", "\n]"),
  (line) => line.replace('a"', 'a\n\tb"'),
  (line) => `${line}\n${line}`,
  (line) => `---\n${line}`,
  () => "",
];

function listStormYamls(): string[] {
  const keys = [...new Set([...stormKeyRules.keys(), ...Object.keys(knownKeys)])];
  const plain = keys.filter((key) => stormKeyRules.get(key)?.includes("className") !== true);
  const edited = ["", " "].flatMap((indent) =>
    yamlLines.flatMap((_, at) =>
      lineEdits.map((edit) => yamlLines.map((line, index) => (index === at ? edit(indent + line) : indent + line))),
    ),
  );
  return [
    ...plain.flatMap((key) => yamlValues.map((value) => `${key}: ${value}\n`)),
    ...["ui.host", "ui.port", "topology.debug"].flatMap((key) => scalars.map((value) => `${key}: ${value}\n`)),
    ...edited.map((lines) => `${lines.join("\n")}\n`),
    ...[
      "",
      "# note\n",
      "- a\n",
      "\uFEFFui.port: 1\n",
      'ui.host: |\n  "a\n  \tb\nui.port: 1\n',
      "a: &x 1\nui.port: *x\n",
    ],
  ];
}

/** Returns whether nimbus hits this error only after it has read and validated the file. */
function isLater({ id, values }: Cause): boolean {
  const key = String(values.key);
  const isAllowedEmpty = (stormKeyRules.get(key) ?? []).every((name) => stormValueRules[name].isValid(null));
  return (
    ["local-mode", "root-path", "not-a-host"].includes(id) ||
    (key === "storm.zookeeper.auth.scheme" && id === "needs-key") ||
    (id === "empty-value" && isAllowedEmpty)
  );
}

function isRefused(name: string, text: string): boolean {
  if (name.endsWith(".name")) return false;
  const causes = name.endsWith(".cfg") ? judgeZooCfg(text).causes : judgeStormYaml(text).causes;
  return causes.some((cause) => cause.effect === "fails" && !isLater(cause));
}

test("the doctor refuses exactly the files that Apache's parsers refuse", { skip: interopSkipped }, async () => {
  await using directory = await createTemporaryDirectory();
  await mkdir(directory.join("files"));
  await writeFile(directory.join("myid"), "1\n");
  const files = new Map<string, string>([
    ...listZooCfgs(directory.path).map((text, index) => [`${index}.cfg`, text] as const),
    ...listStormYamls().map((text, index) => [`${index}.yaml`, text] as const),
    ...[...stormPlugins].map((text, index) => [`${index}.name`, text] as const),
  ]);
  for (const [name, text] of files) await writeFile(directory.join("files", name), text);
  const classPath = [(await fetchZooKeeperJars()).classPath, join(await fetchStormJars(), "*")].join(delimiter);
  const program = join(repositoryRoot, "test", "interop", "provision", "doctor", "read-files.java");
  const args = ["-Dfile.encoding=UTF-8", "-cp", classPath, program, directory.join("files"), directory.join("results")];
  await promisify(execFile)("java", args, { timeout: timeouts.job, maxBuffer: 2 ** 28 });
  const results = (await readFile(directory.join("results"), "utf8")).trimEnd().split("\n");
  assert.equal(results.length, files.size);
  const differences = results.flatMap((result) => {
    const [name = "", outcome] = result.split(" ");
    const text = files.get(name) ?? "";
    return isRefused(name, text) === (outcome !== "ok") ? [] : [`${JSON.stringify(text)}: ${result.slice(0, 200)}`];
  });
  assert.equal(differences.length, 0, differences.join("\n"));
});
