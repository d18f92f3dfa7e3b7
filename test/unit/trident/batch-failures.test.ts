/** Tests the errors reported for a record that always fails. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FailedException } from "../../../src/index.ts";
import { KafkaTridentSpoutOpaque, TridentTopology, type TridentTuple } from "../../../src/trident/index.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";
import { createRecords, Topic } from "../connectors/fake-topic.ts";

const record = "topic t, partition 0, offset 1; tuple { key: null, value: 'a1' }";
const offsets = "topic t, partition 0, offsets 0 to 2";
const inputsByPlace = {
  "in the source's task": record,
  "in another task": record,
  "after a projection": `${offsets}; tuple { value: 'a1' }`,
  "in a promise": offsets,
};

async function listErrors(place: string, fail: () => void) {
  const cluster = new VirtualCluster();
  new Topic(createRecords([0, 1, 2], "a")).serve(cluster.runtime);
  const topology = new TridentTopology();
  const source = topology.newStream("in", new KafkaTridentSpoutOpaque({ bootstrapServers: "none", topics: ["t"] }));
  const parse = (tuple: TridentTuple) => (tuple.getString(0) === "a1" ? fail() : undefined);
  if (place === "in another task") source.shuffle().each(["value"], parse, ["n"]);
  else if (place === "after a projection") source.project(["value"]).shuffle().each(["value"], parse, ["n"]);
  else if (place === "in a promise") source.each(["value"], async (tuple) => parse(tuple), ["n"]);
  else source.each(["value"], parse, ["n"]);
  await cluster.submit(topology.build());
  await cluster.world.run({ forMs: 20_000 });
  return cluster.errors;
}

describe("a record that always fails is reported once, with advice for Trident", () => {
  for (const [place, input] of Object.entries(inputsByPlace))
    for (const [Thrown, start, named] of [
      [Error, "threw Error: no JSON (batch 1", input],
      // Each replay halves the batch, until it contains only the failing record.
      [
        FailedException,
        "reported FailedException: no JSON (batch 2 keeps failing",
        input.replace("offsets 0 to 2", "offset 1"),
      ],
    ] as const)
      it(`${Thrown.name} ${place}`, async () => {
        const errors = await listErrors(place, () => {
          throw new Thrown("no JSON");
        });
        assert.deepEqual(
          errors.map(({ message }) => message.replace(/^.*?\) /, "")),
          [`${start}; ${named})`],
        );
        assert.match(errors[0]?.hint ?? "", /catch the error and emit nothing/);
      });
});

it("a batch that succeeds at its fifth attempt is not reported as an error", async () => {
  let attempts = 0;
  const errors = await listErrors("in the source's task", () => {
    if (++attempts < 5) throw new FailedException("busy");
  });
  assert.deepEqual([attempts, errors], [5, []]);
});
