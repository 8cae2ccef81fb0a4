import { expect, it } from "vitest";
import { connectorOrigin, originInLink, originInProcess } from "../../src/values/connector_origin.ts";

it.each([
  ["data.example.com", "https://data.example.com"],
  ["data.example.com:80", "https://data.example.com:80"],
  ["https://Data.Example.com:8443/circula-connector", "https://data.example.com:8443"],
  ["localhost:8500", "http://localhost:8500"],
  ["http://127.0.0.1:8500/", "http://127.0.0.1:8500"],
  ["https://127.0.0.1:8500", "https://127.0.0.1:8500"],
  ["127.0.0.1.example.com", "https://127.0.0.1.example.com"],
])("reads the address %s", (address, origin) => {
  expect(connectorOrigin(address)).toBe(origin);
});

it.each([
  ["http://data.example.com", "requires https://"],
  ["http://localhost.example.com", "requires https://"],
  ["ftp://localhost", "requires https://"],
  ["https://data.example.com@example.org", "invalid connector address"],
  ["data example.com", "invalid connector address"],
  ["", "invalid connector address"],
])("refuses the address %j", (address, message) => {
  expect(() => connectorOrigin(address)).toThrow(message);
});

it.each([
  ["connector:data.example.com:443", "https://data.example.com"],
  ["connector:127.0.0.1:8500", "http://127.0.0.1:8500"],
  ["connector:data.example.com", undefined],
  ["connector:data.example.com:70000", undefined],
  ["export-batch-1", undefined],
])("reads the process name %s", (name, origin) => {
  expect(originInProcess(name)).toBe(origin);
});

it.each([
  ["https://data.example.com:8443/circula-connector", "https://data.example.com:8443"],
  ["https://data.example.com/contact", undefined],
  ["https://data.example.com/users/circula-connector", undefined],
  ["http://data.example.com/circula-connector", undefined],
  ["", undefined],
])("reads the link %j", (link, origin) => {
  expect(originInLink(link)).toBe(origin);
});
