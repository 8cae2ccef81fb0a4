import { expect, test } from "vitest";
import { chosenFiles } from "../src/hosting/picked.ts";

function pick(...paths: string[]) {
  const fileAt = (path: string) =>
    Object.assign(new File([], path.split("/").at(-1) ?? ""), {
      webkitRelativePath: path.includes("/") ? path : "",
    });
  const { name, files, skipped } = chosenFiles(paths.map(fileAt));
  return { name, paths: [...files.keys()], skipped };
}

test("a directory's contents become the folder, and each hidden name is reported once", () => {
  expect(pick(".out/a.csv", ".out/.git/HEAD", ".out/.git/.x/y", ".out/d/.DS_Store", ".out/d/b.csv")).toEqual({
    name: ".out",
    paths: ["a.csv", "d/b.csv"],
    skipped: [".git", "d/.DS_Store"],
  });
});

test("single files keep their names", () => {
  expect(pick("a.csv", "b.csv")).toEqual({ name: "a.csv", paths: ["a.csv", "b.csv"], skipped: [] });
});
