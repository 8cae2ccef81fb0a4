import { to } from "../address.ts";
import type { Column } from "../components/Table.tsx";
import { words } from "./words.ts";

export function CertificateLink({ number }: { number: string }) {
  return number ? <a href={to("certificate", number)}>{number}</a> : null;
}

export const certificateColumn = <Row,>(get: (row: Row) => string): Column<Row> => ({
  title: words().certificate,
  show: (row) => <CertificateLink number={get(row)} />,
  csv: get,
});
