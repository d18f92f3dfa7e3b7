/** The static diagrams of the book's chapters on ZooKeeper. runs.ts draws the figures of simulated runs. */
import { arrow, box, type Colour, figure, line, type Say, text } from "./shapes.ts";

export const zooKeeperFigures: Readonly<Record<string, (say: Say) => string>> = {
  znodes: (say) => {
    const branches: [name: string, children: string[], fill: Colour, note: string][] = [
      ["storms", ["word-count-1"], "blue", say("persistent", "持久节点")],
      ["assignments", ["word-count-1"], "blue", say("persistent", "持久节点")],
      ["supervisors", ["a81f…"], "green", say("ephemeral", "临时节点")],
      [
        "leader-lock",
        ["…latch-0000000000", "…latch-0000000001"],
        "yellow",
        say("ephemeral,\nsequential", "临时顺序节点"),
      ],
    ];
    return figure(
      245,
      box(15, 15, 90, 34, "/storm"),
      branches.flatMap(([name, children, fill, note], n) => [
        line(`M105 32H125V${32 + n * 45}H145`),
        box(145, 15 + n * 45, 120, 34, name),
        ...children.flatMap((child, m) => [
          line(`M265 ${32 + n * 45}H285v${m * 45}H305`),
          box(305, 15 + (n + m) * 45, 180, 34, child, fill),
        ]),
        text(500, 32 + n * 45 + (children.length - 1) * 22, note, "start"),
      ]),
    );
  },

  lock: (say) =>
    figure(
      250,
      box(275, 10, 90, 34, "/lock"),
      ["A", "B", "C"].flatMap((client, n) => {
        const x = 25 + n * 220;
        const state = n === 0 ? say("holds the lock", "持有锁") : say("waits", "等待");
        return [
          line(`M320 44L${x + 75} 85`),
          box(x, 85, 150, 36, `n-000000000${n}`, "yellow"),
          arrow(`M${x + 90} 185V121`),
          text(x + 98, 170, say("created", "创建"), "start"),
          box(x, 185, 150, 50, `${say("client", "客户端")} ${client}\n${state}`, n === 0 ? "green" : "grey"),
          ...(n === 0
            ? []
            : [
                arrow(`M${x + 20} 185L${x - 85} 121`, "link", "dashed"),
                text(x - 30, 140, say("watches", "监听"), "start", "link"),
              ]),
        ];
      }),
    ),

  quorums: (say) =>
    figure(
      175,
      [1, 2, 3, 4, 5].map((n) => box(n * 120 - 85, 65, 90, 44, `zk${n}`, n === 3 ? "yellow" : "grey")),
      [
        line("M35 55V42H365V55", "link", ' stroke-width="2.5"'),
        text(200, 25, say("a quorum has the write on disk", "过半的服务器把写入存到了磁盘上"), "middle", "link"),
      ],
      [
        line("M275 119V132H605V119", "red", ' stroke-width="2.5"'),
        text(440, 150, say("a quorum elects the next leader", "过半的服务器选出下一个 leader"), "middle", "red"),
      ],
    ),
};
