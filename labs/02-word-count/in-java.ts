/** What differs when lab 2 is done in Java. Each repair builds on the one before, since Java workers are slow to start. */
import { type Action, type JavaParts, javaEdit, mavenBuild } from "storm-lab/lab";

const program = ["submit", "target/word-count.jar", "org.example.WordCountTopology"];
const kill: Action = ["kill", "wordcount2", "-w", "0"];
const submit: Action = [...program, "sample.txt"];
const again = [kill, mavenBuild, submit];

const once = javaEdit("WordCountTopology", "new ReadFileSpout(file), 2)", "new ReadFileSpout(file), 1)");
const groupingEdits = [
  addLine(
    "WordCountTopology",
    "import org.apache.storm.topology.TopologyBuilder;",
    "import org.apache.storm.tuple.Fields;",
  ),
  javaEdit("WordCountTopology", '.shuffleGrouping("splitbolt")', '.fieldsGrouping("splitbolt", new Fields("word"))'),
];
const acked = [
  addLine("ReadFileSpout", "private final String file;", "    private long number;"),
  javaEdit("ReadFileSpout", "emit(new Values(lines.next()));", "emit(new Values(lines.next()), number++);"),
  javaEdit("SplitBolt", 'emit(new Values(word, "1"));', 'emit(tuple, new Values(word, "1"));'),
  addLine("SplitBolt", "        }", "        collector.ack(tuple);"),
  addLine("WordCountBolt", "private int task;", "    private transient OutputCollector collector;"),
  addLine("WordCountBolt", "context.getThisTaskId();", "        this.collector = collector;"),
  addLine("WordCountBolt", "+ map);", "        collector.ack(tuple);"),
];

const noAnchor = javaEdit("SplitBolt", "emit(tuple, new Values", "emit(new Values");
const byNum = javaEdit("WordCountTopology", 'new Fields("word")', 'new Fields("num")');
const oneCounter = javaEdit("WordCountTopology", "new WordCountBolt(), 2)", "new WordCountBolt(), 1)");

export const wordCountInJava: JavaParts = {
  files: ["02-word-count/text/sample.txt"],
  edits: [once, ...groupingEdits, ...acked],
  mistakes: {
    missing: [
      { name: "names a file that exists", actions: [mavenBuild, submit], fails: /without an error$/, undo: [kill] },
    ],
    count: [{ name: "misspells the file", actions: [kill, [...program, "sample"]], fails: /^0 different words/ }],
    log: { none: "the student only reads a log" },
    once: [{ name: "gives the counter one task", actions: [oneCounter, ...again], fails: /^118 words/ }],
    together: [
      { name: "groups by num", actions: [...groupingEdits, byNum, ...again], fails: /^0 of 47 .* one task counts all/ },
    ],
    acked: [{ name: "anchors no word", actions: [...acked, noAnchor, ...again], fails: /^8 of 8 .* not anchored/ }],
  },
  steps: {
    missing: {
      proof: {
        fails: /^no topology wordcount2 runs/,
        solution: [mavenBuild, [...program, "/stormdata/wordcount.txt"]],
      },
    },
    count: { proof: { fails: /^0 different words/, solution: [kill, submit] } },
    log: { proof: { starter: [kill], fails: /^no topology wordcount2 runs/, solution: [submit] } },
    once: { proof: { fails: /^118 words counted, the text has 59/, solution: [once, ...again] } },
    together: { proof: { fails: /^\d+ of 47 words .*; grouping SHUFFLE/, solution: [...groupingEdits, ...again] } },
    acked: {
      proof: {
        fails: /^0 of 8 lines acked/,
        solution: [...acked, ...again],
      },
    },
  },
};

function addLine(className: string, after: string, line: string) {
  return javaEdit(className, after, `${after}\n${line}`);
}
