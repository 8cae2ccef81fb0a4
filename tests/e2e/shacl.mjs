// node shacl.mjs SHAPES.ttl... < DATA.nq: prints one line for each violation of the shapes.
import { readFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { Parser, Store } from "n3";
import Validator from "rdf-validate-shacl";

const sh = "http://www.w3.org/ns/shacl#";
const parse = (source) => new Store(new Parser().parse(source));

const data = parse(await text(process.stdin));
for (const file of process.argv.slice(2)) {
  const shapes = parse(readFileSync(file, "utf8"));
  // DCAT-AP's files refer to property shapes that they do not define.
  const references = shapes.getQuads(null, `${sh}property`, null, null);
  shapes.removeQuads(references.filter(({ object }) => !shapes.countQuads(object, `${sh}path`, null, null)));
  for (const { severity, path, focusNode, message } of (await new Validator(shapes).validate(data)).results) {
    if (severity.value === `${sh}Violation`) console.log(path?.value, focusNode.value, message[0]?.value ?? "");
  }
}
