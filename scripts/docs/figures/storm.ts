/** The static diagrams of the book's chapters on Storm. runs.ts draws the figures of simulated runs. */
import { arrow, box, dot, figure, group, line, type Say, text } from "./shapes.ts";

export const stormFigures: Readonly<Record<string, (say: Say) => string>> = {
  topology: (say) =>
    figure(
      190,
      [box(20, 70, 110, 50, "lines\nspout", "green"), box(240, 70, 110, 50, "split\nbolt")],
      group(470, 10, 150, 170, "count (bolt)"),
      [box(490, 42, 110, 50, say("instance 1", "实例 1")), box(490, 112, 110, 50, say("instance 2", "实例 2"))],
      [arrow("M130 95H240"), arrow("M350 88L490 67"), arrow("M350 102L490 137")],
      [text(185, 80, '["the cat"]'), text(410, 60, '["the"]'), text(410, 136, '["cat"]')],
      [
        text(185, 160, say("a stream of lines", "由行组成的 stream")),
        text(385, 160, say("a stream of words", "由单词组成的 stream")),
      ],
    ),

  cluster: (say) =>
    figure(
      450,
      [
        box(20, 20, 130, 56, say("your program", "你的程序"), "green"),
        arrow("M150 48H255"),
        text(202, 34, say("submits", "提交")),
      ],
      [box(255, 20, 200, 56, say("nimbus\ndecides what runs where", "nimbus\n决定什么在哪里运行"))],
      [arrow("M355 76V125"), text(365, 100, say("writes the assignment", "写入分配"), "start")],
      [
        group(170, 125, 300, 76, "ZooKeeper", "yellow"),
        ...[0, 1, 2].map((n) => box(182 + n * 95, 155, 86, 34, say(`server ${n + 1}`, `服务器 ${n + 1}`), "ground")),
      ],
      text(320, 222, say("the assignment", "分配")),
      [20, 345].flatMap((x, n) => [
        box(x, 245, 275, 190, "", "grey"),
        text(n === 0 ? x + 10 : x + 265, 260, say(`machine ${n + 1}`, `机器 ${n + 1}`), n === 0 ? "start" : "end"),
        box(x + 15, 275, 245, 36, "supervisor"),
        text(x + 137, 332, say("starts, watches", "启动并监视")),
        ...[15, 145].flatMap((left) => [
          arrow(`M${x + left + (left === 15 ? 45 : 70)} 311V352`),
          box(x + left, 352, 115, 68, say("worker\nspouts, bolts", "worker\nspout 和 bolt"), "green"),
        ]),
      ]),
      [
        arrow("M230 201V275"),
        arrow("M410 201V275"),
        arrow("M280 390H360", "link", "both"),
        text(320, 374, "tuple", "middle", "link"),
      ],
    ),

  "back-pressure": (say) =>
    figure(
      170,
      [
        box(15, 70, 80, 44, "lines", "green"),
        box(270, 70, 80, 44, "split"),
        box(535, 70, 90, 44, say("count\n(slow)", "count\n（慢）")),
      ],
      [125, 385].flatMap((x, n) => [
        arrow(`M${x - (n === 0 ? 30 : 35)} 92H${x}`),
        ...[0, 1, 2, 3, 4].map((place) => box(x + place * 23, 78, 23, 28, "", "yellow")),
        arrow(`M${x + 115} 92H${n === 0 ? 270 : 535}`),
        text(
          x + 57,
          135,
          n === 0 ? say("3. this one fills too", "3. 这个队列也满了") : say("1. the queue is full", "1. 队列满了"),
        ),
      ]),
      [
        arrow("M442 78V48H310V70", "red", "dashed"),
        text(376, 32, say("2. split stops", "2. split 暂停"), "middle", "red"),
      ],
      [
        arrow("M182 78V48H55V70", "red", "dashed"),
        text(118, 32, say("4. the spout stops", "4. spout 暂停"), "middle", "red"),
      ],
    ),

  tasks: (say) =>
    figure(
      235,
      [15, 330].flatMap((x, n) => [
        group(x, 10, 295, 215, say(`worker ${n + 1}: a process`, `worker ${n + 1}：一个进程`)),
        ...[
          ["acker", 1 + n],
          ["count", 3 + 2 * n, 4 + 2 * n],
          [n === 0 ? "lines" : "split", 7 + n],
        ].flatMap(([name, ...tasks], row) => [
          box(x + 10, 42 + row * 60, 275, 52),
          text(x + 20, 68 + row * 60, say(`executor for\n${name}`, `${name} 的\nexecutor`), "start"),
          ...tasks.map((task, place) => box(x + 115 + place * 82, 51 + row * 60, 76, 34, `task ${task}`, "green")),
        ]),
      ]),
    ),

  "tuple-tree": (say) =>
    figure(
      200,
      [
        box(240, 15, 160, 44, 'a  ["hello storm"]', "green"),
        text(415, 37, say("the spout's tuple", "spout 发出的 tuple"), "start"),
      ],
      [arrow("M290 59L200 120"), arrow("M350 59L440 120"), text(320, 100, say("anchored to a", "锚定到 a"))],
      [box(120, 120, 160, 44, 'b  ["hello"]'), box(360, 120, 160, 44, 'c  ["storm"]')],
      text(320, 182, say("The line is done when a, b and c are acked.", "a、b、c 都被 ack，这一行才算处理完。")),
    ),

  batches: (say) =>
    figure(
      190,
      [0, 1, 2].flatMap((n) => {
        const y = 15 + n * 45;
        const start = 80 + n * 40;
        const commit = 260 + n * 115;
        return [
          text(15, y + 16, `txid ${n + 1}`, "start"),
          box(start, y, 180, 32, say("process", "计算")),
          ...(n === 0
            ? []
            : [
                line(`M${start + 180} ${y + 24}H${commit}`),
                text((start + 180 + commit) / 2, y + 12, say("waits", "等待")),
              ]),
          box(commit, y, 115, 32, say("commit", "提交"), "green"),
        ];
      }),
      [arrow("M80 160H620"), text(620, 175, say("time", "时间"), "end")],
    ),

  windows: (say) => {
    const getX = (second: number) => 130 + second * 16;
    const drawWindow = (start: number, y: number) =>
      box(getX(start) + 1, y, 158, 26, `(${start}, ${start + 10}]`, y < 120 ? "blue" : "green");
    return figure(
      215,
      [0, 5, 10, 15, 20, 25, 30].flatMap((second) => [
        line(`M${getX(second)} 45V205`, "grey"),
        text(getX(second), 58, `${second}`),
      ]),
      [arrow("M125 40H630"), text(15, 20, "tuple", "start"), text(15, 58, say("seconds", "时间（秒）"), "start")],
      [1, 4, 8, 12, 16, 27].flatMap((second) => [
        dot(getX(second), 40, "link"),
        text(getX(second), 20, `${second}`, "middle", "link"),
      ]),
      [
        text(15, 98, say("tumbling\nlength 10", "滚动窗口\n长度 10"), "start"),
        ...[0, 10, 20].map((start) => drawWindow(start, 85)),
      ],
      text(15, 168, say("sliding\nlength 10\nslide 5", "滑动窗口\n长度 10\n步长 5"), "start"),
      [0, 5, 10, 15, 20].map((start) => drawWindow(start, start % 10 === 0 ? 140 : 172)),
    );
  },

  watermark: (say) => {
    const times = [1, 4, 12, 8, 16, 7, 27];
    const lag = 5;
    const marks = times.map((_, n) => Math.max(...times.slice(0, n + 1)) - lag);
    const getX = (n: number) => 95 + n * 70;
    const getY = (second: number) => 260 - second * 8;
    return figure(
      335,
      [arrow("M55 305V15"), text(65, 20, say("event time in seconds", "事件时间（秒）"), "start")],
      [arrow("M55 305H625"), text(625, 321, say("order of arrival", "到达顺序"), "end")],
      [0, 10, 20].flatMap((second) => [
        line(`M55 ${getY(second)}H625`, "faint", ' stroke-dasharray="2 4"'),
        text(47, getY(second), `${second}`, "end"),
      ]),
      line(
        `M${getX(0)} ${getY(marks[0] ?? 0)}${marks.map((mark, n) => `V${getY(mark)}H${getX(n + 1)}`).join("")}`,
        "link",
        ' stroke-width="2.5"',
      ),
      text(245, 280, say("watermark = latest time − 5", "水位线 = 最晚的时间 − 5"), "start", "link"),
      times.flatMap((second, n) => {
        const colour = second < (marks[n - 1] ?? 0) ? "red" : "ink";
        const words = colour === "red" ? say(`${second} is late`, `${second} 迟到了`) : `${second}`;
        return [
          dot(getX(n), getY(second), colour),
          text(getX(n) + 9, getY(second) - (second === 8 ? 7 : 0), words, "start", colour),
        ];
      }),
      [
        arrow(`M330 112L${getX(4) - 3} ${getY(10) - 3}`),
        text(325, 112, say("(0, 10] is evaluated", "计算窗口 (0, 10]"), "end"),
      ],
      [
        arrow(`M470 70L${getX(6) - 3} ${getY(20) - 3}`),
        text(465, 68, say("(10, 20] is evaluated", "计算窗口 (10, 20]"), "end"),
      ],
    );
  },

  drpc: (say) =>
    figure(
      300,
      [
        box(20, 15, 110, 44, say("client", "客户端"), "green"),
        box(250, 15, 150, 44, say("DRPC server", "DRPC 服务器"), "yellow"),
      ],
      [
        arrow("M130 30H250"),
        text(190, 17, say("1. call", "1. 调用")),
        arrow("M250 46H130"),
        text(190, 60, say("4. result", "4. 结果")),
      ],
      [
        group(10, 115, 620, 175, "topology"),
        box(25, 145, 130, 40, "DRPCSpout"),
        box(485, 145, 130, 40, "ReturnResults"),
      ],
      [arrow("M290 59V95H120V145"), text(280, 82, say("2. arguments, return info", "2. 参数和返回信息"), "end")],
      [arrow("M550 145V37H400"), text(540, 82, say("3. result, call id", "3. 结果和调用 id"), "end")],
      [
        box(25, 220, 130, 50, "PrepareRequest"),
        box(255, 240, 130, 40, say("your bolts", "你的 bolt"), "green"),
        box(485, 220, 130, 50, "JoinResult"),
      ],
      [arrow("M90 185V220"), arrow("M155 260H255"), arrow("M385 260H485"), arrow("M550 220V185")],
      [arrow("M155 228H485", "link", "dashed"), text(320, 214, say("return info", "返回信息"), "middle", "link")],
    ),

  assignment: (say) =>
    figure(
      335,
      box(220, 10, 200, 50, say("nimbus\n2. schedules", "nimbus\n2. 调度")),
      [
        arrow("M260 110V60"),
        text(250, 85, say("1. reads", "1. 读取"), "end"),
        arrow("M380 60V110"),
        text(390, 85, say("3. writes", "3. 写入"), "start"),
      ],
      [
        group(120, 110, 400, 75, "ZooKeeper", "yellow"),
        ...["/supervisors", "/storms", "/assignments"].map((path, n) =>
          box(132 + n * 128, 140, 120, 34, path, "ground"),
        ),
      ],
      [
        arrow("M170 185V240"),
        arrow("M470 185V240"),
        text(320, 212, say("4. each compares, and starts or stops", "4. 各自比较，然后启动或停止 worker")),
      ],
      [15, 330].flatMap((x, n) => [
        group(x, 240, 295, 88, `supervisor ${n + 1}`),
        ...[0, 1, 2, 3].map((slot) =>
          box(
            x + 9 + slot * 70,
            270,
            66,
            48,
            `${6700 + slot}\n${slot <= n ? "worker" : say("free", "空闲")}`,
            slot <= n ? "green" : "ground",
          ),
        ),
      ]),
    ),

  heartbeats: (say) =>
    figure(
      290,
      [box(40, 15, 170, 44, "nimbus"), box(430, 15, 170, 44, "ZooKeeper", "yellow")],
      [arrow("M430 37H210"), text(320, 23, say("which supervisors are up", "哪些 supervisor 在线"))],
      [
        box(20, 110, 400, 170, "", "grey"),
        text(410, 266, say("one machine", "一台机器"), "end"),
        box(40, 125, 170, 44, "supervisor"),
        box(40, 225, 170, 44, "worker", "green"),
      ],
      [arrow("M125 125V59"), text(135, 85, say("forwards heartbeats", "转发心跳"), "start")],
      [arrow("M125 225V169"), text(135, 197, say("heartbeat file, process exit", "心跳文件、进程退出"), "start")],
      [arrow("M210 147H515V59"), text(525, 100, say("session", "会话"), "start")],
    ),

  recovery: (say) => {
    const rows = [
      {
        name: "Storm",
        again: [4],
        note: say("the spout replays the tuple whose tree failed", "spout 重发失败的那棵树的 tuple"),
      },
      {
        name: "Trident\nSpark",
        again: [4, 5, 6],
        note: say("the batch is computed again", "重新计算整个批次"),
        cuts: [3, 6],
      },
      {
        name: "Flink",
        again: [3, 4, 5, 6, 7, 8],
        note: say("states and sources roll back to the last checkpoint", "状态和数据源退回上一个 checkpoint"),
        cuts: [2],
      },
      {
        name: "Kafka\nStreams",
        again: [4, 5, 6, 7, 8],
        note: say("the task rolls back to its last commit", "task 退回它上一次提交的位置"),
        cuts: [3],
      },
    ];
    return figure(
      305,
      rows.flatMap(({ name, again, note, cuts = [] }, row) => [
        text(20, 33 + row * 74, name, "start"),
        ...[1, 2, 3, 4, 5, 6, 7, 8].map((n) =>
          box(60 + n * 60, 17 + row * 74, 48, 32, `${n}`, again.includes(n) ? "yellow" : "grey"),
        ),
        ...cuts.map((n) => line(`M${114 + n * 60} ${11 + row * 74}v44`, "link", ' stroke-width="3"')),
        text(120, 66 + row * 74, note, "start"),
      ]),
    );
  },
};
