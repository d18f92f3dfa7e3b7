/** The last section of bench/RESULTS.md, around the plots that `npm run bench -- growth --write` draws. */

export const growthSection: string = `## How costs grow

\`npm run bench -- growth --write\` draws these plots in a run of its own. Both axes are logarithmic, so a cost that grows in
proportion is a straight line.

In the first three, tracked numbers pass through a chain of bolts in one process, with at most a thousand pending. \`throughput\`
counts executed tuples, and \`start\` is the time until the spouts are open. More executors find fewer tuples at each turn, and the
state of thousands of tasks no longer fits the processor's cache.

![By executors](../docs/growth/executors.svg)

![By tasks](../docs/growth/tasks.svg)

![By bolts in a line](../docs/growth/components.svg)

Workers share two cores, each with a spout and two bolts of its own:

![By workers](../docs/growth/workers.svg)

A real cluster gets one small topology after another, each with its own worker. \`submit\` is the time of the last one:

![By topologies](../docs/growth/topologies.svg)

The real daemons run on simulated machines, and one round of scheduling places all topologies. The time runs from the submission
until every assignment is written, and \`scheduler\` is the decision alone:

![By topologies and supervisors](../docs/growth/scheduling.svg)`;
