import type { Shape } from "circula";
import { inBothLanguages } from "../../language.ts";
import { lookUp } from "../lookup.ts";
import type { Values } from "../model.ts";
import { type Adapter, type Adapters, prominent } from "./completion.ts";

const words = inBothLanguages(
  {
    codeLabel: "Code",
    code: "Your organisation's own identifier. It cannot be changed.",
    attribute:
      "For government departments only. A regulator then reviews the entry. Without an attribute, the entry is published without review and cannot be requested.",
    grade: "1 to 4 for general data, 5 for important data, 6 for core data.",
    needed: "Required with this sharing attribute.",
    revision: "The number of the revision that you have reviewed.",
    asRequested: "Leave empty to grant as requested.",
    grantedRetention:
      "Leave empty to grant as requested. If the request sets no period either, the receiver may keep the data.",
    basis:
      "The document that establishes your department's legal duty. Unless the portal's operator admitted or supervises one of the two departments, also send it to the provider.",
    retention: "Counted from the end of sharing. Leave empty to keep the data.",
    extension: "The deadline can be extended once. Your regulator must also sign.",
  },
  {
    codeLabel: "目录代码",
    code: "本机构自定的代码，不可更改。",
    attribute: "仅限政府部门填写。填写后，条目须经监管机构审核。不填则无需审核即发布，但不能申请共享。",
    grade: "1至4级为一般数据，5级为重要数据，6级为核心数据。",
    needed: "选择此共享属性时必填。",
    revision: "填写已审阅内容的修订号。",
    asRequested: "留空则与申请一致。",
    grantedRetention: "留空则与申请一致；申请也未设定的，需求部门可保留数据。",
    basis: "证明本部门法定职责的文件。如双方部门均不由门户运营方准入或监管，请同时另行发给提供方。",
    retention: "自共享终止时起算。留空则可保留数据。",
    extension: "只能延期一次，须由监管机构共同签署。",
  },
);

function entryContent(operation: string): Adapter {
  const grounds = (attribute: string) => ({
    required: true,
    when: (values: Values) => values[`${operation}.attribute`] === attribute,
  });
  return {
    inputs: () => ({
      code: { caption: words().codeLabel, hint: words().code },
      data_items: prominent,
      attribute: { ...prominent, hint: words().attribute },
      conditions: grounds("conditional"),
      legal_basis: grounds("not_shared"),
      modes: prominent,
      grade: { range: [1, 6], hint: words().grade },
      landing_page: { format: { pattern: /^https?:\/\/\S+$/, example: "https://example.com/data" } },
    }),
    complete(body) {
      const attribute = body.text("attribute");
      if (!attribute) return;
      for (const path of [...(attribute === "not_shared" ? [] : ["modes"]), "grade", "personal_information"])
        if (!body.text(path)) body.refuse(path, words().needed);
    },
  };
}

const review: Adapter = { inputs: () => ({ revision: { ...prominent, hint: words().revision } }) };

export const sharingAdapters: Adapters = {
  "catalogue enter": entryContent("enter"),
  "catalogue change": entryContent("change"),
  "catalogue publish": review,
  "catalogue return": review,
  "share request": {
    inputs: () => ({ basis: { hint: words().basis }, "terms.retention_days": { hint: words().retention } }),
    async prefill(id) {
      const entry = await lookUp<Shape<"CatalogueState">>(id);
      return { terms: { modes: entry?.content?.modes } };
    },
  },
  "share grant": {
    inputs: () =>
      Object.fromEntries(
        ["purposes", "modes", "to_s", "retention_days"].map((name) => [
          `terms.${name}`,
          { ...prominent, hint: name === "retention_days" ? words().grantedRetention : words().asRequested },
        ]),
      ),
  },
  "share extend": { inputs: () => ({ working_days: { range: [1, 250], hint: words().extension } }) },
  "attest use": { inputs: () => ({ "/scope.year": { range: [2000, 9999] } }) },
};
