import { isOrganisationCode } from "circula/internal";
import type { ComponentChildren } from "preact";
import { Banner } from "../components/Banner.tsx";
import { ErrorCode } from "../components/ErrorCode.tsx";
import { EnglishDetail } from "../components/errors/EnglishDetail.tsx";
import { splitAtIds, useExplain } from "../components/errors/explain.ts";
import { forCustomers } from "../components/errors/for_customers.ts";
import { outcomeOf, remedyFor } from "../components/errors/outcome.ts";
import type { Reported } from "../components/errors/types.ts";
import { UserText } from "../components/UserText.tsx";
import { language } from "../language.ts";
import { Organisation } from "../ledger/NameLinks.tsx";
import { isObjectId, subjectAddress } from "../ledger/subject_address.ts";
import { ExchangeContact } from "../portal/Operator.tsx";
import { nameIn, type ProvenState } from "./review/proven.ts";
import { Party } from "./review/Summary.tsx";
import { words } from "./words.ts";

interface Props extends Reported {
  readonly code: string;
  readonly state: ProvenState;
  readonly actions?: ComponentChildren;
}

/** The cause of a refusal, and its fix. */
export function Refusal({ code, detail, message, state, actions }: Props) {
  const say = words();
  const explain = useExplain();
  if (!explain) return null;
  const known = outcomeOf(code);
  const {
    cause,
    remedy = remedyFor(code),
    original,
  } = explain({ code, detail: detail || known?.cause, message });
  return (
    <div class="refusal">
      <Banner tone="down" title={known?.[language()] ?? say.results.refused.title} actions={actions}>
        <p>
          {splitAtIds(cause).map((part) =>
            isObjectId(part) ? (
              <a href={subjectAddress(part)} target="_blank" rel="noopener">
                <UserText text={nameIn(state, part) ?? part} />
              </a>
            ) : isOrganisationCode(part) && !nameIn(state, part) ? (
              <Organisation oid={part} />
            ) : (
              <Party oid={part} state={state} />
            ),
          )}
        </p>
        <p>{forCustomers(remedy)}</p>
        {(code === "E_TYPE" || code === "E_BANK") && <ExchangeContact />}
        <ErrorCode code={code} />
        <EnglishDetail text={original} />
      </Banner>
    </div>
  );
}
