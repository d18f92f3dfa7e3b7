/**
 * Deliberate ensemble bugs, which the simulation must detect. Each wraps an interface that the quorum code uses, so
 * src/ needs no test hooks.
 */
import { opCode } from "../../../src/platform/wire/zookeeper/index.ts";
import type { Database, Epochs } from "../../../src/zookeeper/server/disk/database.ts";
import type { Role, RoleHost } from "../../../src/zookeeper/server/role.ts";
import type { SeedOptions } from "./run-seed.ts";

export interface PlantedBug {
  readonly name: string;
  readonly options: SeedOptions;
}

export const plantedBugs: readonly PlantedBug[] = [
  { name: "acknowledges before the fsync", options: { wrapDatabase: (_, database) => withoutWaiting(database) } },
  { name: "skips the check of the epoch", options: { wrapDatabase: (_, database) => withoutEpochs(database) } },
  { name: "loses a watch", options: { wrapDatabase: (_, database) => withoutSomeWatches(database) } },
  { name: "commits a request twice", options: { wrapHost: (_, __, host) => withDoubleCommit(host) } },
];

/** Returns the database with some of its methods replaced. */
function overrideDatabase(database: Database, replaced: Partial<Database>): Database {
  return new Proxy(database, {
    get(target, property) {
      const own: unknown = Reflect.get(replaced, property);
      if (own !== undefined) return own;
      const value: unknown = Reflect.get(target, property, target);
      return typeof value === "function" ? value.bind(target) : value;
    },
    set(target, property, value) {
      Reflect.set(property === "advanceTo" ? replaced : target, property, value);
      return true;
    },
  });
}

/** Makes `sync` return before the data is on disk. */
function withoutWaiting(database: Database): Database {
  return overrideDatabase(database, {
    sync: () => {
      void database.sync();
      return Promise.resolve();
    },
  });
}

/** Does not remember accepted epochs, so that every leader's epoch is accepted. */
function withoutEpochs(database: Database): Database {
  const epochs: Epochs = {
    accepted: 0,
    get current() {
      return database.epochs.current;
    },
    setAccepted: () => Promise.resolve(),
    setCurrent: (epoch) => database.epochs.setCurrent(epoch),
  };
  return overrideDatabase(database, { epochs });
}

/** Does not report every fifth change of data to watches. */
function withoutSomeWatches(database: Database): Database {
  const { tree } = database;
  const listen = tree.listen.bind(tree);
  let changes = 0;
  tree.listen = (listener) => {
    if (listener === null) {
      listen(null);
      return;
    }
    listen({
      onCreated: (...change) => listener.onCreated(...change),
      onDeleted: (...change) => listener.onDeleted(...change),
      onDataChanged: (...change) => {
        changes++;
        if (changes % 5 !== 0) listener.onDataChanged(...change);
      },
    });
  };
  return database;
}

/** Forwards every tenth client write twice. */
function withDoubleCommit(host: RoleHost): RoleHost {
  let writes = 0;
  const wrapRole = (role: Role): Role =>
    new Proxy(role, {
      get(target, property) {
        if (property === "submit") {
          return (request: Parameters<Role["submit"]>[0]) => {
            target.submit(request);
            writes++;
            if (request.type === opCode.setData && writes % 10 === 0) target.submit({ ...request, client: null });
          };
        }
        const value: unknown = Reflect.get(target, property, target);
        return typeof value === "function" ? value.bind(target) : value;
      },
    });
  return {
    serve: (role) => host.serve(wrapRole(role)),
    stopServing: (reason) => host.stopServing(reason),
    respond: (request, error) => host.respond(request, error),
    fail: (error) => host.fail(error),
    onSessionExpired: (sessionId, timeoutMs) => host.onSessionExpired(sessionId, timeoutMs),
    commit: (proposal, request) => host.commit(proposal, request),
  };
}
