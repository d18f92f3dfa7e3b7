/**
 * Imitates Apache Storm's blob store as callers see it.
 * A key exists as soon as an upload begins, and has its content when the upload ends.
 */
import type { Handlers } from "../../src/network/rpc/index.ts";
import { KeyAlreadyExistsException, KeyNotFoundException, type Nimbus } from "../../src/platform/wire/thrift/index.ts";

export class ApacheBlobs {
  readonly reservedKeys = new Set<string>();
  readonly contents = new Map<string, Uint8Array>();
  readonly #uploads = new Map<string, { readonly key: string; readonly chunks: Uint8Array[] }>();

  readonly handlers: Handlers<typeof Nimbus.methods> = {
    beginBlobDownload: ({ key }) => {
      const found = this.contents.get(key);
      if (found !== undefined) return { version: 1, session: "down", data_size: found.length };
      if (this.reservedKeys.has(key)) throw new Error("java.io.FileNotFoundException");
      throw KeyNotFoundException.error({ msg: key });
    },
    beginCreateBlob: ({ key }) => {
      if (this.reservedKeys.has(key)) throw KeyAlreadyExistsException.error({ msg: key });
      this.reservedKeys.add(key);
      return this.#begin(key);
    },
    beginUpdateBlob: ({ key }) => this.#begin(key),
    uploadBlobChunk: ({ session, chunk }) => {
      this.#uploads.get(session)?.chunks.push(Buffer.from(chunk));
    },
    finishBlobUpload: ({ session }) => {
      const { key = "", chunks = [] } = this.#uploads.get(session) ?? {};
      this.contents.set(key, Buffer.concat(chunks));
    },
  };

  #begin(key: string): string {
    const session = `upload ${this.#uploads.size}`;
    this.#uploads.set(session, { key, chunks: [] });
    return session;
  }
}
