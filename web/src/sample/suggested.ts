import { createContext } from "preact";

/** The data file that the seller has already chosen, from which a sample can be made. */
export const SuggestedTable = createContext<File | undefined>(undefined);

export const isTable = ({ name }: File) => /\.(csv|tsv|txt|xls[xm]?|et|ods)$/i.test(name);
