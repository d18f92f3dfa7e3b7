/** The texts of what the doctor can notice in a zoo.cfg. */
import { causeText } from "./doctor-text.ts";

export const zooCauseTexts = {
  "comment-behind-value": causeText(
    ['the comment behind {key} is a part of its value: "{value}"', '{key} 后面的注释成了值的一部分："{value}"'],
    ["put the comment on a line of its own", "把注释单独写成一行"],
  ),
  "quoted-value": causeText(
    ["the quotes are a part of the value of {key}", "引号成了 {key} 的值的一部分"],
    ["remove the quotes", "去掉引号"],
  ),
  "unicode-escape": causeText(
    ["Java takes \\u for the beginning of a character's code", "Java 把 \\u 当作字符编码的开头"],
    ["write / instead of each \\", "把每个 \\ 写成 /"],
  ),
  "single-backslash": causeText(
    ['Java drops single backslashes, so {key} is "{value}"', 'Java 会去掉单个反斜杠，所以 {key} 成了 "{value}"'],
    ["write / instead of each \\", "把每个 \\ 写成 /"],
  ),
  "windows-path": causeText(
    [
      "{key} is a path of Windows. On this machine it becomes a strange folder name",
      "{key} 是 Windows 的路径，在本机会变成一个奇怪的文件夹名",
    ],
    ["write a path for the machine that uses the file", "写使用这个文件的机器上的路径"],
  ),
  "empty-folder": causeText(
    ["{key} is empty, so ZooKeeper writes into the root of the disk", "{key} 是空的，ZooKeeper 会写到磁盘的根目录"],
    ["name a folder, such as ./zk-data", "写一个文件夹，例如 ./zk-data"],
  ),
  "byte-order-mark": causeText(
    [
      "the file begins with a byte order mark, so ZooKeeper does not recognize {key}",
      "文件开头有 BOM，所以 ZooKeeper 认不出 {key}",
    ],
    ["save it as UTF-8 without BOM", "另存为不带 BOM 的 UTF-8"],
  ),
  "key-case": causeText(
    ["ZooKeeper ignores {key}, because the key is spelled {meant}", "ZooKeeper 会忽略 {key}，正确的写法是 {meant}"],
    ["write {meant}", "写成 {meant}"],
  ),
  "key-prefix": causeText(
    [
      'ZooKeeper ignores {key}, because it adds "zookeeper." to the keys of this file by itself',
      'ZooKeeper 会忽略 {key}，因为它会自己给这个文件的配置项加上 "zookeeper."',
    ],
    ['remove "zookeeper." from the key', '去掉开头的 "zookeeper."'],
  ),
  "stray-line": causeText(
    ['"{key}" has no value, and ZooKeeper ignores it', '"{key}" 没有值，ZooKeeper 会忽略它'],
    ["remove the line, or begin it with #", "删掉这一行，或在行首加 #"],
  ),
  "key-missing": causeText(
    ["{key} is not set", "没有设置 {key}"],
    ["add a line such as {example}", "加一行，例如 {example}"],
  ),
  "needs-key": causeText(
    ["{key} works only together with {other}", "{key} 必须和 {other} 一起用"],
    ["add such a line, or remove {key}", "加上这样一行，或者删掉 {key}"],
  ),
  "not-a-number": causeText(
    [
      '{key} is "{value}", which is not a whole number that ZooKeeper can read',
      '{key} 是 "{value}"，不是 ZooKeeper 能读的整数',
    ],
    ["write only digits, without a unit", "只写数字，不带单位"],
  ),
  "not-a-boolean": causeText(
    ['{key} is "{value}", which is neither true nor false', '{key} 是 "{value}"，既不是 true 也不是 false'],
    ["write true or false", "写 true 或 false"],
  ),
  zero: causeText(["{key} must not be 0", "{key} 不能是 0"], ["write a number above 0", "写一个大于 0 的数"]),
  "peer-type": causeText(
    ['peerType is "{value}"', 'peerType 是 "{value}"'],
    ["write participant or observer", "写 participant 或 observer"],
  ),
  "election-algorithm": causeText(
    [
      "electionAlg is {value}, but ZooKeeper 3.6 and later know only 3",
      "electionAlg 是 {value}，但 ZooKeeper 3.6 起只支持 3",
    ],
    ["remove the line", "删掉这一行"],
  ),
  "session-timeouts": causeText(
    [
      "minSessionTimeout ({min}) is above maxSessionTimeout ({max})",
      "minSessionTimeout（{min}）大于 maxSessionTimeout（{max}）",
    ],
    [
      "change one of them; their defaults are 2 and 20 times tickTime",
      "改其中一个；它们的默认值是 tickTime 的 2 倍和 20 倍",
    ],
  ),
  "server-id": causeText(
    ['{key} has no number after "server."', '{key} 的 "server." 后面不是数字'],
    ["write the server's number, as in server.1", "写服务器的编号，例如 server.1"],
  ),
  "server-form": causeText(
    [
      '{key} is "{value}", which is not host:quorumPort:electionPort',
      '{key} 是 "{value}"，不符合 host:quorumPort:electionPort 的格式',
    ],
    [
      "write it like server.1=node1:2888:3888; a port for clients may follow after a semicolon",
      "写成 server.1=node1:2888:3888 这样；客户端端口可以写在分号后面",
    ],
  ),
  "server-space": causeText(
    [
      "the line of {key} ends with a space, and ZooKeeper takes it for a part of the port",
      "{key} 这一行末尾有空格，ZooKeeper 把它当成了端口的一部分",
    ],
    ["remove the space at the end of the line", "删掉行尾的空格"],
  ),
  "server-ports": causeText(
    ["{key} has the same port for followers and for elections", "{key} 的同步端口和选举端口相同"],
    ["write two different ports, such as 2888:3888", "写两个不同的端口，例如 2888:3888"],
  ),
  "several-addresses": causeText(
    [
      "{key} has several addresses. ZooKeeper refuses that unless Java gets -Dzookeeper.multiAddress.enabled=true",
      "{key} 有多个地址；除非给 Java 加上 -Dzookeeper.multiAddress.enabled=true，否则 ZooKeeper 会拒绝",
    ],
    ["start the server with this option, or keep one address", "用这个选项启动服务器，或者只留一个地址"],
  ),
  "address-twice": causeText(
    [
      "{key} uses {address}, which another line uses too. Only one of them can listen there",
      "{key} 用了 {address}，另一行也用了它；只有一个能在那里监听",
    ],
    ["give each use its own port", "每种用途各用一个端口"],
  ),
  "admin-port": causeText(
    [
      "the AdminServer also listens on port {value}, if its jars are there",
      "如果有 AdminServer 的 jar，它也会监听端口 {value}",
    ],
    ["set admin.serverPort to another port", "把 admin.serverPort 设成别的端口"],
  ),
  "own-address": causeText(
    [
      "{key} is {value}, which must be an address of the server's machine",
      "{key} 是 {value}，它必须是服务器所在机器的地址",
    ],
    ["use the file on that machine, or remove the line", "在那台机器上使用这个文件，或者删掉这一行"],
  ),
  "dynamic-and-static": causeText(
    ["{key} may not stand beside dynamicConfigFile", "{key} 不能和 dynamicConfigFile 同时出现"],
    ["move the line into that file, or remove dynamicConfigFile", "把这一行移到那个文件里，或者删掉 dynamicConfigFile"],
  ),
  groups: causeText(
    [
      "{key} turns on groups, but they do not list each voting server exactly once",
      "{key} 启用了分组，但不是每个有投票权的服务器都恰好属于一个组",
    ],
    [
      "write lines such as group.1=1:2:3, or remove all group and weight lines",
      "写成 group.1=1:2:3 这样，或者删掉所有 group 和 weight 行",
    ],
  ),
  "no-servers": causeText(
    [
      "standaloneEnabled is false, but no line server.N names a voting server",
      "standaloneEnabled 是 false，但没有 server.N 行列出有投票权的服务器",
    ],
    ["add the lines server.N, or remove standaloneEnabled", "加上 server.N 行，或者删掉 standaloneEnabled"],
  ),
  "lone-server": causeText(
    [
      "{key} is the only server, so ZooKeeper ignores the line and runs standalone",
      "{key} 是唯一的服务器，所以 ZooKeeper 会忽略这一行，以单机模式运行",
    ],
    ["remove the line, or add the other servers of the ensemble", "删掉这一行，或者加上集群里的其他服务器"],
  ),
  "template-host": causeText(
    [
      "{key} has {variable}, a variable of a template. No server finds a host by that name",
      "{key} 里的 {variable} 是模板的变量；没有服务器能按这个名字找到主机",
    ],
    ["replace it with the real host, then check the file again", "换成真正的主机名，然后再检查一次"],
  ),
  "only-observers": causeText(
    ["the file has observers, but fewer than two voting servers", "文件里有 observer，但有投票权的服务器不到两个"],
    ["remove :observer from more of the lines server.N", "去掉更多 server.N 行里的 :observer"],
  ),
  myid: causeText(
    [
      "a server of an ensemble starts only if {file} holds its number. This machine has no such file",
      "集群里的服务器只有在 {file} 里写着自己的编号时才能启动；本机没有这个文件",
    ],
    [
      "on each server, write the N of its line server.N into that file",
      "在每台服务器上，把它那一行 server.N 的 N 写进这个文件",
    ],
  ),
  "myid-text": causeText(
    ["the first line of {file} is {value}, but it may have only digits", "{file} 的第一行是 {value}，但这里只能有数字"],
    ["remove everything else from it, also spaces", "删掉其他所有字符，包括空格"],
  ),
  "myid-unlisted": causeText(
    [
      "{file} holds {value}, but there is no line server.{value}",
      "{file} 里写的是 {value}，但没有 server.{value} 这一行",
    ],
    ["correct the number, or add the line", "改正编号，或者加上这一行"],
  ),
  "client-ports": causeText(
    [
      "clientPort is {value}, but the server's own line server.{id} names the port {port} for clients",
      "clientPort 是 {value}，但本服务器的 server.{id} 行写的客户端端口是 {port}",
    ],
    ["remove the line clientPort", "删掉 clientPort 这一行"],
  ),
  "no-snapshot": causeText(
    [
      "{folder} has logs, but no snapshot. ZooKeeper 3.4 often leaves a folder so, and later versions refuse it",
      "{folder} 里有日志，却没有快照；ZooKeeper 3.4 留下的文件夹常常是这样，之后的版本会拒绝它",
    ],
    [
      "if ZooKeeper 3.4 wrote it, add the line snapshot.trust.empty=true until a snapshot is there; else put the snapshots back",
      "如果是 ZooKeeper 3.4 写的，加上 snapshot.trust.empty=true，直到有了快照再删掉；否则把快照放回去",
    ],
  ),
};
