/** Writes docs/dashboard.md. The keys come from the sources. */
import { dashboardKeys, dashboardMessages } from "../src/tui/dashboard/index.ts";

export function renderDashboardPage(): string {
  const keys = dashboardKeys.map(
    ([key, messageKey]) => `| \`${key}\` | ${dashboardMessages[messageKey].en} | ${dashboardMessages[messageKey].zh} |`,
  );
  return `# The dashboard

Made by \`npm run docs\` from the sources.

\`storm-lab dashboard\` shows a cluster live in the terminal. If you have several clusters, choose one with \`--cluster\`. The dashboard
follows the event stream of the [ui daemon](ui.md), and refreshes the open view once a second. When you quit, the cluster stays up.

\`\`\`
 storm-lab › classroom › word-count › graph                              ● live
 1overview 2topologies 3▸graph 4component 5ZooKeeper 6logs 7lab 8class 9events
────────────────────────────────────────────────────────────────────────────────
● ACTIVE   2/2 workers   10 executors   10 tasks   up for 2m 1s
  graph                                             capacity  latency ms  failed
▸ ○ spout  spout  2 executors                                      101.9       0
    └─ shuffle ── 378/s ──▶ split
  ✗ split  bolt  3 executors                           0.912         1.1       0
    └─ fields ── 12.3k/s ──▶ count
\`\`\`

## Marks

- \`●\` leads or runs. For a bolt, the capacity is 0.8 or more.
- \`◐\` does not run as usual. For a bolt, the capacity is 0.5 or more.
- \`○\` stands by. For a bolt, the capacity is below 0.5.
- \`✗\` is gone, silent or failing.

In the overview, \`■6700\` is a slot whose worker sends heartbeats. \`✗6700\` is a slot whose worker is silent, and \`□\` is a free
slot. If there are many slots, the overview counts them: \`■×48 □×12\`.

## Keys

| key | in English | in Chinese |
|---|---|---|
${keys.join("\n")}

You can click a view, or a key in the last line or in the help. Click a row once to select it, and again to open it. The wheel scrolls.
\`M\` turns the mouse off, so that you can select text.

\`/\` shows only the rows with the words that you type. \`esc\` then shows all rows again, and keeps your row selected. \`x\` saves all
rows of the view as text or JSON, in the folder where you started the dashboard. \`x\` can also record the screen as an asciicast
(\`asciinema play FILE\`). Press \`x\` again to stop recording.

\`o\` shows the [results](topologies.md#results) of the selected topology: what its tasks publish, as tables or bars, and the last lines
that they have printed.

View 7 shows your current [lab](labs.md), and checks its step every two seconds. \`enter\` puts the step's command on the command line,
\`h\` shows a hint, and \`n\` goes on. Type a digit to make your prediction. In other views, \`7✓\` shows that the step is done. Commands
run in the lab's folder. \`!\` opens a shell there, for your editor; \`exit\` returns to the dashboard.

View 8 shows the [class](class.md) that this machine serves. \`enter\` shows a student's progress through the lab. If you have joined a
class, the view shows your own row.

Each action runs a storm-lab command. The line above the keys and view 9 show the command, its result and its output. To confirm \`kill\`,
\`rebalance\`, \`activate\` or \`deactivate\`, type the name of the topology. \`:\` runs any command. The menu of \`f\` fills in a
\`storm-lab fault\` command, which you can edit before it runs.

## Terminals

80×24 is enough. \`--theme dark|light|plain\`, NO_COLOR and \`--ascii\` choose the look. Every colour has a mark beside it. Without a
terminal, or if TERM is \`dumb\`, the dashboard prints the cluster's status as plain lines whenever it changes. \`--read-only\` refuses
every command that changes something. The dashboard restores the terminal when it ends. Only after \`kill -9\` do you have to type
\`reset\`.
`;
}
