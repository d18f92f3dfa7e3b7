/** Messages and fixes for problems in a zoo.cfg. */
import type { CauseText } from "./cause-text.ts";

export const zooCauseTexts = {
  "comment-behind-value": {
    what: {
      en: 'the comment after {key} is treated as part of its value: "{value}"',
      zh: "{key} 后面的注释被当作值的一部分：“{value}”",
    },
    hint: { en: "move the comment to a separate line", zh: "把注释单独写成一行" },
  },
  "quoted-value": {
    what: { en: "the quotes are treated as part of the value of {key}", zh: "引号被当作 {key} 的值的一部分" },
    hint: { en: "remove the quotes", zh: "去掉引号" },
  },
  "unicode-escape": {
    what: { en: "Java reads \\u as the start of a Unicode escape", zh: "Java 会将 \\u 当作 Unicode 转义序列的开头" },
    hint: { en: "replace each \\ with /", zh: "请将每个 \\ 替换为 /" },
  },
  "single-backslash": {
    what: {
      en: 'Java drops single backslashes, so {key} becomes "{value}"',
      zh: "Java 会去掉单个反斜杠，因此 {key} 的值变为“{value}”",
    },
    hint: { en: "replace each \\ with /", zh: "请将每个 \\ 替换为 /" },
  },
  "windows-path": {
    what: {
      en: "{key} is a Windows path, which this machine treats as an ordinary folder name",
      zh: "{key} 是 Windows 路径，在本机会被当作普通的文件夹名",
    },
    hint: {
      en: "use a path that is valid on the machine that uses the file",
      zh: "请改为使用该文件的机器上的有效路径",
    },
  },
  "empty-folder": {
    what: {
      en: "{key} is empty, so ZooKeeper writes to the root of the file system",
      zh: "{key} 是空的，ZooKeeper 会写到磁盘的根目录",
    },
    hint: { en: "specify a folder, such as ./zk-data", zh: "请指定一个文件夹，例如 ./zk-data" },
  },
  "byte-order-mark": {
    what: {
      en: "the file starts with a byte order mark, so ZooKeeper does not recognize {key}",
      zh: "文件以 BOM 开头，导致 ZooKeeper 无法识别 {key}",
    },
    hint: { en: "save the file as UTF-8 without a BOM", zh: "另存为不带 BOM 的 UTF-8" },
  },
  "key-case": {
    what: {
      en: "ZooKeeper ignores {key}; the correct spelling is {meant}",
      zh: "ZooKeeper 会忽略 {key}，正确的写法是 {meant}",
    },
    hint: { en: "use {meant} instead", zh: "请改为 {meant}" },
  },
  "key-prefix": {
    what: {
      en: 'ZooKeeper ignores {key}, because it automatically adds the "zookeeper." prefix to the keys in this file',
      zh: "ZooKeeper 会忽略 {key}，因为它会自动为该文件中的配置项添加“zookeeper.”前缀",
    },
    hint: { en: 'remove "zookeeper." from the key', zh: "请去掉“zookeeper.”前缀" },
  },
  "stray-line": {
    what: { en: '"{key}" has no value, so ZooKeeper ignores it', zh: "“{key}”没有值，ZooKeeper 会将其忽略" },
    hint: { en: "remove the line, or comment it out with #", zh: "请删除该行，或用 # 将其注释掉" },
  },
  "key-missing": {
    what: { en: "{key} is not set", zh: "未设置 {key}" },
    hint: { en: "add a line such as {example}", zh: "请添加一行配置，例如 {example}" },
  },
  "needs-key": {
    what: { en: "{key} requires {other}", zh: "{key} 必须与 {other} 同时使用" },
    hint: { en: "add that setting, or remove {key}", zh: "请添加该配置项，或删除 {key}" },
  },
  "not-a-number": {
    what: {
      en: '{key} is "{value}", which ZooKeeper cannot parse as an integer',
      zh: "ZooKeeper 无法将 {key} 的值“{value}”解析为整数",
    },
    hint: { en: "use only digits, without a unit", zh: "请只使用数字，不要带单位" },
  },
  "not-a-boolean": {
    what: {
      en: '{key} is "{value}", which is neither true nor false',
      zh: "{key} 的值“{value}”既不是 true 也不是 false",
    },
    hint: { en: "use true or false", zh: "请设为 true 或 false" },
  },
  zero: {
    what: { en: "{key} must not be 0", zh: "{key} 不能是 0" },
    hint: { en: "use a number greater than 0", zh: "请设为大于 0 的数" },
  },
  "peer-type": {
    what: { en: 'invalid peerType "{value}"', zh: "peerType 的值“{value}”无效" },
    hint: { en: "use participant or observer", zh: "请设为 participant 或 observer" },
  },
  "election-algorithm": {
    what: {
      en: "electionAlg is {value}, but ZooKeeper 3.6 and later support only 3",
      zh: "electionAlg 是 {value}，但 ZooKeeper 3.6 起只支持 3",
    },
    hint: { en: "remove the line", zh: "请删除该行" },
  },
  "session-timeouts": {
    what: {
      en: "minSessionTimeout ({min}) is greater than maxSessionTimeout ({max})",
      zh: "minSessionTimeout（{min}）大于 maxSessionTimeout（{max}）",
    },
    hint: {
      en: "change one of them; their defaults are 2 and 20 times tickTime",
      zh: "请修改其中一项；两者的默认值分别是 tickTime 的 2 倍和 20 倍",
    },
  },
  "server-id": {
    what: { en: '{key} has no number after "server."', zh: "{key} 中“server.”之后不是数字" },
    hint: { en: "add the server's number, as in server.1", zh: "请指定服务器编号，例如 server.1" },
  },
  "server-form": {
    what: {
      en: '{key} is "{value}", which does not match the format host:quorumPort:electionPort',
      zh: "{key} 的值“{value}”不符合 host:quorumPort:electionPort 格式",
    },
    hint: {
      en: "use the form server.1=node1:2888:3888; since ZooKeeper 3.5, a client port can follow after a semicolon",
      zh: "格式应为 server.1=node1:2888:3888；从 ZooKeeper 3.5 起，可在分号后指定客户端端口",
    },
  },
  "server-client-port": {
    what: {
      en: "{key} has a client port after a semicolon, which ZooKeeper 3.4 cannot read",
      zh: "{key} 在分号后面写了客户端端口，ZooKeeper 3.4 不支持这种写法",
    },
    hint: {
      en: "remove the semicolon and the port, and use clientPort instead",
      zh: "删掉分号和这个端口，改用 clientPort",
    },
  },
  "server-space": {
    what: {
      en: "the {key} line ends with a space, which ZooKeeper reads as part of the port",
      zh: "{key} 这一行末尾有空格，ZooKeeper 把它当成了端口的一部分",
    },
    hint: { en: "remove the trailing space", zh: "删掉行尾的空格" },
  },
  "server-ports": {
    what: { en: "{key} uses the same port for followers and for elections", zh: "{key} 的同步端口和选举端口相同" },
    hint: { en: "use two different ports, such as 2888:3888", zh: "请使用两个不同的端口，例如 2888:3888" },
  },
  "several-addresses": {
    what: {
      en: "{key} has several addresses, which ZooKeeper rejects unless Java is started with -Dzookeeper.multiAddress.enabled=true",
      zh: "{key} 有多个地址；除非给 Java 加上 -Dzookeeper.multiAddress.enabled=true，否则 ZooKeeper 会拒绝",
    },
    hint: {
      en: "start the server with this option, or keep only one address",
      zh: "用这个选项启动服务器，或者只留一个地址",
    },
  },
  "address-twice": {
    what: {
      en: "{key} uses {address}, which another line also uses. Only one of them can listen on it",
      zh: "{key} 与另一行都使用了 {address}，但只有一个能监听该地址",
    },
    hint: { en: "use a different port for each", zh: "请分别使用不同的端口" },
  },
  "admin-port": {
    what: {
      en: "the AdminServer also listens on port {value} if its jars are present",
      zh: "如果有 AdminServer 的 jar，它也会监听端口 {value}",
    },
    hint: { en: "set admin.serverPort to a different port", zh: "把 admin.serverPort 设成别的端口" },
  },
  "own-address": {
    what: {
      en: "{key} is {value}, which must be an address of the server's machine",
      zh: "{key} 是 {value}，它必须是服务器所在机器的地址",
    },
    hint: { en: "use the file on that machine, or remove the line", zh: "在那台机器上使用这个文件，或者删掉这一行" },
  },
  "dynamic-and-static": {
    what: { en: "{key} cannot be used together with dynamicConfigFile", zh: "{key} 不能和 dynamicConfigFile 同时出现" },
    hint: {
      en: "move the line into that file, or remove dynamicConfigFile",
      zh: "把这一行移到那个文件里，或者删掉 dynamicConfigFile",
    },
  },
  groups: {
    what: {
      en: "{key} enables groups, but the groups do not list each voting server exactly once",
      zh: "{key} 启用了分组，但不是每个有投票权的服务器都恰好属于一个组",
    },
    hint: {
      en: "use lines such as group.1=1:2:3, or remove all group and weight lines",
      zh: "请使用 group.1=1:2:3 的格式，或删除所有 group 和 weight 行",
    },
  },
  "no-servers": {
    what: {
      en: "standaloneEnabled is false, but no server.N line defines a voting server",
      zh: "standaloneEnabled 是 false，但没有 server.N 行列出有投票权的服务器",
    },
    hint: {
      en: "add server.N lines, or remove standaloneEnabled",
      zh: "加上 server.N 行，或者删掉 standaloneEnabled",
    },
  },
  "lone-server": {
    what: {
      en: "{key} is the only server, so ZooKeeper ignores the line and runs standalone",
      zh: "{key} 是唯一的服务器，所以 ZooKeeper 会忽略这一行，以单机模式运行",
    },
    hint: {
      en: "remove the line, or add the other servers of the ensemble",
      zh: "删掉这一行，或者加上集群里的其他服务器",
    },
  },
  "template-host": {
    what: {
      en: "{key} contains the template variable {variable}, which cannot be resolved as a host name",
      zh: "{key} 中的 {variable} 是模板变量，无法解析为主机名",
    },
    hint: { en: "replace it with the real host, then check the file again", zh: "请替换为实际的主机名，然后重新检查" },
  },
  "only-observers": {
    what: {
      en: "the file has observers but fewer than two voting servers",
      zh: "文件里有 observer，但有投票权的服务器不到两个",
    },
    hint: { en: "remove :observer from more of the server.N lines", zh: "去掉更多 server.N 行里的 :observer" },
  },
  myid: {
    what: {
      en: "an ensemble member starts only if {file} contains its id, but that file does not exist on this machine",
      zh: "集群中的服务器必须在 {file} 中写有其编号才能启动，但本机不存在该文件",
    },
    hint: {
      en: "on each server, write the N from its server.N line to that file",
      zh: "请在每台服务器上，将其 server.N 行中的 N 写入该文件",
    },
  },
  "myid-text": {
    what: {
      en: "the first line of {file} is {value}, but it must contain only digits",
      zh: "{file} 的第一行是 {value}，但这里只能有数字",
    },
    hint: { en: "remove all other characters, including spaces", zh: "删掉其他所有字符，包括空格" },
  },
  "myid-unlisted": {
    what: {
      en: "{file} contains {value}, but there is no server.{value} line",
      zh: "{file} 里写的是 {value}，但没有 server.{value} 这一行",
    },
    hint: { en: "correct the number, or add the line", zh: "改正编号，或者加上这一行" },
  },
  "client-ports": {
    what: {
      en: "clientPort is {value}, but this server's server.{id} line specifies client port {port}",
      zh: "clientPort 是 {value}，但本服务器的 server.{id} 行写的客户端端口是 {port}",
    },
    hint: { en: "remove the clientPort line", zh: "删掉 clientPort 这一行" },
  },
  "no-snapshot": {
    what: {
      en: "{folder} contains logs but no snapshot. ZooKeeper 3.4 often leaves a folder in this state, and later versions reject it",
      zh: "{folder} 里有日志，却没有快照；ZooKeeper 3.4 留下的文件夹常常是这样，之后的版本会拒绝它",
    },
    hint: {
      en: "if ZooKeeper 3.4 wrote the folder, set snapshot.trust.empty=true until a snapshot exists; otherwise restore the snapshots",
      zh: "如果该文件夹由 ZooKeeper 3.4 写入，请设置 snapshot.trust.empty=true，生成快照后再删除；否则请恢复快照",
    },
  },
} as const satisfies Readonly<Record<string, CauseText>>;
