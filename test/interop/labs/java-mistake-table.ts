/**
 * The mistakes that beginners make in Java, as edits of the first topology of lab 2. `source` is a public report of the
 * mistake, or of its exception in a topology. The rows without one are common errors of Java itself, or our own slips.
 */

export interface JavaMistake {
  readonly name: string;
  readonly source?: string;
  readonly edits: readonly (readonly [from: string, to: string])[];
  /** Text on the line that the message must name. Default: the result of the last edit. */
  readonly at?: string;
  /** The Chinese message, after the file and line. */
  readonly cause: RegExp;
  /**
   * What reports it on a cluster: `submit`, or `status` once a worker has run the code. `local` means that the
   * compiler reports it, that only a local run looks for it, or that other rows cover the same path on a cluster.
   */
  readonly foundBy: "local" | "submit" | "status";
  /** The message on a cluster, if its cause or its line differs from the local one. */
  readonly clusterCause?: RegExp;
  /** A warning that `submit` must print. */
  readonly submitWarning?: RegExp;
  /** What `local` does. Default: it fails with an error of three lines. */
  readonly locally?: "warns" | "passes";
}

export const declare = 'declarer.declare(new Fields("upper"));';
export const read = 'getStringByField("sentence")';
const grouping = '.shuffleGrouping("upper")';
const print = 'System.out.println("got: " + tuple.getString(0));';
const printBolt = "class PrintBolt extends BaseBasicBolt {";
const conf = "Config conf = new Config();";
const storm = "https://github.com/apache/storm/issues";

const addField = (field: string) => [printBolt, `${printBolt} ${field}`] as const;
const configure = (call: string) => [conf, `${conf} conf.${call};`] as const;

