/** Stands between a Java program's submissions and nimbus, because only the program knows its topologies. */
import type { Connection } from "../../../java/index.ts";
import { serviceTitles } from "../../../services/index.ts";
import {
  canReplace,
  overwrittenRowsError,
  prepareCluster,
  type ReplaceFilter,
  type Replacement,
  requireOwnGroups,
  type SubmitContext,
  validateReplacement,
} from "../../submit/index.ts";
import type { JavaEvent } from "./events.ts";
import type { JavaProvision } from "./map-services.ts";

export class SubmissionGate {
  readonly #context: SubmitContext<JavaEvent>;
  readonly #replace: ReplaceFilter | undefined;
  readonly #usesKafka: boolean;
  /** Null once it is committed. */
  #provision: JavaProvision | null;
  #hasUsedMysql = false;
  #failure: { readonly error: unknown } | null = null;

  constructor(
    context: SubmitContext<JavaEvent>,
    replace: ReplaceFilter | undefined,
    provision: JavaProvision | null,
    usesKafka = false,
  ) {
    this.#usesKafka = usesKafka;
    this.#context = context;
    this.#replace = replace;
    this.#provision = provision;
  }

  /** False if the program may talk to nimbus directly. */
  get isNeeded(): boolean {
    return this.#replace !== undefined || this.#provision !== null || this.#usesKafka;
  }

  noteConnection({ server, failure }: Connection): void {
    this.#hasUsedMysql ||= server === serviceTitles.mysql && failure === null;
  }

  async isNameAllowed(name: string): Promise<boolean> {
    const { client } = this.#context;
    return (await canReplace(client, name, this.#replace)) || client.calls.isTopologyNameAllowed({ name });
  }

  /** Validates the topology, and only then kills the old one and changes the services. */
  async admit(submitted: Replacement): Promise<void> {
    const { client } = this.#context;
    const { name } = submitted;
    const provision = this.#provision;
    const replaces = await canReplace(client, name, this.#replace);
    // If the name is taken, nimbus rejects the topology itself.
    if (!replaces && !(await client.calls.isTopologyNameAllowed({ name }))) return;
    if (replaces || provision !== null) await validateReplacement(client, submitted);
    try {
      await requireOwnGroups(client.calls, name, submitted.topology);
      if (provision?.changesTables === true && this.#hasUsedMysql) throw provision.usedByMainError();
      if (provision?.overwritten && this.#mayResume(submitted))
        throw overwrittenRowsError(provision.overwritten, "java");
      this.#provision = null;
      await prepareCluster(this.#context, { name, replaces }, provision);
    } catch (error) {
      this.#failure = { error };
      throw error;
    }
  }

  /** Throws the error that kept a valid topology from being submitted. The program has seen it as an exception. */
  throwFailure(): void {
    if (this.#failure !== null) throw this.#failure.error;
  }

  /** Keeps the new tables of a program that has not failed and has submitted nothing, such as a data generator. */
  async keepNewTables(): Promise<void> {
    if (this.#provision?.changesTables === false) await this.#provision.commit(async () => {});
  }

  /** Kafka's consumers and Trident store their positions. Other spouts usually start again when they open. */
  #mayResume({ topology }: Replacement): boolean {
    return this.#usesKafka || [...topology.spouts.keys()].some((id) => id.startsWith("$mastercoord"));
  }
}
