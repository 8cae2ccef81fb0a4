import { useState } from "preact/hooks";
import type { Item } from "../../../tasks/form/items.ts";
import { words } from "../../../tasks/form/words.ts";
import { itemKey } from "../../../tasks/task.ts";
import { AccountCheck, accountDiffers } from "./AccountCheck.tsx";
import { Delivered } from "./Delivered.tsx";

/** Optional comparisons with the user's own records. They outlive the form, so that the review can repeat a mismatch. */
export function useChecks() {
  const [accounts, setAccounts] = useState<Readonly<Record<string, string>>>({});
  const [warnings, setWarnings] = useState<Readonly<Record<string, string>>>({});
  return {
    fields: (item: Item) => (
      <>
        <AccountCheck
          item={item}
          text={accounts[item.id] ?? ""}
          onText={(text) => setAccounts({ ...accounts, [item.id]: text })}
        />
        {item.delivery && (
          <Delivered
            of={item.delivery}
            isFolder={item.isFolder}
            onWarning={(text) => setWarnings((all) => ({ ...all, [itemKey(item)]: text }))}
          />
        )}
      </>
    ),
    warning: (item: Item) =>
      accountDiffers(item, accounts[item.id]) ? words().accountCheck.differs : warnings[itemKey(item)],
  };
}
