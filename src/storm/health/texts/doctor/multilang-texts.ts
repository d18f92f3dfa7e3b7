/** The texts of findings about components in other languages. */
import type { ProblemText } from "../problem-text.ts";

export const multilangTexts = {
  "SL-DOCTOR-SHELL-PROGRAM": {
    what: { en: "{program} cannot be started: {error}", zh: "无法启动 {program}：{error}" },
    why: {
      en: "the program that runs a component must be on the worker's PATH on every supervisor node",
      zh: "运行组件的程序必须在每个 supervisor 节点上、worker 的 PATH 里",
    },
    hint: {
      en: "install it on those nodes; to try a different program, run `storm-lab doctor multilang FILE -- PROGRAM`",
      zh: "请在这些节点上安装该程序；如需尝试其他程序，请运行 `storm-lab doctor multilang FILE -- PROGRAM`",
    },
  },
  "SL-DOCTOR-SHELL-START": {
    what: {
      en: "{command} exited with {status} before sending its pid",
      zh: "{command} 在发送 pid 之前已退出（{status}）",
    },
    why: {
      en: `the script failed to start, usually because of a missing import: Storm's adapter (storm.py, storm.rb, storm.js) \
is not on the search path`,
      zh: "脚本启动失败，通常是因为导入失败：Storm 的适配文件（storm.py、storm.rb、storm.js）不在搜索路径中",
    },
    hint: {
      en: "put the adapter next to the script in resources/; if the script needs a configuration key, add `-c key=value`",
      zh: "请将适配文件与脚本一起放在 resources/ 中；如果脚本需要某个配置项，请加上 `-c key=value`",
    },
  },
  "SL-DOCTOR-SHELL-PID": {
    what: { en: "{command} sent nothing within {seconds} s", zh: "{command} 在 {seconds} 秒内没有任何输出" },
    why: {
      en: "a worker sends the handshake and waits for the pid, but the script does not read the handshake or does not flush its response",
      zh: "worker 发送握手消息后会等待 pid，但脚本未读取握手消息，或响应仍留在缓冲区中",
    },
    hint: {
      en: 'call the adapter\'s run() at the end of the script; without an adapter, send {"pid": N} and flush',
      zh: '请在脚本末尾调用适配文件的 run()；不使用适配文件时，请发送 {"pid": N} 并 flush',
    },
  },
  "SL-DOCTOR-SHELL-FIRST": {
    what: { en: "{command} sent {text} instead of its pid", zh: "{command} 应该先发送 pid，却发送了 {text}" },
    why: { en: "the first message to a worker must be the pid", zh: "发给 worker 的第一条消息必须是 pid" },
    hint: {
      en: "log, emit and report errors only after sending the pid",
      zh: "请在发送 pid 之后再写日志、emit 或报告错误",
    },
  },
  "SL-DOCTOR-SHELL-END": {
    what: {
      en: '{command} sent {text} without an "end" line after it',
      zh: "{command} 发送了 {text}，但其后缺少“end”行",
    },
    why: {
      en: 'each message is JSON followed by a line containing "end"; without that line, the worker keeps waiting for the rest',
      zh: "每条消息由 JSON 和一行 end 组成；缺少该行时，worker 会一直等待",
    },
    hint: {
      en: 'after each message, write a newline, "end" and another newline, then flush',
      zh: "请在每条消息后依次写入换行符、end 和换行符，然后 flush",
    },
  },
  "SL-DOCTOR-SHELL-NOISE": {
    what: { en: "{command} printed {text} to standard output", zh: "{command} 向标准输出打印了 {text}" },
    why: {
      en: "standard output is reserved for the protocol, so the worker tries to parse the text as a message and crashes",
      zh: "标准输出只能用于协议，worker 会将输出的内容当作消息解析并因此退出",
    },
    hint: {
      en: "print to standard error, or log through the adapter: storm.logInfo(text)",
      zh: "请输出到标准错误，或通过适配文件写日志：storm.logInfo(text)",
    },
  },
  "SL-DOCTOR-SHELL-PID-FILE": {
    what: { en: "{command} did not create a file named {pid}", zh: "{command} 没有创建名为 {pid} 的文件" },
    why: {
      en: "a supervisor uses this file to find and kill processes that outlive their worker",
      zh: "supervisor 通过该文件查找并杀掉 worker 退出后残留的进程",
    },
    hint: {
      en: "create an empty file named after the pid in the pidDir folder from the handshake",
      zh: "在握手消息的 pidDir 文件夹里创建一个以 pid 命名的空文件",
    },
  },
  "SL-DOCTOR-SHELL-HEARTBEAT": {
    what: {
      en: "{command} did not respond to a heartbeat within {seconds} s",
      zh: "{command} 在 {seconds} 秒内没有应答心跳",
    },
    why: {
      en: "a worker sends a __heartbeat tuple every second and exits if it gets no response within topology.subprocess.timeout.secs",
      zh: "worker 每秒发送一个 __heartbeat tuple；如果在 topology.subprocess.timeout.secs 内未收到响应，worker 就会退出",
    },
    hint: {
      en: 'reply with {"command": "sync"}, as the adapters do, and keep the processing time per tuple short',
      zh: '请像适配文件那样回复 {"command": "sync"}，并避免单个 tuple 的处理时间过长',
    },
  },
  "SL-DOCTOR-SHELL-SYNC": {
    what: { en: "{command} did not reply to {commands} with sync", zh: "{command} 未用 sync 回复 {commands}" },
    why: {
      en: "a worker waits for sync after each command to a spout; Apache Storm waits until the worker is killed",
      zh: "每条发给 spout 的命令之后，worker 都等待 sync；Apache Storm 会一直等，然后结束 worker",
    },
    hint: {
      en: 'send {"command": "sync"} after next, ack, fail, activate and deactivate; with storm.js, override each and call done()',
      zh: '在 next、ack、fail、activate 和 deactivate 之后发送 {"command": "sync"}；用 storm.js 时，覆盖每个方法并调用 done()',
    },
  },
  "SL-DOCTOR-SHELL-ACK": {
    what: {
      en: "{command} did not ack or fail tuple {tuple} within {seconds} s",
      zh: "{command} 在 {seconds} 秒内既没有 ack 也没有 fail tuple {tuple}",
    },
    why: {
      en: "a tuple that is not acked fails after topology.message.timeout.secs, and its spout replays it",
      zh: "没有 ack 的 tuple 会在 topology.message.timeout.secs 之后失败，spout 会重发",
    },
    hint: {
      en: "call storm.ack(tup), or extend BasicBolt, which acks automatically",
      zh: "调用 storm.ack(tup)，或继承会自动 ack 的 BasicBolt",
    },
  },
  "SL-DOCTOR-SHELL-ENDED": {
    what: {
      en: "{command} exited with {status} when it received {message}",
      zh: "{command} 收到 {message} 后以 {status} 退出了",
    },
    why: {
      en: "the script had an uncaught error, so the worker exits and the supervisor restarts it",
      zh: "脚本中有未捕获的错误；worker 会随之退出，然后由 supervisor 重启",
    },
    hint: {
      en: 'fix the script; if it needs a different tuple, pass one with `--tuple "[a, 1]"`',
      zh: '请修复脚本；如果脚本需要其他 tuple，请用 `--tuple "[a, 1]"` 指定',
    },
  },
  "SL-DOCTOR-SHELL-ERROR": {
    what: { en: "{command} reported an error: {error}", zh: "{command} 报告了错误：{error}" },
    why: {
      en: "the error occurred while the component was processing this tuple; the component keeps running, but the tuple fails",
      zh: "组件在处理该 tuple 时出错；组件会继续运行，但该 tuple 会失败",
    },
    hint: {
      en: 'fix the script; if it needs a different tuple, pass one with `--tuple "[a, 1]"`',
      zh: '请修复脚本；如果脚本需要其他 tuple，请用 `--tuple "[a, 1]"` 指定',
    },
  },
  "SL-DOCTOR-SHELL-MESSAGE": {
    what: { en: "{command} sent {text}, which is not valid at this point", zh: "{command} 发送了无效的消息 {text}" },
    why: {
      en: "each tuple may be acked or failed once, and only a pending tuple can be an anchor; anything else crashes the worker",
      zh: "每个 tuple 只能 ack 或 fail 一次，只有尚未结束的才能被锚定；其他情况下 worker 会退出",
    },
    hint: {
      en: "ack or fail each tuple only once, with its id unchanged",
      zh: "每个 tuple 只能 ack 或 fail 一次，且不要修改其 id",
    },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
