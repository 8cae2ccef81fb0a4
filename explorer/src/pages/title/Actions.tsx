import type { Holder } from "circula";
import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { isSupervisor } from "../../ledger/access.ts";
import { subjectFields } from "../../ledger/subject_fields.ts";
import { useLoaded } from "../../loaded.ts";
import { TitleOrderButtons } from "../regulatory-orders/buttons.tsx";
import type { Register } from "./register.ts";
import { applicantsOf } from "./register.ts";
import type { Standing } from "./standing.ts";
import { words } from "./words.ts";

interface Props {
  readonly register: Register;
  readonly standing: Standing;
  readonly who: Who;
}

/** Links to the forms that suit the reader's role. The ledger decides whether a record is allowed. */
export function Actions({ register, standing: { state, rights, entries }, who }: Props) {
  const say = words();
  const { id } = register;
  const isReader = ({ oid }: Holder) => oid === who.oid;
  const held = rights.filter(({ holders }) => holders.some(isReader)).map(({ kind }) => kind);
  const isPending = state === "applied" || state === "notice";
  const isOwn = isPending ? applicantsOf(register).includes(who.oid) : held.length > 0;
  // The rights to an operation's resources and products cannot be disposed of, and only its products are sold.
  const operated = useLoaded(
    async (signal) => isOwn && (await subjectFields(`operated/${id}`, signal)) !== undefined,
    [id, isOwn],
  );
  if (operated.value === undefined && !operated.problem) return null;
  const isTradable =
    !(operated.value && register.registered.kind === "asset") &&
    state === "in_force" &&
    entries.reg_orders.length === 0 &&
    !register.inherited?.freeze &&
    register.inherited?.code !== "E_PUBLIC_ASSET";
  const operates = isTradable && held.includes("operation");
  const canDispose = isOwn && isTradable && !operated.value;
  const form = (text: string, kind: string, path: string) => (
    <Button href={to("new", kind, { [path]: id })}>{text}</Button>
  );
  return (
    <div class="actions">
      {(operates || (isPending && isOwn)) && (
        <Button href={to("sell", id)}>{isPending ? say.continueSelling : say.sell}</Button>
      )}
      {canDispose && form(say.transfer, "transfer", "transfer.subject")}
      {canDispose && operates && form(say.license, "licence grant", "grant.subject")}
      {canDispose && register.pledges && form(say.pledge, "pledge open", "open.subject")}
      {isOwn && state === "in_force" && form(say.renew, "title renew", "renew.subject")}
      {isSupervisor(who) ? (
        <Button href={to("case", id)}>{say.openCase}</Button>
      ) : (
        !isOwn &&
        (state === "notice" || state === "in_force") &&
        form(say.object, "objection open", "open.subject")
      )}
      <TitleOrderButtons title={id} activeOrders={entries.reg_orders} who={who} />
    </div>
  );
}
