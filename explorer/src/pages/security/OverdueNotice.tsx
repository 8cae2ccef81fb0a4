import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { type Duty, loadDuties } from "../../ledger/security/duties.ts";
import { type Loaded, useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

export const useOverdueDuties = () => useLoaded((signal) => loadDuties(["overdue"], signal), []);

export function OverdueNotice({ of }: { of: Loaded<Duty[]> }) {
  const say = words();
  return (
    <Answer of={of} isPart>
      {({ length }) =>
        length > 0 && (
          <Banner
            tone="overdue"
            title={say.overdueCount(count(length))}
            actions={<Button href={to("security")}>{say.viewDuties}</Button>}
          />
        )
      }
    </Answer>
  );
}
