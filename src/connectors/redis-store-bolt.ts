/** Writes tuples into Redis. Source: RedisStoreBolt and its mapper of storm-redis 2.8. */
import { requireSync } from "../platform/base/index.ts";
import type { Statement } from "../runtime/index.ts";
import type { Tuple } from "../storm/topology/index.ts";
import { missingAdditionalKeyError } from "./errors.ts";
import { DatabaseWriterBolt } from "./writer-bolt.ts";

/** The Redis data types to which `RedisStoreBolt` can write. */
export type RedisDataType = "STRING" | "HASH" | "LIST" | "SET" | "SORTED_SET" | "HYPER_LOG_LOG" | "GEO";

/** The types that keep many entries under one Redis key. The tuple's key names the entry. */
const withAdditionalKey: ReadonlySet<RedisDataType> = new Set(["HASH", "SORTED_SET", "GEO"]);

/**
 * Describes a Redis data type. `additionalKey` is the Redis key of a `HASH`, `SORTED_SET` or `GEO`. Throws
 * SL-REDIS-MAPPER when it is missing.
 *
 * @example
 * new RedisDataTypeDescription("HASH", "wordCount");
 */
export class RedisDataTypeDescription {
  /** The Redis type that the values are stored in. */
  readonly dataType: RedisDataType;
  /** The Redis key that holds all entries. `HASH`, `SORTED_SET` and `GEO` need it. Default: empty. */
  readonly additionalKey: string;

  /**
   * `additionalKey` is the Redis key that holds all entries.
   * Throws SL-REDIS-MAPPER if a `HASH`, `SORTED_SET` or `GEO` has none.
   */
  constructor(dataType: RedisDataType, additionalKey = "") {
    if (additionalKey === "" && withAdditionalKey.has(dataType)) throw missingAdditionalKeyError(dataType);
    this.dataType = dataType;
    this.additionalKey = additionalKey;
  }
}

/** Maps a tuple to a Redis data type, key and value. */
export interface RedisStoreMapper {
  /** Returns the Redis type to write, as in storm-redis. */
  getDataTypeDescription(): RedisDataTypeDescription;
  /** Returns the Redis key; for a `HASH`, `SORTED_SET` or `GEO`, the name of the entry under the additional key. */
  getKeyFromTuple(tuple: Tuple): string;
  /** Returns the value; for a `SORTED_SET` the score, for a `GEO` the text `longitude:latitude`. */
  getValueFromTuple(tuple: Tuple): string;
}

/**
 * Writes a value for each tuple, as in Storm. The address replaces Storm's JedisPoolConfig.
 *
 * @example
 * class CountMapper implements RedisStoreMapper {
 *   getDataTypeDescription() {
 *     return new RedisDataTypeDescription("HASH", "wordCount");
 *   }
 *   getKeyFromTuple(tuple: Tuple) {
 *     return tuple.getStringByField("word");
 *   }
 *   getValueFromTuple(tuple: Tuple) {
 *     return String(tuple.getNumberByField("count"));
 *   }
 * }
 * new RedisStoreBolt("redis://localhost:6379/0", new CountMapper());
 */
export class RedisStoreBolt extends DatabaseWriterBolt {
  private readonly mapper: RedisStoreMapper;

  /** `address` has the form `redis://host:port/0`. `storeMapper` chooses the type, key and value for each tuple. */
  constructor(address: string, storeMapper: RedisStoreMapper) {
    super(address);
    this.mapper = storeMapper;
  }

  protected override convert(tuple: Tuple): readonly Statement[] {
    const { dataType, additionalKey } = requireSync(this.mapper.getDataTypeDescription(), "getDataTypeDescription");
    const key = requireSync(this.mapper.getKeyFromTuple(tuple), "getKeyFromTuple");
    const value = requireSync(this.mapper.getValueFromTuple(tuple), "getValueFromTuple");
    switch (dataType) {
      case "STRING":
        return [["SET", key, value]];
      case "LIST":
        return [["RPUSH", key, value]];
      case "HASH":
        return [["HSET", additionalKey, key, value]];
      case "SET":
        return [["SADD", key, value]];
      case "SORTED_SET":
        return [["ZADD", additionalKey, value, key]];
      case "HYPER_LOG_LOG":
        return [["PFADD", key, value]];
      case "GEO":
        return [["GEOADD", additionalKey, ...value.split(":"), key]];
    }
  }
}
