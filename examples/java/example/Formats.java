package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/** Hashes, Merkle proofs and signatures (docs/reference/formats.md, sections 1 and 3). */
final class Formats {
  static final int SUITE = 1; // Ed25519 and SHA-256
  static final HexFormat HEX = HexFormat.of();
  static final Base64.Decoder BASE64 = Base64.getDecoder();

  private static final byte[] LEAF = {0};
  private static final byte[] NODE = {1};
  private static final byte[] X509_ED25519_PREFIX = HEX.parseHex("302a300506032b6570032100");

  private Formats() {}

  static void require(boolean condition, String fault) throws GeneralSecurityException {
    if (!condition) throw new GeneralSecurityException(fault);
  }

  static byte[] concat(byte[]... parts) {
    var out = new ByteArrayOutputStream();
    for (byte[] part : parts) out.writeBytes(part);
    return out.toByteArray();
  }

  static byte[] sha256(byte[]... parts) throws GeneralSecurityException {
    return MessageDigest.getInstance("SHA-256").digest(concat(parts));
  }

  static byte[] leafHash(byte[] data) throws GeneralSecurityException { return sha256(LEAF, data); }

  /** Returns the root hash to which an RFC 9162 inclusion path leads. */
  static byte[] merkleRoot(byte[] leaf, long index, long size, List<byte[]> path)
      throws GeneralSecurityException {
    require(0 <= index && index < size && (size == 1) == path.isEmpty(),
        "the inclusion path does not fit the tree");
    if (size == 1) return leaf;
    List<byte[]> below = path.subList(0, path.size() - 1);
    byte[] sibling = path.get(below.size());
    require(sibling.length == 32, "a hash in the inclusion path is not 32 bytes long");
    long leftSize = Long.highestOneBit(size - 1);
    if (index < leftSize) return sha256(NODE, merkleRoot(leaf, index, leftSize, below), sibling);
    return sha256(NODE, sibling, merkleRoot(leaf, index - leftSize, size - leftSize, below));
  }

  static byte[] envelopeStatement(byte[] chainId, int records, byte[] root) {
    byte[] count = ByteBuffer.allocate(4).putInt(records).array();
    return concat("circula/v1/envelope\n".getBytes(UTF_8), chainId, count, root);
  }

  /** The signature is null if it is missing. */
  static boolean isSigned(byte[] key, byte[] message, byte[] signature) throws GeneralSecurityException {
    if (signature == null || signature.length != 64) return false;
    var encoded = new X509EncodedKeySpec(concat(X509_ED25519_PREFIX, key));
    var verifier = Signature.getInstance("Ed25519");
    verifier.initVerify(KeyFactory.getInstance("Ed25519").generatePublic(encoded));
    verifier.update(message);
    try {
      return verifier.verify(signature);
    } catch (SignatureException malformed) {
      return false;
    }
  }
}
