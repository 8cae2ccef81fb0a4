// A proxy on loopback that passes each response of a node through a function.
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders, type IncomingMessage, request } from "node:http";
import { buffer } from "node:stream/consumers";

/** A node serves only requests that name its own port, so the proxy uses that port on a second loopback address. */
export const proxyHost = "127.0.0.2";

export interface Reply {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: Buffer;
}

export interface Exchange {
  /** "GET /v1/status?x=1" */
  readonly target: string;
  readonly reply: Reply;
}

export type Tamper = (exchange: Exchange) => Reply;

export const honestly: Tamper = ({ reply }) => reply;

export interface Proxy {
  readonly url: string;
  /** Runs `client`, and returns its result and the responses that it received. */
  during<T>(tamper: Tamper, client: () => Promise<T>): Promise<{ result: T; traffic: Exchange[] }>;
  close(): void;
}

async function forward(node: string, incoming: IncomingMessage): Promise<Reply> {
  // A session is bound to the Host header, so it passes unchanged.
  const { "accept-encoding": _, ...headers } = incoming.headers;
  const response = await new Promise<IncomingMessage>((done, fail) => {
    const options = { method: incoming.method, path: incoming.url, headers, agent: false };
    incoming.pipe(request(node, options, done).on("error", fail));
  });
  const { "content-length": __, "transfer-encoding": ___, connection, ...kept } = response.headers;
  return { status: response.statusCode ?? 0, headers: kept, body: await buffer(response) };
}

export async function startProxy(node: string): Promise<Proxy> {
  let current = { tamper: honestly, traffic: [] as Exchange[] };
  const server = createServer(async (incoming, outgoing) => {
    const { tamper, traffic } = current;
    const target = `${incoming.method} ${incoming.url}`;
    let reply = await forward(node, incoming).catch(() => undefined);
    if (!reply) return outgoing.destroy();
    // A node that alters the web UI's own code can display anything; verify.html exists for that case.
    // Status 401 only makes a client sign in and ask again.
    if (/^\w+ \/(v1\/|checkpoint|tile\/|readyz)/.test(target) && reply.status !== 401) {
      reply = tamper({ target, reply });
      traffic.push({ target, reply });
    }
    return outgoing.writeHead(reply.status, reply.headers).end(reply.body);
  });
  // An idle connection could otherwise close just as a client reuses it.
  server.keepAliveTimeout = 0;
  const { port } = new URL(node);
  await once(server.listen(Number(port), proxyHost), "listening");
  return {
    url: `http://${proxyHost}:${port}`,
    async during(tamper, client) {
      current = { tamper, traffic: [] };
      const { traffic } = current;
      try {
        return { result: await client(), traffic: [...traffic] };
      } finally {
        current = { tamper: honestly, traffic: [] };
      }
    },
    close() {
      server.close().closeAllConnections();
    },
  };
}
