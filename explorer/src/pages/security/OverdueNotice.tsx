import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { loadDuties } from "../../ledger/security/duties.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

export function OverdueNotice() {
  const say = words();
  return (
    <Answer of={useLoaded((signal) => loadDuties(["overdue"], signal), [])} isPart>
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
