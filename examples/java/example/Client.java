package example;

import static example.Formats.HEX;
import static example.Formats.SUITE;
import static example.Formats.concat;
import static example.Formats.envelopeStatement;
import static example.Formats.leafHash;
import static java.nio.charset.StandardCharsets.UTF_8;

import circula.ledger.proto.EnvelopeOuterClass.Envelope;
import circula.ledger.proto.EnvelopeOuterClass.EnvelopeSignature;
import circula.ledger.proto.EnvelopeOuterClass.Record;
import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;

/** A minimal client for a node's HTTP API (docs/reference/api.md). */
final class Client {
  record Change(String kind, String id, long version, JsonObject value) {}
  record Page(List<Change> changes, long after, String reader) {}

  private record Challenge(String chainId, String nonce, String expiresMs) {}
  private record Claim(String key, String nonce, String expiresMs, String origin, String signature) {}
  private record Session(String token, String oid) {}
  private record Clock(String clock, long ledgerTimeMs) {}
  private record Outcome(String code, String detail) {}
  private record Submission(String status, String statusHref, List<Outcome> records) {}
  private record Problem(String code, String detail, String remedy) {}

  private static final long WAIT_MS = 60_000;
  private static final long RECORD_LIFETIME_MS = 600_000;
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Gson JSON =
      new GsonBuilder().setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES).create();

  private final HttpClient http = HttpClient.newHttpClient();
  private final String origin;
  private final byte[] chainId;
  private final RecordKey key;
  private Session session;

  Client(String url, byte[] chainId, RecordKey key) {
    this.origin = url.replaceFirst("/$", "");
    this.chainId = chainId;
    this.key = key;
  }

  /** Opens a session for one hour, and returns the id of the key's organisation. */
  String signIn() throws IOException, InterruptedException, GeneralSecurityException {
    Challenge challenge = get("/v1/session/challenge", Challenge.class);
    if (!challenge.chainId().equals(HEX.formatHex(chainId))) {
      throw new IOException(
          "the node serves another chain, " + challenge.chainId() + "; check the URL and the policy");
    }
    // Sign our own origin, not the challenge's, so that this node cannot replay the signature to another.
    byte[] originBytes = origin.getBytes(UTF_8);
    var fields = ByteBuffer.allocate(2 + originBytes.length + 32 + 8);
    fields.putShort((short) originBytes.length).put(originBytes);
    fields.put(HEX.parseHex(challenge.nonce())).putLong(Long.parseLong(challenge.expiresMs()));
    byte[] signature = key.sign(concat("circula/v1/session\n".getBytes(UTF_8), chainId, fields.array()));
    var claim = new Claim(HEX.formatHex(key.publicKey()), challenge.nonce(), challenge.expiresMs(), origin,
        HEX.formatHex(signature));
    session = post("/v1/session", "application/json", JSON.toJson(claim).getBytes(UTF_8), Session.class);
    return session.oid();
  }

  /** Signs and submits one record, waits until it is final, and returns its id. */
  String submit(int type, int version, ByteString body)
      throws IOException, InterruptedException, GeneralSecurityException {
    ByteString record = newRecord().setType(type).setVersion(version).setBody(body).build().toByteString();
    byte[] recordId = leafHash(record.toByteArray()); // also the Merkle root of an envelope with one record
    var signature = EnvelopeSignature.newBuilder()
                        .setPublicKey(ByteString.copyFrom(key.publicKey()))
                        .setSignature(ByteString.copyFrom(key.sign(envelopeStatement(chainId, 1, recordId))));
    var envelope = Envelope.newBuilder().setSuite(SUITE).addRecords(record).addSignatures(signature).build();

    String path = "/v1/records?timeout_ms=" + WAIT_MS;
    Submission result = post(path, "application/octet-stream", envelope.toByteArray(), Submission.class);
    if (!result.status().equals("final")) {
      throw new IOException(
          "the record is not final yet; poll " + result.statusHref() + " instead of signing it again");
    }
    // A record that fails is logged too, so the HTTP status does not show its outcome.
    Outcome outcome = result.records().get(0);
    if (!outcome.code().equals("E_OK")) {
      throw new IOException("the record failed with " + outcome.code() + ": " + outcome.detail());
    }
    return HEX.formatHex(recordId);
  }

  String receipt(String recordId) throws IOException, InterruptedException {
    return send("/v1/records/" + recordId + "/receipt", HttpRequest.newBuilder());
  }

  long latestCursor() throws IOException, InterruptedException {
    return get("/v1/changes?after=latest", Page.class).after();
  }

  /** Waits for the next page of changes. To resume later, store its cursor with its changes. */
  Page changes(long after) throws IOException, InterruptedException {
    Page page = get("/v1/changes?after=" + after + "&wait_ms=" + WAIT_MS, Page.class);
    if (page.reader() == null) {
      throw new IOException("the session has ended; sign in again and resume after " + after);
    }
    return page;
  }

  private Record.Builder newRecord() throws IOException, InterruptedException {
    Clock clock = get("/v1/clock", Clock.class);
    long nowMs = clock.clock().equals("scripted") ? clock.ledgerTimeMs() : System.currentTimeMillis();
    byte[] nonce = new byte[16];
    RANDOM.nextBytes(nonce);
    return Record.newBuilder()
        .setAuthor(ByteString.copyFrom(key.publicKey()))
        .setCreatedAtMs(nowMs)
        .setExpiresAtMs(nowMs + RECORD_LIFETIME_MS)
        .setNonce(ByteString.copyFrom(nonce));
  }

  private <T> T get(String path, Class<T> type) throws IOException, InterruptedException {
    return JSON.fromJson(send(path, HttpRequest.newBuilder()), type);
  }

  private <T> T post(String path, String contentType, byte[] body, Class<T> type)
      throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder().header("Content-Type", contentType);
    return JSON.fromJson(send(path, request.POST(BodyPublishers.ofByteArray(body))), type);
  }

  private String send(String path, HttpRequest.Builder request) throws IOException, InterruptedException {
    request.uri(URI.create(origin + path)).timeout(Duration.ofMillis(2 * WAIT_MS));
    if (session != null) request.header("Authorization", "Bearer " + session.token());
    var response = http.send(request.build(), BodyHandlers.ofString(UTF_8));
    if (response.statusCode() < 300) return response.body();
    if (!response.headers().firstValue("Content-Type").orElse("").startsWith("application/problem+json")) {
      throw new IOException(response.uri() + " returned HTTP " + response.statusCode());
    }
    Problem problem = JSON.fromJson(response.body(), Problem.class);
    throw new IOException(problem.code() + ": " + problem.detail() + ". " + problem.remedy());
  }
}
