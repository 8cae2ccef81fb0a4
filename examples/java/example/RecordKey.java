package example;

import static example.Formats.HEX;
import static example.Formats.require;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

/** A key that signs records and sessions. */
record RecordKey(PrivateKey privateKey, byte[] publicKey) {
  /** Reads NAME.pem, and NAME.pub beside it because the JDK cannot derive the public key. */
  static RecordKey read(String file) throws IOException, GeneralSecurityException {
    String pem = Files.readString(Path.of(file));
    require(pem.contains("BEGIN PRIVATE KEY"), file + " is not an unencrypted Ed25519 private key");
    var encoded = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.replaceAll("-----.*-----", "")));
    String publicKey = Files.readString(Path.of(file.replaceFirst("(\\.pem)?$", ".pub"))).split("\\s")[0];
    return new RecordKey(KeyFactory.getInstance("Ed25519").generatePrivate(encoded), HEX.parseHex(publicKey));
  }

  byte[] sign(byte[] message) throws GeneralSecurityException {
    var signer = Signature.getInstance("Ed25519");
    signer.initSign(privateKey);
    signer.update(message);
    return signer.sign();
  }
}
