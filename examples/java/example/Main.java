package example;

import static example.Formats.SUITE;
import static example.Formats.require;
import static example.Formats.sha256;

import circula.ledger.proto.Asset;
import circula.ledger.proto.Common.DataDigest;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/** Registers a dataset, or verifies a receipt offline (docs/guides/java-python.md). */
public final class Main {
  private static final String USAGE = "usage: example.Main register POLICY URL KEY.pem TITLE FILE\n"
      + "       example.Main verify POLICY RECEIPT";
  private static final int ASSET_REGISTER = 6;

  private Main() {}

  private static void register(Client client, Policy policy, String title, Path file)
      throws IOException, InterruptedException, GeneralSecurityException {
    System.out.println("Signed in as " + client.signIn());
    long cursor = client.latestCursor();
    String recordId = client.submit(ASSET_REGISTER, 1, describe(title, file).toByteString());
    System.out.println("Submitted record " + recordId);

    String receipt = client.receipt(recordId);
    Receipt.ProvenRecord proven = Receipt.verify(receipt, policy);
    require(proven.recordId().equals(recordId) && proven.outcome() == 0, "unexpected receipt: " + proven);
    Files.writeString(Path.of(file + ".receipt.json"), receipt);
    System.out.println("Verified: " + proven);

    while (cursor < proven.index()) {
      Client.Page page = client.changes(cursor);
      for (Client.Change change : page.changes()) {
        System.out.println("Changed: " + change.kind() + " " + change.id() + " version " + change.version());
      }
      cursor = page.after();
    }
  }

  private static Asset.AssetRegister describe(String title, Path file)
      throws IOException, GeneralSecurityException {
    var digest = ByteString.copyFrom(sha256(Files.readAllBytes(file)));
    var description = Asset.AssetDescription.newBuilder()
                          .setTitle(title)
                          .setSummary(title)
                          .setAssetClass(Asset.AssetClass.ASSET_CLASS_ENTERPRISE)
                          .setForm(Asset.AssetForm.ASSET_FORM_DATASET)
                          .setGrade(1)
                          .setPersonalInformation(Asset.PersonalInformation.PERSONAL_INFORMATION_NONE)
                          .setUpdate(Asset.UpdateRhythm.UPDATE_RHYTHM_ONCE)
                          .setContent(DataDigest.newBuilder().setSuite(SUITE).setDigest(digest))
                          .addRightsClaimed(Asset.RightKind.RIGHT_KIND_HOLDING)
                          .addRightsClaimed(Asset.RightKind.RIGHT_KIND_USE)
                          .addRightsClaimed(Asset.RightKind.RIGHT_KIND_OPERATION);
    return Asset.AssetRegister.newBuilder().setDescription(description).build();
  }

  public static void main(String[] args) throws InterruptedException {
    try {
      if (args.length == 6 && args[0].equals("register")) {
        var policy = new Policy(Files.readAllLines(Path.of(args[1])));
        var client = new Client(args[2], policy.chainId(), RecordKey.read(args[3]));
        register(client, policy, args[4], Path.of(args[5]));
      } else if (args.length == 3 && args[0].equals("verify")) {
        var policy = new Policy(Files.readAllLines(Path.of(args[1])));
        System.out.println("Verified: " + Receipt.verify(Files.readString(Path.of(args[2])), policy));
      } else {
        fail(USAGE);
      }
    } catch (IOException | GeneralSecurityException | IllegalArgumentException error) {
      fail("error: " + error);
    }
  }

  private static void fail(String message) {
    System.err.println(message);
    System.exit(1);
  }
}
