/** What differs when lab 6 is done in Java. */
import { type JavaParts, javaEdit, javaFile, mavenBuild } from "../engine/index.ts";
import { outlivesWorkers } from "./lab.ts";
import { answersHere } from "./local-run.ts";
import { mistakes } from "./mistakes.ts";

const exclamation = ["target/drpc.jar", "org.example.Exclamation"] as const;
const reach = ["submit", "target/drpc.jar", "org.example.ReachTopology"];
const byFollower = 'fieldsGrouping(new Fields("id", "follower"))';

const mark = javaEdit("ExclaimBolt", "tuple.getString(1)", 'tuple.getString(1) + "!"');
const once = javaEdit(
  "ReachTopology",
  "PartialUniquer(), tasks).shuffleGrouping()",
  `PartialUniquer(), tasks).${byFollower}`,
);

export const functionCallsInJava: JavaParts = {
  files: [],
  edits: [mark, once],
  words: [
    ["<artifactId>word-count", "<artifactId>drpc"],
    ["    storm-lab local", `    ${mavenBuild.shell}\n    storm-lab local`],
    ["-w 0\n    storm-lab submit", `-w 0\n    ${mavenBuild.shell}\n    storm-lab submit`],
    [" exclamation.ts", ` ${exclamation.join(" ")}`],
    ["submit reach-topology.ts", reach.join(" ")],
    ["exclamation.ts", javaFile("Exclamation")],
    ["exclaim-bolt.ts", javaFile("ExclaimBolt")],
    ["reach-topology.ts", javaFile("ReachTopology")],
    ["run it again", "run both commands again"],
    ["再运行一次", "再运行这两条命令"],
    [" and submit again", ", build and submit again"],
    ["重新提交", "重新构建并提交"],
    [`[tuple.getValue(0), \`\${tuple.getString(1)}!\`]`, `new Values(tuple.getValue(0), ${mark.to})`],
    ['fieldsGrouping(["id", "follower"])', byFollower],
    ['An error after some time: "Request failed".', "An error after some time: no answer has come."],
    ['过一段时间报错："Request failed"。', "过一段时间报错：一直没有结果。"],
    [
      /The server knows which calls.*/g,
      "Storm's Java spout takes a call out of the server's queue. Who has the call then?",
    ],
    [/服务器知道哪些调用.*/g, "Storm 的 Java spout 把调用从服务器的队列里取走。这之后调用在谁手里？"],
    [
      "While that runs, in the other terminal:",
      "While that runs, type this in the other terminal. Then wait a minute:",
    ],
    ["到另一个终端里：", "到另一个终端里输入下面的命令，然后等一分钟："],
    [
      /The server gave the calls.*?minutes\.\)/gs,
      "The calls in progress died with the workers. The server does not give the calls of a Java spout to another worker. " +
        "These callers gave up after 60 seconds. A caller needs such a limit, and must decide whether to call again. " +
        "The new workers answer new calls.",
    ],
    [
      /服务器把这些调用交给了.*?十分钟。）/gs,
      "正在进行的调用随 worker 一起丢了。服务器不会把 Java spout 取走的调用转交给别的 worker。这些调用方等了 60 秒后放弃。" +
        "调用方需要这样一个时限，并且要自己决定是否重新调用。新的 worker 会回答新的调用。",
    ],
  ],
  mistakes: {
    ...mistakes,
    here: [
      {
        name: "puts the mark first",
        acts: [{ ...mark, to: `"!" + ${mark.from}` }, mavenBuild],
        fails: /: !hello$/,
      },
    ],
    answer: [
      {
        name: "always answers hello!",
        acts: [{ ...mark, from: mark.to, to: '"hello!"' }, mavenBuild, ["submit", ...exclamation, "exclamation-drpc"]],
        fails: /must come from the argument/,
        undo: [["kill", "exclamation-drpc", "-w", "0"], mavenBuild],
      },
    ],
    once: [
      {
        name: "groups by id alone",
        acts: [
          { ...once, to: once.to.replace(', "follower"', "") },
          ["kill", "reach-drpc", "-w", "0"],
          mavenBuild,
          reach,
        ],
        fails: /one task counts the whole call/,
      },
    ],
  },
  steps: {
    here: {
      check: answersHere(...exclamation),
      proof: { starter: [mavenBuild], fails: /^Results for 'hello': hello$/, solution: [mark, mavenBuild] },
    },
    answer: {
      proof: {
        fails: /^no topology exclamation-drpc runs/,
        solution: [["submit", ...exclamation, "exclamation-drpc"]],
      },
    },
    parts: {
      proof: {
        starter: [reach],
        fails: /^0 of 4 tasks have counted/,
        solution: [["drpc", "call", "reach", "http://baidu.com"]],
      },
    },
    once: {
      proof: {
        fails: /^reach says [1-9]\d*, by 4 tasks$/,
        solution: [once, ["kill", "reach-drpc", "-w", "0"], mavenBuild, reach],
      },
    },
    kill: { check: (asked) => outlivesWorkers(asked, "lost") },
  },
};
