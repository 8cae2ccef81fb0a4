// The Import page. `circula import --check` confirms that the ledger contains what the command would have written.
import { copyFileSync, readFileSync } from "node:fs";
import { toHex } from "circula";
import { describe, expect, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, slowMachineMs } from "../browser.ts";
import { importFixture } from "./importing.ts";
import { submitKeys } from "./people.ts";
import { openPage } from "./tasks.ts";

describe.skipIf(!program || !chromiumPath)("import (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  const { pathOf, run, upToDate, write, importer, oid, url, chainId } = importFixture();

  test("a dropped file shows all its problems, and imports with fixes and an assigned column", async () => {
    const { page, check, press, shows, sign, sees } = await importer("provider", "catalogue");
    const lines = [
      "Inventory",
      "Ours,Name,Summary,Grade",
      "A,<b>Roads</b>,Ask li@mail.example,1",
      `B,${"long ".repeat(70)},,`,
      "C,Ports,,sometimes",
      "D,Rail,,",
      "D,Trams,,",
    ];
    await sees("drop it on this page");
    await page.waitForFunction((text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "entries.csv"));
      return !dispatchEvent(new DragEvent("drop", { dataTransfer, cancelable: true }));
    }, lines.join("\n"));
    await page.getByLabel("Column for Code").selectOption("1. Ours");
    expect(await barriers(page)).toEqual([]);
    await press("Check rows");
    await sees("looks like an email address");
    expect(await page.getByRole("table", { name: "Problems" }).locator("tbody tr").allTextContents()).toEqual(
      [
        /^3Summary.*Remove it/,
        /^4Name.*300 bytes/,
        /^5Grade.*Use one of/,
        /^6-7Ours"D" identifies more than one row/,
      ].map((text) => expect.stringMatching(text)),
    );
    await page.getByText("Mask contact details").click();
    await shows("Ready to sign", "1");
    await page.getByText("Shorten texts").click();
    await shows("Ready to sign", "2");
    expect(await page.locator(".confirmation").count()).toBe(0);
    await page.getByText("Skip the rows").click();
    await page.locator(".record-summary", { hasText: "<b>Roads</b>" }).waitFor();
    await page.locator(".facts div", { hasText: "Left out (With problems)Rows 5-7" }).waitFor();
    await sees('"li@mail.example" and any other personal data were replaced');
    expect(await barriers(page)).toEqual([]);
    await sign("Enter in the catalogue");
    await shows("Up to date", "2");
    expect(
      upToDate(
        "provider",
        `catalogue ${write("a.csv", ...lines.slice(0, 4))} --column code=Ours --fix shorten,redact`,
      ),
    ).toBe(2);

    // The corrected file keeps the assigned column.
    await check(write("entries.csv", ...lines.slice(0, 2), "C,Ports,,1"));
    await shows("Ready to sign", "1");
  });

  test("a seller lists its own rows of an exchange's file, which has neither data nor prices", async () => {
    const { page, choose, press, shows, sign, sees, go } = await importer("provider", "products");
    const rows = ["潮位,各港潮位,甲公司,海洋", "潮位,另一份,乙公司,海洋", "风速,各港风速,甲公司,金融业"];
    await choose(write("all.csv", "title,description,company,category", ...rows));
    await page.getByLabel("Default for Price").fill("面议");
    await page.getByLabel("Default for Exchange code").selectOption(oid("exchange-a"));
    await press("Show all fields");
    await page.getByLabel("Default for Security grade").fill("1");
    await page.getByLabel("Default for Personal information").fill("none");
    const owners = write("owners.csv", "Name,Code", `甲公司,${oid("provider")}`, `乙公司,${oid("vendor-b")}`);
    await page.locator("input[type=file]").last().setInputFiles(pathOf(owners));
    await sees("Organisations read: 2");
    await press("Check rows");
    await shows("Ready to sign", "2");
    await sees("marked as only described");
    await sign("Apply for registration");
    await shows("Waiting", "2");

    const line = `products all.csv --owners ${owners} --set exchange=@exchange-a --set price=面议 --set grade=1 --set personal_information=none`;
    run("registrar", `import ${line} -y`);
    await press("Check again");
    await sign("Register revenue agreements");
    await sign("List products");
    await sees("Drafts for the other signers");
    const { drafts } = JSON.parse(run("provider", `import ${line} -y --json --quiet`));
    run("exchange-a", `import sign ${drafts.join(" ")} -y`);
    expect(upToDate("provider", line)).toBe(2);

    await go("#/catalogue?category=海洋");
    await page.locator("a[href^='#/listing/']", { hasText: "潮位" }).click();
    await sees("has not registered this product's data");
    await page.getByRole("link", { name: /ownership/i }).click();
    await page.getByRole("heading", { name: "潮位" }).waitFor();
  });

  test("an inventory without digests is explained, and imports as catalogue entries", async () => {
    const { page, choose, press, shows, sign, sees } = await importer("vendor-b", "assets");
    await choose(
      write(
        "list.csv",
        "数据名称,数据描述,行业,更新频率,数据量,联系人",
        "公交轨迹,车辆位置,交通,每日,2TB,张三",
      ),
    );
    await sees("a fingerprint of its data");
    await page.getByRole("link", { name: "Import as catalogue entries" }).click();
    await page.getByLabel("Column for Code").waitFor();
    await press("Check rows");
    await sign("Enter in the catalogue");
    await shows("Up to date", "1");
    expect(upToDate("vendor-b", "catalogue list.csv --column code=数据名称")).toBe(1);
  });

  test("an interrupted import resumes, and a later one sends only changes", async () => {
    const rows = Array.from({ length: 1002 }, (_, n) =>
      JSON.stringify({ code: `N-${n}`, name: `Entry ${n}` }),
    );
    const first = await importer("merchant", "catalogue");
    let envelopes = 0;
    await first.page.route(/\/v1\/records\?/, (route) =>
      ++envelopes > 1 ? route.abort() : route.continue(),
    );
    await first.check(write("many.jsonl", ...rows));
    await first.sign("Enter in the catalogue");
    await first.sees("Records accepted: 1,000");
    await first.sees("No confirmation yet");
    await first.page.context().close();

    const { check, sign, shows, sees } = await importer("merchant", "catalogue");
    await check(write("many.jsonl", ...rows.slice(1).reverse(), '{"code":"N-0","name":"Renamed"}'));
    await sign("Enter in the catalogue");
    await sign("Submit changes");
    await shows("Up to date", "1,002");
    await sees("Records accepted: 3");
  });

  test("a refusal by the ledger is a problem of its row", async () => {
    const { page, check, shows } = await importer("provider", "catalogue");
    await check(
      write(
        "refused.csv",
        "Code,Name,Sharing,Modes,Grade,Personal",
        "E,Plain",
        "F,Shared,unconditional,api,1,none",
      ),
    );
    await page.locator("tr", { hasText: /^3The ledger refuses this row/ }).waitFor();
    await shows("Ready to sign", "1");
  });

  test("a regulator publishes a department's entries", async () => {
    run("regulator", "submit attest credential @department --for department --document policy.txt --yes");
    write(
      "shared.csv",
      "目录代码,名称,共享类型,共享方式,数据分级,个人信息",
      "JT-1,道路,无条件共享,接口,1级,无",
    );
    run("department", "import catalogue shared.csv -y");
    const { page, choose, press, sign, shows } = await importer("regulator", "catalogue", {
      locale: "zh-CN",
    });
    await choose("shared.csv");
    await page.locator("select[aria-label='“所属机构代码”的默认值']").selectOption(oid("department"));
    await press("检查数据");
    await sign("发布条目");
    await shows("已是最新", "1");
  });

  test("assets and products pass from the provider to the registrar and the exchange", async () => {
    const provider = await importer("provider", "assets");
    const registrar = await importer("registrar", "assets");
    const certify = async (rows: string) => {
      await provider.sign("Apply for registration");
      await registrar.check(await provider.download("Download rows"));
      await registrar.sign("Give public notice");
      await registrar.sign("Issue certificates");
      await registrar.sees(`Records accepted: ${rows}`);
    };
    const template = await provider.download("Download template");
    run("provider", "import assets own.csv --template");
    expect(readFileSync(pathOf(template), "utf8").replaceAll('"', "")).toBe(
      readFileSync(pathOf("own.csv"), "utf8"),
    );
    await provider.choose(template);
    await provider.page.getByLabel("Choose data files").setInputFiles(pathOf(write("roads.csv", "speed")));
    await provider.sees("Files read: 1");
    await provider.press("Check rows");
    await certify("2");
    expect(upToDate("provider", `assets ${template}`)).toBe(1);

    const changed = write("changed.csv", "Title,Summary", "Road sensors,Hourly readings");
    await provider.check(changed);
    await provider.sign("Submit changes");
    await registrar.check(await provider.download("Download rows"));
    await registrar.sign("Approve changes");
    await registrar.shows("Up to date", "1");
    expect(upToDate("provider", `assets ${changed}`)).toBe(1);

    for (const { go, sees } of [provider, registrar]) {
      await go("#/import/products");
      await sees("drop it on this page");
    }
    const products = (price: string) =>
      write(
        "products.csv",
        "Title;Price;Description;Source assets;Exchange",
        ...[`Index;${price}`, "Times;free"].map(
          (start) => `${start};Speeds;Road sensors;${oid("exchange-a")}`,
        ),
      );
    await provider.check(products("1.234,50"));
    await certify("4");
    await provider.press("Check again");
    await provider.sign("Register revenue agreements");
    await provider.sign("List products");
    await provider.shows("Waiting", "2");
    const exchange = await importer("exchange-a", "products");
    await exchange.choose(await provider.download(/^list-/));
    await exchange.page.locator(".facts div", { hasText: /Total of the prices.*1,234\.50/ }).waitFor();
    await exchange.sign("List products");
    await exchange.sees("These drafts have been submitted");

    await provider.check(products("99"));
    await provider.page.locator(".facts div", { hasText: /Total of the prices.*99\.00.CNY/ }).waitFor();
    await provider.sign("Change prices");
    run("exchange-a", `import sign ${await provider.download(/^price-/)} -y`);
    expect(upToDate("provider", "products products.csv")).toBe(2);

    const index = (column: string, value: string) =>
      write("index.csv", `Title,Exchange,${column}`, `Index,${oid("exchange-a")},${value}`);
    await provider.check(index("Description", "Speeds by hour"));
    await provider.sign("Update listing details");
    await exchange.choose(await provider.download(/^describe-/));
    await exchange.sign("Update listing details");
    await exchange.sees("These drafts have been submitted");
    expect(upToDate("provider", "products index.csv")).toBe(1);

    await provider.check(index("Processing", "Median speed"));
    await provider.sign("Register new versions");
    await provider.sees("Needs a new listing");
  });

  test("a refused registration can be repeated on the same day, although its record id is spent", async () => {
    const { check, press, sign, sees, shows } = await importer("vendor-b", "assets");
    await check(write("retry.csv", "Title,Content digest", `Permits,${"12".repeat(32)}`));
    await sees("Records to sign: 1");
    run("regulator", "submit org suspend @vendor-b --reason audit --yes");
    await sign("Apply for registration");
    await shows("With problems", "1");
    run("regulator", "submit org reinstate @vendor-b --yes");
    await press("Check again");
    await sign("Apply for registration");
    await sees("Records accepted: 1");
    await shows("Waiting", "1");
  });

  test.each([
    ["dryrun", "E_REPLAY", "21"],
    ["dryrun", "E_DUPLICATE", "22"],
    ["records", "E_REPLAY", "23"],
    ["records", "E_DUPLICATE", "24"],
  ])("an import that is overtaken at /v1/%s plans again after %s", async (endpoint, code, byte) => {
    const { page, check, sign, shows } = await importer("merchant", "assets");
    const table = (name: string, ...rows: string[]) => write(name, "Title,Content digest,Summary", ...rows);
    const contested = `Race ${byte},${byte.repeat(32)},`;
    const rival = table("rival.csv", contested + (code === "E_REPLAY" ? "" : "Different"));
    const requests = new RegExp(`/v1/${endpoint}\\?`);
    let outcome: unknown;
    await page.route(
      requests,
      async (route) => {
        run("merchant", `import assets ${rival} -y`);
        const response = await route.fetch();
        [outcome] = (await response.json()).records;
        await route.fulfill({ response });
      },
      { times: 1 },
    );
    await check(table("race.csv", contested, `Own ${byte},${byte.padEnd(64, "f")},`));
    await sign("Apply for registration");
    await shows("Waiting", "2");
    expect(outcome).toMatchObject({ code });
    expect(await page.locator(".refusal").count()).toBe(0);
  });

  test("a review that another import has overtaken is not sent", async () => {
    const { check, sign, sees } = await importer("merchant", "assets");
    const assets = (digest: string) =>
      write("twice.csv", "Title,Content digest", `Ships,${digest.repeat(32)}`);
    await check(assets("ab"));
    await sees("Records to sign: 1");
    run("merchant", `import assets ${assets("cd")} -y`);
    await sign("Apply for registration");
    await sees("Another import has registered");
  });

  test("an exchange admits and updates members, and refuses a draft that is not an import", async () => {
    const { check, choose, download, sign, shows, sees } = await importer("exchange-a", "members");
    const code = "91350100M000100Y43";
    run("new", `org init --name New --oid ${code} --kind buyer`);
    run("new", `context set --node ${url()} --chain ${toHex(chainId())}`);
    const { key, possession } = JSON.parse(run("new", `key show officer --possession ${code} --json`));
    await check(
      write(
        "members.csv",
        "Code,Name,Roles,Key,Proof",
        `${code},Example Logistics,buyer,${key},${possession}`,
      ),
    );
    await sign("Admit members");
    await shows("Up to date", "1");

    await check(write("members.csv", "Code,Name", `${code},Example Group`));
    await sign("Update profiles");
    const member = await importer("new", "catalogue", { keys: ["officer"] });
    await member.choose(await download(/^update-/));
    await member.sees("Example Group");
    await member.sign("Update profiles");
    await member.sees("These drafts have been submitted");
    expect(upToDate("exchange-a", "members members.csv")).toBe(1);

    run("exchange-a", "draft approval-policy set --rule contract:5000.00:cdo,finance -o other.json");
    await choose("other.json");
    await sees("not one stage of an import");
  });

  test("a workbook is read as it is displayed, once the user has decided about its hidden rows", async () => {
    const { page, choose, press, sign, shows, sees } = await importer("bank", "deposits", {
      keys: ["finance"],
    });
    const workbook = new URL("../../../tests/vectors/tables/deposits.xlsx", import.meta.url);
    copyFileSync(workbook, pathOf("may.xlsx"));
    await choose("may.xlsx");
    await sees("these rows are hidden or filtered out: 4");
    await page.getByLabel("Hidden rows").selectOption("Leave out");
    await page.getByLabel("Default for Member code").fill(oid("buyer"));
    await page.getByLabel("Default for Exchange code").selectOption(oid("exchange-a"));
    expect(await barriers(page)).toEqual([]);
    await press("Check rows");
    await sees("was applied to column");
    await sees("Skipped (not booked): row 5");
    await sees("15,500.00");
    await sign("Record deposits");
    await shows("Up to date", "2");
    expect(
      upToDate("bank", "deposits may.xlsx --hidden-rows skip --set member=@buyer,exchange=@exchange-a"),
    ).toBe(2);
  });

  test("a bank records deposits, but not those that the node has altered", async () => {
    const { page, check, press, sign, shows, sees } = await importer("bank", "deposits", {
      keys: ["officer"],
    });
    const rows = ['T-1,"1,000.50"', "T-2,20"].map(
      (start) => `${start},2026/5/29,${oid("buyer")},${oid("exchange-a")}`,
    );
    await page.route("**/v1/imports/plan", (route) =>
      route.continue({ postData: route.request().postData()?.replace("20.00", "90.00") ?? "" }),
    );
    await check(write("deposits.csv", "流水号,金额（元）,到账日期,会员代码,交易所代码", ...rows));
    await sees("does not match row 3");
    await page.unrouteAll();
    await press("Check again");
    await sees("1,020.50");
    await sees("None of the required keys is unlocked");
    await page.getByText("By member code").nth(1).waitFor();
    await submitKeys(page, [pathOf("homes/bank/keys/finance.pem")]);
    await sign("Record deposits");
    await shows("Up to date", "2");
    expect(upToDate("bank", "deposits deposits.csv")).toBe(2);
  });

  test("a bank decides once which values mark deposits, and again about a new one", async () => {
    const { page, check, choose, press, sees } = await importer("bank", "deposits", { keys: ["finance"] });
    const statement = (name: string, ...codes: string[]) =>
      write(
        name,
        "流水号,金额,到账日期,会员代码,交易所代码,返回码",
        ...codes.map(
          (code, at) => `${name}${at},${at + 1}00,2026-05-29,${oid("buyer")},${oid("exchange-a")},${code}`,
        ),
      );
    const credits = (total: string) =>
      page.locator(".facts div", { hasText: new RegExp(`Total of the deposits\\D*${total}`) }).waitFor();
    await check(statement("first.csv", "0000", "E4012", "0000"));
    await page.getByLabel('"0000" ×2 = 400.00 CNY').selectOption("Credit these rows");
    await page.getByLabel('"E4012" ×1 = 200.00 CNY').selectOption("Leave them out");
    await press("Save answers");
    await credits("400.00");

    await openPage(page, "#/import/deposits");
    await check(statement("second.csv", "E4012", "0000", "0001"));
    await page.getByLabel('"0001" ×1').selectOption("Credit these rows");
    expect(await page.getByRole("button", { name: "This column does not matter" }).count()).toBe(0);
    await press("Save answers");
    await credits("500.00");

    await openPage(page, "#/import/deposits");
    await choose("first.csv");
    await press("Decide again");
    await press("Check rows");
    await sees('"E4012" ×1');
    await press("This column does not matter");
    await credits("600.00");
  });

  test("a reference that may be rounded needs a confirmation", async () => {
    const { page, check, sign, shows, sees } = await importer("bank", "deposits", { keys: ["finance"] });
    const row = `20260529123456700000,75,2026-05-29,Somebody,${oid("buyer")},${oid("exchange-a")}`;
    await check(write("long.csv", "Reference,Amount,Date,Member,Member code,Exchange", row));
    await sees("may have rounded it");
    await sees("The code decides");
    await page.getByText("they are not rounded").click();
    await page.locator(".facts div", { hasText: /Total of the deposits.*75\.00/ }).waitFor();
    await sign("Record deposits");
    await shows("Up to date", "1");
  });
});
