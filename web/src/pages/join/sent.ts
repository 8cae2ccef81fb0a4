// A reload discards an applicant's keys. Only the name of their backup file is stored, to lead back to the application.

import { nodeUrls } from "../../connection.ts";

const item = () => `circula-application ${nodeUrls()[0]}`;

export const sentBackup = () => localStorage.getItem(item());

export const rememberSent = (fileName: string) => localStorage.setItem(item(), fileName);

export const forgetSent = () => localStorage.removeItem(item());
