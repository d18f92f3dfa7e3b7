/** Sends requests as a browser does for a foreign page. No HTTP port of storm-lab may answer them. */
import assert from "node:assert/strict";
import { get } from "node:http";
import { deadline, timeouts } from "../kit/index.ts";

/** `place` is an address with a port. */
export async function assertRefusesOtherPages(place: string, path: string): Promise<void> {
  for (const headers of [{ Host: "elsewhere.example" }, { Origin: "http://elsewhere.example" }])
    assert.equal(await statusOf(place, path, headers), 403, `${place}${path} ${JSON.stringify(headers)}`);
}

function statusOf(place: string, path: string, headers: Readonly<Record<string, string>>): Promise<number | undefined> {
  const [host, port] = place.split(":");
  const status = new Promise<number | undefined>((resolve, reject) => {
    get({ host, port, path, headers, agent: false }, (response) => {
      response.resume();
      resolve(response.statusCode);
    }).on("error", reject);
  });
  return deadline(status, timeouts.process, `an answer of ${place}`);
}