export const javaMistakes: readonly JavaMistake[] = [
  {
    name: "a missing declare",
    source: `${storm}/7393`,
    edits: [[`${declare}\n        }`, "} // ends here"]],
    cause: /“upper”没有调用 declare/,
    foundBy: "submit",
  },
  {
    name: "a misspelt field",
    edits: [[read, 'getStringByField("sentense")']],
    cause: /tuple 里没有字段“sentense”/,
    foundBy: "status",
  },
  {
    name: "a misspelt field of a grouping",
    source: `${storm}/5429`,
    edits: [[grouping, '.fieldsGrouping("upper", new Fields("uper"))']],
    cause: /“uper”.*：upper \(UpperBolt\)$/m,
    foundBy: "submit",
  },
  {
    name: "a misspelt component",
    source: "https://github.com/hortonworks/streamline/pull/986",
    edits: [[grouping, '.shuffleGrouping("uper")']],
    cause: /“uper”.*：sentences, upper, print$/m,
    foundBy: "submit",
  },
  {
    name: "a stream that is not declared",
    source: "https://github.com/apache/stormcrawler/issues/226",
    edits: [[grouping, '.shuffleGrouping("upper", "big")']],
    cause: /stream“big”/,
    foundBy: "submit",
  },
  {
    name: "a value too many",
    source: `${storm}/5283`,
    edits: [["toUpperCase()", "toUpperCase(), 1"]],
    cause: /2 个值，却声明了 1 个字段/,
    // Storm 2 counts the values of a tuple only in local mode.
    foundBy: "local",
  },
  {
    name: "a position that counts from 1",
    edits: [["getString(0)", "getString(1)"]],
    cause: /下标 1，但 tuple 只有 1 个值/,
    foundBy: "status",
  },
  {
    name: "a getter of the wrong type",
    source: "https://github.com/Impetus/kundera/issues/860",
    edits: [["getString(0)", "getInteger(0)"]],
    cause: /getInteger 读到的值是 String/,
    foundBy: "status",
  },
  {
    name: "a cast to the wrong type",
    source: "https://github.com/apache/stormcrawler/issues/825",
    edits: [["tuple.getString(0)", "(Integer) tuple.getValue(0)"]],
    cause: /不能把 String 强制转换成 Integer/,
    foundBy: "status",
  },
  {
    name: "a collector that is not kept",
    edits: [["this.collector = collector;", ""]],
    at: "sentences[next++]",
    cause: /this\.collector 是 null/,
    foundBy: "status",
  },
  {
    name: "a name that is used twice",
    source: "https://github.com/alibaba/jstorm/issues/15",
    edits: [['setBolt("print"', 'setBolt( "upper"']],
    cause: /已存在名为“upper”的组件/,
    foundBy: "submit",
  },
  {
    name: "a member that is not serializable",
    source: `${storm}/4310`,
    edits: [addField("Object lock = new Object();")],
    cause: /“print”的成员变量“lock”.*Object 类型，/,
    foundBy: "submit",
  },
  {
    name: "a transient member that is set outside prepare",
    edits: [addField("transient StringBuilder all = new StringBuilder();"), [print, "all.append(tuple);"]],
    cause: /成员变量“all”是 null/,
    foundBy: "local",
  },
  {
    name: "a static member that main sets",
    source: "https://github.com/apache/stormcrawler/issues/240",
    edits: [addField("static String prefix;"), [conf, `${conf} PrintBolt.prefix = "";`], [print, "prefix.trim();"]],
    cause: /PrintBolt\.prefix/,
    foundBy: "status",
    clusterCause: /PrintBolt\.prefix.*FirstTopology\.java:\d+/,
    submitWarning: /FirstTopology\.java:\d+：静态字段“prefix”/,
    locally: "passes",
  },
  {
    name: "a count that starts from null",
    edits: [addField("Map<String, Integer> m = new java.util.HashMap<>();"), [print, 'm.put("a", m.get("a") + 1);']],
    cause: /Map\.get 返回了 null/,
    foundBy: "local",
  },
  {
    name: "a text that is not a number",
    edits: [[print, "Integer.parseInt(tuple.getString(0));"]],
    cause: /无法把 ".*" 转换成数字/,
    foundBy: "local",
  },
  {
    name: "a wrong separator",
    edits: [[print, 'System.out.println(tuple.getString(0).split(",")[1]);']],
    cause: /下标 1 越界，长度只有 1/,
    foundBy: "local",
  },
  {
    name: "a value that Kryo does not know",
    source: "https://github.com/apache/stormcrawler/issues/926",
    edits: [configure("setNumWorkers(2)"), ["sentences[next++]", "new java.util.Date(next++)"]],
    cause: /java\.util\.Date，它没有注册序列化方式/,
    foundBy: "status",
  },
  {
    name: "an object in the conf",
    source: `${storm}/3931`,
    edits: [configure('put("start", new java.util.Date())')],
    at: "StormSubmitter.submitTopology",
    cause: /配置中含有无法表示为 JSON 的值/,
    foundBy: "submit",
  },
  {
    name: "one declare for each field",
    edits: [[declare, `${declare} declarer.declare(new Fields("length"));`]],
    cause: /stream“default”被声明了两次/,
    foundBy: "submit",
  },
  {
    name: "a forgotten ack",
    source: "https://github.com/pystorm/streamparse/pull/217",
    edits: [
      ["sentences[next++])", "sentences[next++]), next"],
      addField(
        "public void prepare(Map<String, Object> c, TopologyContext t, org.apache.storm.task.OutputCollector o) {}",
      ),
      ["PrintBolt extends BaseBasicBolt", "PrintBolt extends org.apache.storm.topology.base.BaseRichBolt"],
      [`, BasicOutputCollector collector) {\n            ${print}`, `) {\n            ${print}`],
      // No tuple times out during the test, so only the counters can reveal the mistake.
      configure("setMessageTimeoutSecs(600)"),
      configure("setStatsSampleRate(1)"),
    ],
    at: print,
    cause: /PrintBolt“print”处理了 3 个 tuple，但均未 ack/,
    foundBy: "status",
    clusterCause: /print 处理了 3 个 tuple，一个也没有 ack；/,
  },
  {
    name: "an emit to a stream that is not declared",
    source: "https://github.com/apache/stormcrawler/issues/1223",
    edits: [[print, 'collector.emit("big", new Values(1));']],
    cause: /向 stream“big”发出了 tuple，却没有声明它/,
    foundBy: "status",
  },
  {
    name: "a direct grouping of an ordinary stream",
    source: "https://github.com/AirSage/Petrel/issues/86",
    edits: [[grouping, '.directGrouping("upper")']],
    at: read,
    cause: /对使用 direct grouping 的 stream 调用了 emit/,
    foundBy: "submit",
    clusterCause: /FirstTopology\.java:\d+：“print”的 grouping 和“upper”的 stream 不匹配/,
  },
  {
    name: "a tick that is read as data",
    source: `${storm}/4354`,
    edits: [["new UpperBolt())", "new UpperBolt()).addConfiguration(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 1)"]],
    at: read,
    cause: /从 tick tuple 里读取字段“sentence”/,
    foundBy: "status",
  },
  {
    name: "a window that is longer than the message timeout",
    source: "https://github.com/hortonworks/streamline/issues/972",
    edits: [
      ["PrintBolt extends BaseBasicBolt", "PrintBolt extends org.apache.storm.topology.base.BaseWindowedBolt"],
      [
        `Tuple tuple, BasicOutputCollector collector) {\n            ${print}`,
        "org.apache.storm.windowing.TupleWindow w) {",
      ],
      ["new PrintBolt()", "new PrintBolt().withTumblingWindow(PrintBolt.Duration.minutes(1))"],
    ],
    cause: /窗口长度加上滑动间隔超过了 topology\.message\.timeout\.secs/,
    foundBy: "submit",
    clusterCause: /^✗ SL-WINDOW-LIMIT .* 120 s.* 30 s/,
  },
  {
    name: "a collection that changes during a loop",
    source: "https://github.com/apache/stormcrawler/issues/164",
    edits: [
      addField("java.util.List<Integer> all = new java.util.ArrayList<>();"),
      [print, "all.add(1); for (int n : all) all.add(n);"],
    ],
    cause: /遍历期间集合被修改了/,
    foundBy: "status",
  },
  {
    name: "a field that is declared twice",
    source: "https://github.com/nathanmarz/storm/pull/157",
    edits: [['new Fields("upper")', 'new Fields("upper", "upper")']],
    cause: /字段“upper”重复/,
    foundBy: "submit",
  },
  {
    name: "a parallelism of 0",
    source: `${storm}/4882`,
    edits: [["new PrintBolt()", "new PrintBolt(), 0"]],
    cause: /并行度小于 1/,
    foundBy: "submit",
  },
  {
    name: "a topology without a spout",
    source: `${storm}/7491`,
    edits: [['builder.setSpout("sentences", new SentenceSpout());', ""]],
    at: "StormSubmitter.submitTopology",
    cause: /topology 里没有 spout/,
    foundBy: "submit",
  },
  {
    name: "a bolt without a grouping",
    edits: [[grouping, ""]],
    at: 'setBolt("print"',
    cause: /bolt“print”没有 grouping/,
    foundBy: "local",
    locally: "warns",
  },
  {
    name: "a full-width semicolon",
    edits: [[declare, declare.replace(";", "；")]],
    cause: /； 是全角.* ;$/m,
    foundBy: "local",
  },
  {
    name: "Chinese quotes",
    edits: [[read, "getStringByField(“sentence”)"]],
    cause: /“ 是全角.* "$/m,
    foundBy: "local",
  },
  {
    name: "a missing semicolon",
    edits: [[declare, declare.replace(";", "")]],
    cause: /该行缺少 ;$/m,
    foundBy: "local",
  },
  {
    name: "a grouping that omits the named stream",
    source: "https://github.com/alibaba/jstorm/issues/101",
    edits: [[declare, declare.replace("declare(", 'declareStream("big", ')]],
    at: grouping,
    cause: /stream“default”，而“upper”只声明了这些 stream：big$/m,
    foundBy: "submit",
  },
  {
    name: "a field of another component",
    edits: [["getString(0)", 'getValueByField("sentence")']],
    cause: /它来自“upper”，而声明这个字段的是“sentences”/,
    foundBy: "status",
  },
  {
    name: "a Values object that is reused",
    source: "https://github.com/apache/stormcrawler/issues/164",
    edits: [
      [
        "class UpperBolt extends BaseBasicBolt {",
        'class UpperBolt extends BaseBasicBolt { Values out = new Values("");',
      ],
      [
        `collector.emit(new Values(tuple.${read}.toUpperCase()));`,
        "out.set(0, tuple.getValue(0)); collector.emit(out);",
      ],
    ],
    cause: /“upper”在发出值列表之后又修改了它/,
    foundBy: "local",
    locally: "warns",
  },
];
