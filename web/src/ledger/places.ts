// Provinces of GB/T 2260 and sections of GB/T 4754, by which regulators supervise. Codes say it without them.

import { language } from "../language.ts";

type Names = Readonly<Record<string, readonly [string, string]>>;

const provinces: Names = {
  11: ["Beijing", "北京市"],
  12: ["Tianjin", "天津市"],
  13: ["Hebei", "河北省"],
  14: ["Shanxi", "山西省"],
  15: ["Inner Mongolia", "内蒙古自治区"],
  21: ["Liaoning", "辽宁省"],
  22: ["Jilin", "吉林省"],
  23: ["Heilongjiang", "黑龙江省"],
  31: ["Shanghai", "上海市"],
  32: ["Jiangsu", "江苏省"],
  33: ["Zhejiang", "浙江省"],
  34: ["Anhui", "安徽省"],
  35: ["Fujian", "福建省"],
  36: ["Jiangxi", "江西省"],
  37: ["Shandong", "山东省"],
  41: ["Henan", "河南省"],
  42: ["Hubei", "湖北省"],
  43: ["Hunan", "湖南省"],
  44: ["Guangdong", "广东省"],
  45: ["Guangxi", "广西壮族自治区"],
  46: ["Hainan", "海南省"],
  50: ["Chongqing", "重庆市"],
  51: ["Sichuan", "四川省"],
  52: ["Guizhou", "贵州省"],
  53: ["Yunnan", "云南省"],
  54: ["Xizang", "西藏自治区"],
  61: ["Shaanxi", "陕西省"],
  62: ["Gansu", "甘肃省"],
  63: ["Qinghai", "青海省"],
  64: ["Ningxia", "宁夏回族自治区"],
  65: ["Xinjiang", "新疆维吾尔自治区"],
  71: ["Taiwan", "台湾省"],
  81: ["Hong Kong", "香港特别行政区"],
  82: ["Macao", "澳门特别行政区"],
};

const sections: Names = {
  A: ["agriculture, forestry and fishing", "农、林、牧、渔业"],
  B: ["mining", "采矿业"],
  C: ["manufacturing", "制造业"],
  D: ["electricity, heat, gas and water", "电力、热力、燃气及水生产和供应业"],
  E: ["construction", "建筑业"],
  F: ["wholesale and retail", "批发和零售业"],
  G: ["transport, storage and post", "交通运输、仓储和邮政业"],
  H: ["hotels and catering", "住宿和餐饮业"],
  I: ["software and information technology", "信息传输、软件和信息技术服务业"],
  J: ["finance", "金融业"],
  K: ["real estate", "房地产业"],
  L: ["leasing and business services", "租赁和商务服务业"],
  M: ["research and technical services", "科学研究和技术服务业"],
  N: ["water, environment and public facilities", "水利、环境和公共设施管理业"],
  O: ["household and repair services", "居民服务、修理和其他服务业"],
  P: ["education", "教育"],
  Q: ["health and social work", "卫生和社会工作"],
  R: ["culture, sports and entertainment", "文化、体育和娱乐业"],
  S: ["public administration and social organisations", "公共管理、社会保障和社会组织"],
  T: ["international organisations", "国际组织"],
};

/** "Fujian, 350200"; a province's own code is not repeated. Empty for the whole country. */
export function regionName(code: string): string {
  return named(provinces[code.slice(0, 2)], code, /^\d\d(0000)?$/.test(code));
}

/** "finance, J66". Empty for all industries. */
export function industryName(code: string): string {
  return named(sections[code.slice(0, 1)], code, code.length === 1);
}

function named(names: readonly [string, string] | undefined, code: string, isWhole: boolean): string {
  const name = names?.[language() === "zh" ? 1 : 0];
  if (!name) return code;
  return isWhole ? name : `${name}${language() === "zh" ? "，" : ", "}${code}`;
}

export const provinceCodes = () => Object.keys(provinces);
export const industryCodes = () => Object.keys(sections);

/** Without the code of a city or a division, which only regulators need. */
export const provinceName = (code: string) =>
  provinces[code.slice(0, 2)] ? regionName(code.slice(0, 2)) : code;
export const sectorName = (code: string) =>
  sections[code.slice(0, 1)] ? industryName(code.slice(0, 1)) : code;
