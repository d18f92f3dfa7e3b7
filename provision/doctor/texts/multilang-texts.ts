/** The texts of findings about components in other languages. */
import type { DoctorText } from "./doctor-text.ts";

export const multilangTexts = {
  "SL-DOCTOR-SHELL-PROGRAM": {
    what: { en: "{program} cannot be started: {error}", zh: "无法启动 {program}：{error}" },
    why: {
      en: "the program that runs a component must be on the PATH of the worker, on each supervisor's node",
      zh: "运行组件的程序必须在每个 supervisor 节点上、worker 的 PATH 里",
    },
    hint: {
      en: "install it there; to try another one: storm-lab doctor multilang FILE -- PROGRAM",
      zh: "在那里安装它；想试另一个程序：storm-lab doctor multilang FILE -- PROGRAM",
    },
  },
  "SL-DOCTOR-SHELL-START": {
    what: {
      en: "{command} exited with {status} before it sent its pid",
      zh: "{command} 还没有发送自己的 pid 就以 {status} 退出了",
    },
    why: {
      en: "it failed to start, usually on a missing import: Storm's adapter (storm.py, storm.rb, storm.js) is not on the search path",
      zh: "启动时出错，多半是缺少 import：Storm 的适配文件（storm.py、storm.rb、storm.js）不会自动加入搜索路径",
    },
    hint: {
      en: "put the adapter beside the script, in resources/; if the script needs a key of the conf, add: -c key=value",
      zh: "把适配文件放在脚本旁边的 resources/ 里；如果缺少 conf 里的某个键，用 -c 键=值 给出",
    },
  },
  "SL-DOCTOR-SHELL-PID": {
    what: { en: "{command} sent nothing within {seconds} s", zh: "{command} 在 {seconds} 秒内没有任何输出" },
    why: {
      en: "a worker sends the handshake and waits for the pid: the script does not read it, or its response stays in a buffer",
      zh: "worker 发送握手消息后等待 pid：脚本没有读它，或回答留在缓冲区里",
    },
    hint: {
      en: 'call run() of the adapter at the end of the script; without an adapter, send {"pid": N} and flush',
      zh: '在脚本末尾调用适配文件的 run()；没有适配文件时，回答 {"pid": N} 并 flush',
    },
  },
  "SL-DOCTOR-SHELL-FIRST": {
    what: { en: "{command} sent {text} instead of its pid", zh: "{command} 应该先发送 pid，却发送了 {text}" },
    why: { en: "the first message to a worker must be the pid", zh: "发给 worker 的第一条消息必须是 pid" },
    hint: { en: "log, emit and report errors only after sending the pid", zh: "在它之后再写日志、emit 和报告错误" },
  },
  "SL-DOCTOR-SHELL-END": {
    what: { en: '{command} sent {text}, and no line "end" after it', zh: '{command} 发送了 {text}，后面没有 "end" 行' },
    why: {
      en: "a message is JSON and then a line with the word end; without that the worker waits for the rest of it",
      zh: "一条消息是 JSON，再加一行 end；没有这一行，worker 会一直等",
    },
    hint: {
      en: "after each message write a newline, the word end and another newline; then flush",
      zh: "每条消息后写换行、end、换行，并 flush",
    },
  },
  "SL-DOCTOR-SHELL-NOISE": {
    what: { en: "{command} printed {text} to standard output", zh: "{command} 向标准输出打印了 {text}" },
    why: {
      en: "standard output belongs to the protocol: the worker tries to read the text as a message, and dies",
      zh: "标准输出属于协议：worker 会把打印的内容当成消息，然后退出",
    },
    hint: {
      en: "print to standard error, or log through the adapter: storm.logInfo(text)",
      zh: "打印到标准错误，或用适配文件写日志：storm.logInfo(文本)",
    },
  },
  "SL-DOCTOR-SHELL-PID-FILE": {
    what: { en: "{command} did not create a file named {pid}", zh: "{command} 没有创建名为 {pid} 的文件" },
    why: {
      en: "a supervisor uses this file to find and kill processes that outlive their worker",
      zh: "supervisor 靠它找到 worker 退出后还在运行的进程，并结束它们",
    },
    hint: {
      en: "create an empty file, named after the pid, in the folder that the handshake calls pidDir",
      zh: "在握手消息的 pidDir 文件夹里创建一个以 pid 命名的空文件",
    },
  },
  "SL-DOCTOR-SHELL-HEARTBEAT": {
    what: {
      en: "{command} did not answer a heartbeat within {seconds} s",
      zh: "{command} 在 {seconds} 秒内没有应答心跳",
    },
    why: {
      en: "a worker sends a __heartbeat tuple every second, and exits if it gets no response within topology.subprocess.timeout.secs",
      zh: "worker 每秒发送一个 __heartbeat stream 的 tuple；超过 topology.subprocess.timeout.secs 没有回答就会退出",
    },
    hint: {
      en: 'answer it with {"command": "sync"}, as the adapters do, and let no tuple take too long',
      zh: '像适配文件那样回答 {"command": "sync"}，并且不要让一个 tuple 处理太久',
    },
  },
  "SL-DOCTOR-SHELL-SYNC": {
    what: { en: "{command} did not answer {commands} with sync", zh: "{command} 没有用 sync 回答 {commands}" },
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
      en: "{command} neither acked nor failed the tuple {tuple} within {seconds} s",
      zh: "{command} 在 {seconds} 秒内既没有 ack 也没有 fail tuple {tuple}",
    },
    why: {
      en: "a tuple that is not acked fails after topology.message.timeout.secs, and its spout emits it again",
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
      en: "the script had an uncaught error: the worker exits with it, and the supervisor restarts the worker",
      zh: "没有捕获的错误：worker 会随进程一起退出，supervisor 再启动它",
    },
    hint: {
      en: 'correct the script; if it needs another tuple, give one: --tuple "[a, 1]"',
      zh: '改好脚本；如果它需要别的 tuple，用 --tuple "[a, 1]" 给出',
    },
  },
  "SL-DOCTOR-SHELL-ERROR": {
    what: { en: "{command} reported an error: {error}", zh: "{command} 报告了错误：{error}" },
    why: {
      en: "the error occurred while the component processed this tuple; the component continues, and the tuple fails",
      zh: "组件处理这个 tuple 时遇到的；它会继续运行，tuple 会失败",
    },
    hint: {
      en: 'correct the script; if it needs another tuple, give one: --tuple "[a, 1]"',
      zh: '改好脚本；如果它需要别的 tuple，用 --tuple "[a, 1]" 给出',
    },
  },
  "SL-DOCTOR-SHELL-MESSAGE": {
    what: { en: "{command} sent {text}, which is not valid at this point", zh: "{command} 发送了无效的消息 {text}" },
    why: {
      en: "each tuple may be acked or failed once, and only a pending tuple can be an anchor; anything else crashes the worker",
      zh: "每个 tuple 只能 ack 或 fail 一次，只有尚未结束的才能被锚定；其他情况下 worker 会退出",
    },
    hint: { en: "ack or fail each tuple only once, with its id unchanged", zh: "把 tuple 的 id 原样返回，只返回一次" },
  },
} as const satisfies Readonly<Record<string, DoctorText>>;
