/**
 * Manages the generated password with which a cluster's daemons and clients authenticate to ZooKeeper. It is stored in
 * each storm.yaml under Storm's standard keys. The ZooKeeper servers have its digest as their superuser, so it gives
 * access to every znode.
 */
import { createHash } from "node:crypto";
import type { Random } from "../../src/runtime/index.ts";
import { computeDigestId } from "../../src/zookeeper/index.ts";
import type { ClusterLayout } from "./layout.ts";

const payloadKey = "storm.zookeeper.auth.payload";

/**
 * Adds the secret to the layout: from cluster.yaml, else from the existing storm.yaml text `clientYaml`, else random.
 */
export function withSecret(layout: ClusterLayout, clientYaml: string | null, random: Random): ClusterLayout {
  const own = layout.spec.storm[payloadKey];
  const generateSecret = () => `storm:${Buffer.from(random.bytes(secretBytes)).toString("hex")}`;
  const secret = typeof own === "string" ? own : (readSecret(clientYaml) ?? generateSecret());
  return { ...layout, secret, ensemble: { ...layout.ensemble, superDigest: computeDigestId(secret) } };
}

/** Returns true if cluster.yaml sets the password, which may then change, or be the same for a whole class. */
export function hasChosenSecret({ storm }: ClusterLayout["spec"]): boolean {
  return typeof storm[payloadKey] === "string";
}

/** Returns the `user:password` in a storm.yaml that `up` has written. Null means that it has none. */
export function readSecret(yaml: string | null): string | null {
  return /^storm\.zookeeper\.auth\.payload: "([^"\\]+)"$/m.exec(yaml ?? "")?.[1] ?? null;
}

/**
 * Gives Apache's workers the cluster's ZooKeeper password, because they check the root znode, which only nimbus's
 * identity may read. Source: AclEnforcement and ZKStateStorage of Storm 2.8.
 */
function buildApacheWorkerAuthConf(secret: string): Readonly<Record<string, string>> {
  return {
    "storm.zookeeper.superACL": `digest:${computeDigestId(secret)}`,
    "storm.zookeeper.topology.auth.scheme": "digest",
    "storm.zookeeper.topology.auth.payload": secret,
  };
}

const secretBytes = 16;
const idCharacters = 16;

/**
 * Derives the public cluster id from the secret, so that every machine that adopts the cluster computes the same id.
 */
export function computeClusterId(secret: string): string {
  return createHash("sha256").update(`cluster id ${secret}`).digest("hex").slice(0, idCharacters);
}

export function buildAuthConf({ spec, secret }: ClusterLayout): Readonly<Record<string, string>> {
  if (secret === null) return {};
  return {
    "storm.zookeeper.auth.scheme": "digest",
    [payloadKey]: secret,
    ...(spec.engine === "apache-storm" ? buildApacheWorkerAuthConf(secret) : {}),
  };
}
