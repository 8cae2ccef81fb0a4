// Lets an exchange hand each seller the rows that only the seller can sign.
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Problem } from "../../components/Problem.tsx";
import { upload } from "../../documents/transfer.ts";
import { downloadText } from "../../download.ts";
import { fileDigest } from "../../file_digest.ts";
import { useAttempt } from "../../identity/use_attempt.ts";
import type { TaskSubject } from "../../ledger/deal/next.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { askPortal, type Portal, portals } from "../../portal/client.ts";
import type { PlannedRow } from "./plan.ts";
import { handoverText } from "./rows.ts";
import { ownerOf } from "./sent_rows.ts";
import { words } from "./words.ts";

/** Each row costs its owner a saved sale and a task. */
const maxSentRows = 100;

async function load(rows: readonly PlannedRow[], exchange: string, signal: AbortSignal) {
  const portal = (await portals()).find(({ operator }) => operator === exchange);
  const tasks =
    portal && (await askPortal<{ subjects: TaskSubject<object>[] }>(portal, "/v1/tasks", { signal }));
  const owners = [];
  for (const [oid, own] of Map.groupBy(rows, ownerOf)) {
    if (!oid || !own.some(({ waiting }) => waiting === "owner")) continue;
    const text = handoverText("products", own, oid);
    const file = new File([text], "products.jsonl");
    const digest = await fileDigest(file, { signal });
    const isSent = tasks?.subjects.some(({ subject }) => subject === `import/${digest}`);
    owners.push({ oid, text, file, isSent, portal: own.length <= maxSentRows ? portal : undefined });
  }
  return owners;
}

export function OwnerHandover({ rows, exchange }: { rows: readonly PlannedRow[]; exchange: string }) {
  const say = words().sentRows;
  const owners = useLoaded((signal) => load(rows, exchange, signal), []);
  const { attempt, isBusy, problem } = useAttempt();
  const send = async (portal: Portal, owner: string, file: File) => {
    const { digest } = await upload(portal, { file, audience: "restricted" }, [owner]);
    await askPortal(portal, "/v1/tasks", { json: { action: "import_products", owner, digest } });
    owners.again();
  };
  return (
    <>
      <Answer of={owners} isPart>
        {(all) =>
          all.map(({ oid, text, file, isSent, portal }) => {
            const action = portal ? (
              <Button kind="primary" disabled={isBusy} onClick={() => attempt(() => send(portal, oid, file))}>
                {say.send}
              </Button>
            ) : (
              <Button onClick={() => downloadText(file.name, "application/jsonl", text)}>
                {words().handoverFile}
              </Button>
            );
            const title = <Organisation oid={oid} />;
            return (
              <Banner
                key={oid}
                tone={isSent ? "pending" : "warning"}
                title={title}
                actions={!isSent && action}
              >
                {isSent ? say.waiting : portal ? say.sendHow : say.noPortal(maxSentRows)}
              </Banner>
            );
          })
        }
      </Answer>
      {problem && <Problem problem={problem} />}
    </>
  );
}
