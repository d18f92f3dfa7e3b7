/** Messages and fixes for problems in a storm.yaml. */
import type { CauseText } from "./cause-text.ts";

export const yamlCauseTexts = {
  tab: {
    what: {
      en: "the line contains a tab where Storm's YAML parser allows only spaces",
      zh: "这一行里有制表符，Storm 的 YAML 在这里只允许空格",
    },
    hint: { en: "replace the tab with spaces", zh: "把制表符换成空格" },
  },
  "colon-space": {
    what: { en: "{key} is not followed by a colon and a space", zh: "{key} 后面不是冒号加空格" },
    hint: { en: 'use "{key}: " followed by the value', zh: '先写 "{key}: "，再写值' },
  },
  "dash-space": {
    what: { en: "the dash before a list item is not followed by a space", zh: "列表的短横线后面没有空格" },
    hint: { en: "put a space after the dash", zh: "在短横线后面加一个空格" },
  },
  "backslash-in-quotes": {
    what: { en: "inside double quotes, a backslash starts an escape sequence", zh: "在双引号里，反斜杠表示转义" },
    hint: { en: "replace each \\ with /", zh: "请将每个 \\ 替换为 /" },
  },
  "mixed-indent": {
    what: {
      en: "this key is indented differently from the key on line {otherLine}",
      zh: "这个配置项的缩进和第 {otherLine} 行的不同",
    },
    hint: { en: "start all Storm keys in the first column", zh: "Storm 的所有配置项都应从行首开始，不要缩进" },
  },
  "not-yaml": {
    what: { en: "invalid YAML: {problem}", zh: "不是合法的 YAML：{problem}" },
    hint: {
      en: "check the indentation, quotes and brackets on this line and the previous one",
      zh: "检查这一行和上一行的缩进、引号和括号",
    },
  },
  "no-keys": {
    what: {
      en: "the file contains a string or a list instead of key-value pairs",
      zh: "文件内容是字符串或列表，而不是键值对",
    },
    hint: {
      en: "use the form `nimbus.thrift.port: 6627` for each key",
      zh: "每个配置项都应形如 `nimbus.thrift.port: 6627`",
    },
  },
  "key-twice": {
    what: {
      en: "{key} is also set on line {earlierLine}, and only the last value is used",
      zh: "{key} 与第 {earlierLine} 行重复，只有最后一个值生效",
    },
    hint: { en: "remove one of them", zh: "请删除其中一个" },
  },
  "wrong-type": {
    what: {
      en: "{key} is {value}, but Storm requires a different type",
      zh: "{key} 的值为 {value}，但 Storm 要求其他类型",
    },
    hint: { en: "use a value such as {example}", zh: "请使用以下形式的值：{example}" },
  },
  "empty-value": {
    what: {
      en: "{key} has an empty value, which overrides Storm's default",
      zh: "{key} 没有值，Storm 的默认值因此被覆盖",
    },
    hint: { en: "set a value, or remove the line", zh: "请设置一个值，或删除该行" },
  },
  "local-mode": {
    what: {
      en: 'storm.cluster.mode is "{value}", but daemons start only with "distributed"',
      zh: "storm.cluster.mode 的值为“{value}”，但守护进程只能在“distributed”模式下启动",
    },
    hint: { en: "remove the line", zh: "请删除该行" },
  },
  "root-path": {
    what: {
      en: 'storm.zookeeper.root is "{value}", which is not a valid ZooKeeper path',
      zh: "storm.zookeeper.root 的值“{value}”不是有效的 ZooKeeper 路径",
    },
    hint: {
      en: "the path must start with / and must not end with /, as in /storm",
      zh: "路径必须以 / 开头且不以 / 结尾，例如 /storm",
    },
  },
  "not-a-host": {
    what: { en: '{key} contains "{value}", which is not a single host name', zh: "{key} 中的“{value}”不是单个主机名" },
    hint: {
      en: "use one name or address per item; the port is set with a separate key",
      zh: "每一项只写一个主机名或地址；端口有单独的配置项",
    },
  },
  "nimbus-host": {
    what: {
      en: "Storm 2 ignores nimbus.host and uses nimbus.seeds to find nimbus",
      zh: "Storm 2 会忽略 nimbus.host，改用 nimbus.seeds 查找 nimbus",
    },
    hint: { en: 'replace the line with nimbus.seeds: ["{value}"]', zh: '把这一行换成 nimbus.seeds: ["{value}"]' },
  },
  "nimbus-host-variable": {
    what: {
      en: "Storm 2 ignores nimbus.host, and {variable} is a template variable",
      zh: "Storm 2 会忽略 nimbus.host，而且 {variable} 是模板变量",
    },
    hint: {
      en: 'replace the line with one that specifies the real host, such as nimbus.seeds: ["node1"]',
      zh: '请替换该行并使用实际的主机名，例如 nimbus.seeds: ["node1"]',
    },
  },
  "old-keys": {
    what: {
      en: "Storm 2.8 ignores these keys from older versions: {keys}",
      zh: "Storm 2.8 会忽略这些旧版本的配置项：{keys}",
    },
    hint: { en: "remove these lines", zh: "请删除这些行" },
  },
  "no-storm-keys": {
    what: {
      en: "the file contains no Storm keys, so Storm uses only its defaults",
      zh: "文件里没有 Storm 的配置项，所以 Storm 只用默认值",
    },
    hint: {
      en: "check whether the file belongs to another program; Storm's keys look like nimbus.seeds",
      zh: "检查这个文件是否属于别的程序；Storm 的配置项形如 nimbus.seeds",
    },
  },
  "removed-class": {
    what: {
      en: "{key} refers to {value}, a class from an older Storm version that no longer exists in Storm 2.8",
      zh: "{key} 指定的 {value} 是旧版 Storm 的类，在 Storm 2.8 中已不存在",
    },
    hint: { en: "remove the line so that Storm uses its default", zh: "请删除该行，以使用 Storm 的默认值" },
  },
  "old-class": {
    what: {
      en: "{key} refers to {value}, a class from before Storm 1.0 that cannot be loaded",
      zh: "{key} 指定的 {value} 是 Storm 1.0 之前的类名，无法加载",
    },
    hint: { en: "use {meant} instead", zh: "请改为 {meant}" },
  },
  authorizer: {
    what: {
      en: "nimbus will start, but a supervisor will not if nimbus.authorizer is set without supervisor.authorizer",
      zh: "nimbus 能启动，但只有 nimbus.authorizer 而没有 supervisor.authorizer 时 supervisor 会拒绝启动",
    },
    hint: { en: "set supervisor.authorizer too", zh: "同时设置 supervisor.authorizer" },
  },
  "java-option": {
    what: {
      en: "{key} contains {value}. Storm 2.8 requires Java 17 or later, which fails to start with any of these options",
      zh: "{key} 中包含 {value}；Storm 2.8 需要 Java 17 或更高版本，而使用其中任一选项都会导致 Java 无法启动",
    },
    hint: { en: "remove {value}", zh: "请删除 {value}" },
  },
  "heap-option": {
    what: {
      en: "{key} contains {value}, which prevents Java from starting",
      zh: "{key} 中的选项 {value} 会导致 Java 无法启动",
    },
    hint: {
      en: "use an integer followed by a single letter, as in -Xmx768m",
      zh: "请使用整数加一个单位字母，例如 -Xmx768m",
    },
  },
  "zookeeper-hosts": {
    what: {
      en: "nimbus starts only if ZooKeeper is reachable on one of these hosts: {value}",
      zh: "以下主机中至少要有一台的 ZooKeeper 可以连接，nimbus 才能启动：{value}",
    },
    hint: {
      en: "start ZooKeeper on those hosts first, and make sure that the machine can resolve their names",
      zh: "请先在这些主机上启动 ZooKeeper，并确认本机能解析其主机名",
    },
  },
} as const satisfies Readonly<Record<string, CauseText>>;
