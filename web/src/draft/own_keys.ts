import { pageError } from "../components/errors/explain.ts";
import { type UnlockedKey, unlockedKeys, useUnlockedKeys } from "../identity/keys.ts";
import { useAccount } from "../identity/site/device.ts";
import { words } from "../identity/site/words.ts";

export type OwnKey = Pick<UnlockedKey, "key" | "oid" | "usage" | "fileName" | "seedFor">;

export const useSigningKeys = () => useUnlockedKeys().filter(({ usage }) => usage !== "audit");

/** The keys that sign in <Review>. Those of a site account count while locked, because confirming unlocks them. */
export function useOwnKeys(): OwnKey[] {
  const { oid = "", active = [] } = useAccount() ?? {};
  const inVault = active
    .filter(({ usage }) => usage !== "system")
    .map(({ public_key: key, usage }) => ({
      key,
      oid,
      usage,
      fileName: words().account,
      seedFor(chainId: Uint8Array) {
        const unlocked = unlockedKeys().find((one) => one.key === key);
        if (!unlocked) throw pageError("E_KEY_FILE", words().revoked);
        return unlocked.seedFor(chainId);
      },
    }));
  return [...inVault, ...useSigningKeys().filter(({ key }) => !inVault.some((one) => one.key === key))];
}
