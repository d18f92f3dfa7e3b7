/** Lets a submission that specifies no location for a state inherit the recorded location. This code is pure. */
import { type Conf, stateKeys } from "../../topology/index.ts";
import type { StateIdentity } from "./compare.ts";
import { configKey, homeVariable, providerKey } from "./state-address.ts";
import type { StateSpec } from "./state-spec.ts";

/**
 * Returns the settings that select the state's recorded location and format, with passwords redacted. Keys in `named`,
 * which the user set for the topology or the component, are omitted.
 */
export function inheritStateConf(state: StateSpec, named: Conf, recorded: StateIdentity): Conf {
  const { address, database, form } = recorded;
  if (address === null) return {};
  const provider = state.kind === "bolt" ? inheritProvider(state, named, address) : {};
  const isSameAddress = state.address === address || Object.keys(provider).length > 0;
  const conf = {
    ...provider,
    ...(isSameAddress && database !== address && { [stateKeys.database]: database }),
    ...(state.kind === "bolt" && state.form !== form && { [stateKeys.changelog]: form === "changelog" }),
  };
  return Object.fromEntries(Object.entries(conf).filter(([key]) => !(key in named)));
}

function inheritProvider(state: StateSpec, named: Conf, address: string): Conf {
  const provider = address.startsWith("sqlite:") ? "sqlite" : "redis";
  const namesOtherProvider = providerKey in named && state.address?.startsWith(provider) !== true;
  if (state.address === address || namesOtherProvider || configKey in named) return {};
  return { [providerKey]: provider, ...(!address.includes(homeVariable) && { [configKey]: address }) };
}
