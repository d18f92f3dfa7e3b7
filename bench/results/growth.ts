/** The last section of bench/RESULTS.md, around the plots that `npm run bench -- growth --write` draws. */

const methods: Readonly<Record<string, string>> = {
  executors:
    "Tracked numbers pass through a chain of bolts in one process. More executors find fewer tuples at each turn.",
  tasks: "The same, with more tasks. The state of thousands of them no longer fits the processor's cache.",
  components: "The same, with a longer chain.",
  workers: "Workers share two cores, each with a spout and two bolts of its own.",
  topologies: "A real cluster gets one small topology after another. `submit` is the time of the last one.",
  scheduling: "On simulated machines, one round places all topologies. `scheduler` is the decision alone.",
};

const rows = Object.entries(methods).map(
  ([name, method]) => `| ${method} | ![By ${name}](../docs/growth/${name}.svg) |`,
);

export const growthSection: string = `## How costs grow

\`npm run bench -- growth --write\` draws these plots in a run of its own. Both axes are logarithmic, so proportional growth is a
straight line. \`throughput\` counts executed tuples with at most a thousand pending, and \`start\` lasts until the spouts are open.

| method | result |
| --- | --- |
${rows.join("\n")}`;
