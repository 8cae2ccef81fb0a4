import type { Hosting } from "circula";
import { byteSize, count } from "../../amount.ts";
import { inBothLanguages } from "../../language.ts";
import { moment } from "../../time.ts";

const words = inBothLanguages(
  {
    contents: (files: number, size: string) => `${count(files)} ${files === 1 ? "file" : "files"}, ${size}`,
    revision: (n: number, contents: string, time: string) =>
      `Revision ${n}: ${contents}, published on ${time}`,
  },
  {
    contents: (files, size) => `${count(files)} 个文件，${size}`,
    revision: (n, contents, time) => `修订版 ${n}：${contents}，发布于${time}`,
  },
);

export const contentsText = (files: number, bytes: number) => words().contents(files, byteSize(bytes));

export const revisionText = ({ n, files, bytes, timeS }: NonNullable<Hosting["newest"]>) =>
  words().revision(n, contentsText(files, bytes), moment(timeS * 1000));
