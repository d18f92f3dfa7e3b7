/** Networks in access lists: `10.0.0.0/8`, or an address alone. */
import { BlockList, isIPv4, isIPv6 } from "node:net";
import { normalizeAddress } from "../addresses.ts";

/** Returns a function that tells whether an address belongs to the network. Returns null if the text is invalid. */
export function parseSubnet(text: string): ((address: string) => boolean) | null {
  const [, address = "", bits] = /^([^/%]+)(?:\/(\d{1,3}))?$/.exec(normalizeAddress(text)) ?? [];
  const family = isIPv4(address) ? "ipv4" : "ipv6";
  const bitsMax = family === "ipv4" ? 32 : 128;
  const prefix = Number(bits ?? bitsMax);
  if ((family === "ipv6" && !isIPv6(address)) || prefix > bitsMax) return null;
  const list = new BlockList();
  list.addSubnet(address, prefix, family);
  return (other) =>
    isIPv4(normalizeAddress(other)) === (family === "ipv4") && list.check(normalizeAddress(other), family);
}
