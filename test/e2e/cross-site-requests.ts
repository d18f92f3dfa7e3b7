/** Sends cross-site browser requests, which every HTTP port of storm-lab must reject. */
import assert from "node:assert/strict";
import { get } from "node:http";
import { timeouts, withDeadline } from "../kit/index.ts";

/** Asserts that the server rejects requests from other sites. `address` must include the port. */
export async function assertRefusesOtherPages(address: string, path: string): Promise<void> {
  for (const headers of [{ Host: "elsewhere.example" }, { Origin: "http://elsewhere.example" }])
    assert.equal(await fetchStatusCode(address, path, headers), 403, `${address}${path} ${JSON.stringify(headers)}`);
}

function fetchStatusCode(
  address: string,
  path: string,
  headers: Readonly<Record<string, string>>,
): Promise<number | undefined> {
  const [host, port] = address.split(":");
  const status = new Promise<number | undefined>((resolve, reject) => {
    get({ host, port, path, headers, agent: false }, (response) => {
      response.resume();
      resolve(response.statusCode);
    }).on("error", reject);
  });
  return withDeadline(status, timeouts.process, `an answer of ${address}`);
}
