import java.util.Arrays;
import java.util.HexFormat;
import org.bouncycastle.asn1.gm.GMNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.crypto.signers.SM2Signer;

/** Prints Bouncy Castle's verdict on each argument, which is POINT:MESSAGE:SIGNATURE in hexadecimal. */
class Sm2Verdicts {
  static boolean accepts(byte[] point, byte[] message, byte[] signature) {
    var domain = new ECDomainParameters(GMNamedCurves.getByName("sm2p256v1"));
    var verifier = new SM2Signer(PlainDSAEncoding.INSTANCE);
    try {
      verifier.init(false, new ECPublicKeyParameters(domain.getCurve().decodePoint(point), domain));
    } catch (IllegalArgumentException invalidPoint) {
      return false;
    }
    verifier.update(message, 0, message.length);
    return verifier.verifySignature(signature);
  }

  public static void main(String[] cases) {
    for (String one : cases) {
      byte[][] parts = Arrays.stream(one.split(":")).map(HexFormat.of()::parseHex).toArray(byte[][] ::new);
      System.out.println(accepts(parts[0], parts[1], parts[2]));
    }
  }
}
