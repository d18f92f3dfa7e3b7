/**
 * Checks that the total stays correct through sequences of commands, with a real Redis: on processes, in containers,
 * and with Kafka as the source. The soak draws random ones, also through Apache Storm. STORM_LAB_SEQUENCES selects
 * seeds, or repeats a sequence that has failed (docs/hacking.md). `test:all` has test/e2e/sequences.test.ts instead.
 */
import { test } from "node:test";
import { testSequences } from "../../e2e/sequences/test-sequences.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";
import { type Part, selectSequences } from "../../kit/sequences/sequence.ts";
import { interopSkipped } from "../interop.ts";
import { KafkaBroker } from "../kafka/kafka-broker.ts";
import { ContainerSites, createApacheSite, createKafkaSite, createRedisSite } from "./sequence-sites.ts";

/** Regression cases: sequences that once produced a wrong total or deleted a state. */
const known = [
  "processes bolt sqlite rows 1 savepoint:kill submit:from:database submit:replace",
  "containers bolt sqlite rows 1 submit:replace:from:dead stop:nimbus1 scale:in",
  "containers trident sqlite rows 1 kill scale:in submit",
  "kafka bolt sqlite rows 1 submit:replace:fresh savepoint:kill submit",
];
/** Seed 3 adds a random sequence. */
const usual = ["3", ...known];

const { STORM_LAB_SEQUENCES: selection, STORM_LAB_SEEDS: seeds } = process.env;
const sequences = await selectSequences(selection ?? (seeds === undefined ? usual.join() : `1-${seeds}`));
const listIn = (part: Part) => sequences.filter((sequence) => sequence.part === part);

// `concurrency` matters only in the soak, whose many sequences mostly wait.
if (listIn("processes").length > 0)
  test("the total stays correct on local processes", { skip: interopSkipped, concurrency: 8 }, async (context) => {
    await testSequences(context, listIn("processes"), createRedisSite);
  });

if (listIn("containers").length > 0)
  test("the total stays correct in containers", { skip: interopSkipped }, async (context) => {
    await using sites = await ContainerSites.start();
    await testSequences(context, listIn("containers"), () => sites.create());
  });

if (listIn("apache").length > 0)
  test("the total stays correct on Apache Storm", { skip: interopSkipped, concurrency: 3 }, async (context) => {
    await testSequences(context, listIn("apache"), createApacheSite);
  });

if (listIn("kafka").length > 0)
  test("the total stays correct with Kafka", { skip: interopSkipped, concurrency: 4 }, async (context) => {
    await using folder = await createTemporaryDirectory();
    await using broker = await KafkaBroker.start(folder.path);
    let topics = 0;
    await testSequences(context, listIn("kafka"), () => createKafkaSite(broker.address, `rounds${++topics}`));
  });
