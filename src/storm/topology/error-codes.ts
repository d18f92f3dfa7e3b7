/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const topologyErrorCodes: ErrorCodes = {
  "SL-TOPOLOGY-NAME": {
    meaning:
      "The topology's name is empty or too long, or it has other characters than letters, digits, spaces, _ and -. It becomes part of " +
      "ids, paths and znodes.",
    hint: "Give it a plain name, such as word-count.",
    zh: {
      meaning:
        "topology 的名字为空、太长，或含有字母、数字、空格、_ 和 - 以外的字符。名字会成为 id、路径和 znode 的一部分。",
      hint: "取一个简单的名字，例如 word-count。",
    },
  },
  "SL-DATA-ELSEWHERE": {
    meaning:
      "A task runs on one host, and its SQLite file, or the files that it reads, are on another. The worker asks nimbus to run the " +
      "whole topology there. You see this error if that fails, and on Apache Storm.",
    hint: "Do what the error shows. For states on several hosts, use Redis.",
    zh: {
      meaning:
        "task 在一台主机上运行，而它的 SQLite 文件或它读取的文件在另一台上。worker 会请 nimbus 把整个 topology 移过去。这一步失败时，或在 Apache Storm 上，你会看到这个错误。",
      hint: "按错误信息的提示操作。要在多台主机上保存状态，请使用 Redis。",
    },
  },
  "SL-DATA-LEFT": {
    meaning:
      "storm-lab.topology.host names another host than the one that has a task's files. The task goes on with what it finds there.",
    hint: "If the results need the old data, copy the files before you name the new host.",
    zh: {
      meaning: "storm-lab.topology.host 指定的主机不是 task 的文件所在的主机。task 会用新主机上现有的内容继续运行。",
      hint: "如果结果需要旧数据，请先复制文件，再指定新主机。",
    },
  },
  "SL-KEY-VALUE": {
    meaning:
      "The key of a state, a group or a join holds a function or an instance of a class, or it contains itself. Keys are compared by " +
      "value, and only plain data can be compared so.",
    hint: "Make the key of strings, numbers, lists, plain objects, Map, Set, Date or bytes.",
    zh: {
      meaning:
        "状态、分组或 join 的 key 里含有函数或类的实例，或者含有它自己。key 按值比较，而只有普通数据才能这样比较。",
      hint: "请用字符串、数字、列表、普通对象、Map、Set、Date 或字节来构成 key。",
    },
  },
  "SL-NO-SPOUT": {
    meaning: "A topology needs at least one spout: nothing else brings tuples in.",
    hint: "Add one with setSpout.",
    zh: { meaning: "topology 至少需要一个 spout：没有它就没有 tuple。", hint: "用 setSpout 加一个。" },
  },
  "SL-NO-INPUT": {
    meaning: "A bolt subscribes to no stream, so it would never receive a tuple.",
    hint: "Add a grouping to it, such as .shuffleGrouping(source).",
    zh: {
      meaning: "这个 bolt 没有订阅任何 stream，永远收不到 tuple。",
      hint: "给它加一个 grouping，例如 .shuffleGrouping(source)。",
    },
  },
  "SL-COMPONENT-ID": {
    meaning: "A component's id is not a string or is empty.",
    hint: "Name the component after what it does.",
    zh: { meaning: "组件的 id 不是字符串，或为空。", hint: "按组件的作用给它取名。" },
  },
  "SL-COMPONENT-DUPLICATE": {
    meaning: "Two spouts or bolts have the same id.",
    hint: "Rename one of them.",
    zh: { meaning: "有两个 spout 或 bolt 的 id 相同。", hint: "给其中一个改名。" },
  },
  "SL-COMPONENT-KIND": {
    meaning: "setSpout got no spout, or setBolt got no bolt.",
    hint: "A spout extends BaseRichSpout; a bolt extends BaseRichBolt or BaseBasicBolt.",
    zh: {
      meaning: "setSpout 的参数不是 spout，或 setBolt 的参数不是 bolt。",
      hint: "spout 要继承 BaseRichSpout；bolt 要继承 BaseRichBolt 或 BaseBasicBolt。",
    },
  },
  "SL-COMPONENT-UNKNOWN": {
    meaning: "A grouping or a call names a component that the topology does not have.",
    hint: "Correct the id.",
    zh: { meaning: "某个 grouping 或调用引用了 topology 里没有的组件。", hint: "改正这个 id。" },
  },
  "SL-COMPONENT-COPY": {
    meaning:
      "Each task needs its own copy of a component, but one member cannot be copied: a function, a #private field or a handle.",
    hint: "Make the member in open or prepare, or give the builder a function that makes the component.",
    zh: {
      meaning: "组件有多个 task，每个都需要自己的副本，但组件的某个成员（函数、#private 成员、句柄）无法复制。",
      hint: "在 open 或 prepare 里创建这个成员，或给 builder 一个生成组件的函数。",
    },
  },
  "SL-ID-RESERVED": {
    meaning: "Ids of components and streams that begin with __ belong to the system.",
    hint: "Choose another id.",
    zh: { meaning: "以 __ 开头的组件和 stream 的 id 留给系统使用。", hint: "换一个 id。" },
  },
  "SL-STREAM-DECLARED": {
    meaning: "A stream is declared twice, or has a field twice, or has a field without a name.",
    hint: "Correct declareOutputFields.",
    zh: { meaning: "stream 声明了两次，或有重复的字段，或有没有名字的字段。", hint: "改正 declareOutputFields。" },
  },
  "SL-STREAM-UNKNOWN": {
    meaning: "A grouping names a stream that its source does not declare.",
    hint: "Declare the stream, or correct its id.",
    zh: { meaning: "grouping 引用了上游组件没有声明的 stream。", hint: "声明这个 stream，或改正它的 id。" },
  },
  "SL-FIELD-UNKNOWN": {
    meaning: "A fields grouping names a field that the stream does not have.",
    hint: "Correct the field's name.",
    zh: { meaning: "fields grouping 引用了这个 stream 没有的字段。", hint: "改正字段名。" },
  },
  "SL-GROUPING-DIRECT": {
    meaning:
      "A bolt subscribes to a direct stream without directGrouping, or uses directGrouping on a stream that is not direct.",
    hint: "Use directGrouping on streams that are declared direct, and only there.",
    zh: {
      meaning: "direct stream 用了别的 grouping 订阅，或者反过来。",
      hint: "只对声明为 direct 的 stream 使用 directGrouping。",
    },
  },
  "SL-PARALLELISM": {
    meaning: "A parallelism or number of tasks is not a whole number from 1 to 10000.",
    hint: "Start with 1.",
    zh: { meaning: "并行度或 task 数不是 1 到 10000 的整数。", hint: "先用 1。" },
  },
  "SL-CONF-VALUE": {
    meaning: "A conf key of Storm has a value that it cannot have.",
    hint: "Use a value of the type that the error names.",
    zh: { meaning: "Storm 的某个配置项的值不合法。", hint: "改用错误信息要求的那种值。" },
  },
  "SL-TUPLE-FIELD": {
    meaning: "A component read a field or index that the tuple's stream does not declare.",
    hint: "Correct the name.",
    zh: { meaning: "组件读取了 tuple 的 stream 没有声明的字段或下标。", hint: "改正名字。" },
  },
  "SL-TUPLE-TYPE": {
    meaning: "A typed getter, such as getString, met a value of another type.",
    hint: "Use getValue, or emit the value in the type that is read.",
    zh: { meaning: "字段的值与 getString 等方法要求的类型不符。", hint: "改用 getValue，或让上游发出所需类型的值。" },
  },
};
