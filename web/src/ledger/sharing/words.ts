import { inBothLanguages } from "../../language.ts";

export const words = inBothLanguages(
  {
    attributes: {
      unconditional: "Shared unconditionally",
      conditional: "Shared on conditions",
      not_shared: "Not shared",
    },
    statuses: {
      unpublished: "Unpublished",
      published: "Published",
      retired: "Retired",
      in_review: "In review",
      returned: "Returned",
    },
  },
  {
    attributes: { unconditional: "无条件共享", conditional: "有条件共享", not_shared: "不予共享" },
    statuses: {
      unpublished: "未发布",
      published: "已发布",
      retired: "已停用",
      in_review: "审核中",
      returned: "已退回",
    },
  },
);
