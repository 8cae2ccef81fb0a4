package example;

import static example.Formats.BASE64;
import static example.Formats.HEX;
import static example.Formats.envelopeStatement;
import static example.Formats.isSigned;
import static example.Formats.leafHash;
import static example.Formats.merkleRoot;
import static example.Formats.require;
import static example.Formats.sha256;

import circula.ledger.proto.EnvelopeOuterClass.Record;
import com.google.gson.Gson;
import com.google.gson.annotations.SerializedName;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;

/** Verifies a receipt's inclusion proof and signatures, but not its effects (docs/reference/proofs.md). */
final class Receipt {
  /** The outcome 0 means success. */
  record ProvenRecord(String recordId, long index, int outcome) {
    @Override
    public String toString() {
      return "record " + recordId + " is entry " + index + ", with outcome " + outcome;
    }
  }

  private record Signature(String key, String signature) {}
  private record Envelope(int records, List<String> path, List<Signature> signatures) {}
  private record Contents(String format, String entry, String record, Envelope envelope,
      @SerializedName("tlog_proof") String tlogProof) {}

  /** A record's log entry (docs/reference/formats.md, section 7). */
  private record Entry(int outcome, int position, byte[] envelopeId, byte[] recordId, int effects) {
    static Entry parse(byte[] bytes) throws GeneralSecurityException {
      require(bytes.length == 140 && bytes[0] == 1 && bytes[1] == 1, "the entry is not a record entry");
      var fields = ByteBuffer.wrap(bytes); // getChar reads an unsigned 16-bit number
      return new Entry(fields.getChar(2), fields.getChar(8), Arrays.copyOfRange(bytes, 10, 42),
          Arrays.copyOfRange(bytes, 74, 106), fields.getChar(106));
    }
  }

  private Receipt() {}

  static ProvenRecord verify(String json, Policy policy) throws GeneralSecurityException {
    try {
      return verify(new Gson().fromJson(json, Contents.class), policy);
    } catch (InvalidProtocolBufferException | RuntimeException error) {
      throw new GeneralSecurityException("malformed receipt: " + error.getMessage(), error);
    }
  }

  private static ProvenRecord verify(Contents receipt, Policy policy)
      throws GeneralSecurityException, InvalidProtocolBufferException {
    require("circula-receipt-1".equals(receipt.format()), "the file is not a circula-receipt-1");
    byte[] entryBytes = BASE64.decode(receipt.entry());
    byte[] record = BASE64.decode(receipt.record());
    Entry entry = Entry.parse(entryBytes);
    require(entry.effects() > 0, "the entry did not decide the record's outcome"); // a replay, for example
    require(Arrays.equals(leafHash(record), entry.recordId()), "the record does not match the entry");
    long index = verifyInclusion(entryBytes, receipt.tlogProof(), policy);

    Envelope envelope = receipt.envelope();
    byte[] root = merkleRoot(entry.recordId(), entry.position(), envelope.records(), decode(envelope.path()));
    byte[] statement = envelopeStatement(policy.chainId(), envelope.records(), root);
    require(Arrays.equals(sha256(statement), entry.envelopeId()), "the envelope does not match the entry");
    verifySignatures(Record.parseFrom(record), statement, envelope);
    return new ProvenRecord(HEX.formatHex(entry.recordId()), index, entry.outcome());
  }

  /** Returns the entry's index in the log. */
  private static long verifyInclusion(byte[] entry, String tlogProof, Policy policy)
      throws GeneralSecurityException {
    String[] parts = tlogProof.split("\n\n", 2);
    Policy.Checkpoint checkpoint = policy.verify(parts[1]);
    List<String> lines = parts[0].lines().toList(); // format, index, path
    long index = Long.parseLong(lines.get(1).replaceFirst("^index ", ""));
    List<byte[]> path = decode(lines.subList(2, lines.size()));
    byte[] root = merkleRoot(leafHash(entry), index, checkpoint.size(), path);
    require(Arrays.equals(root, checkpoint.root()), "the inclusion path does not lead to the checkpoint");
    return index;
  }

  private static void verifySignatures(Record record, byte[] statement, Envelope envelope)
      throws GeneralSecurityException {
    var signatures = new HashMap<String, byte[]>();
    for (Signature item : envelope.signatures()) signatures.put(item.key(), BASE64.decode(item.signature()));
    var keys = new ArrayList<>(record.getSignersList());
    keys.add(record.getAuthor());
    for (ByteString key : keys) {
      String hex = HEX.formatHex(key.toByteArray());
      require(isSigned(key.toByteArray(), statement, signatures.get(hex)), "no valid signature by " + hex);
    }
  }

  private static List<byte[]> decode(List<String> path) { return path.stream().map(BASE64::decode).toList(); }
}
