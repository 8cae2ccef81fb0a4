import { lazy } from "../components/lazy.tsx";
import type { RecordFormProps } from "./FormFlow.tsx";

const FormFlow = lazy(() => import("./FormFlow.tsx"));

/** The form for any kind of record, followed by its review. */
export const RecordForm = (props: RecordFormProps) => <FormFlow key={props.kind} {...props} />;
