package example;

import static example.Formats.BASE64;
import static example.Formats.HEX;
import static example.Formats.isSigned;
import static example.Formats.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Checks signed checkpoints against a trust policy (docs/reference/formats.md, section 10). */
final class Policy {
  record Checkpoint(long size, byte[] root) {}

  private record KeyId(String name, String hash) {}

  private record VerifierKey(KeyId id, byte[] key) {
    static VerifierKey parse(String text) {
      String[] parts = text.split("\\+", 3);
      return new VerifierKey(new KeyId(parts[0], parts[1]), skip(1, BASE64.decode(parts[2])));
    }
  }

  private record Group(String name, int threshold, List<String> members) {
    static Group parse(String name, String count, List<String> members) {
      if (count.equals("all")) return new Group(name, members.size(), members);
      return new Group(name, count.equals("any") ? 1 : Integer.parseInt(count), members);
    }
  }

  private final List<VerifierKey> logs = new ArrayList<>();
  private final Map<String, VerifierKey> witnesses = new HashMap<>();
  private final List<Group> groups = new ArrayList<>();
  private String quorum;
  private byte[] chainId;

  /** The policy is trusted input: obtain it from the consortium, never from a node. */
  Policy(List<String> lines) throws GeneralSecurityException {
    for (String line : lines) {
      String[] words = line.strip().split("\\s+");
      if (line.startsWith("# chain ") && words.length == 3) {
        chainId = HEX.parseHex(words[2]);
      } else if (words[0].equals("log") && words.length >= 2) {
        logs.add(VerifierKey.parse(words[1]));
      } else if (words[0].equals("witness") && words.length >= 3) {
        witnesses.put(words[1], VerifierKey.parse(words[2]));
      } else if (words[0].equals("group") && words.length >= 4) {
        groups.add(Group.parse(words[1], words[2], List.of(words).subList(3, words.length)));
      } else if (words[0].equals("quorum") && words.length == 2) {
        quorum = words[1];
      } else {
        require(line.isBlank() || words[0].startsWith("#"), "invalid line in the trust policy: " + line);
      }
    }
    require(chainId != null && quorum != null, "the trust policy lacks its '# chain' or 'quorum' line");
  }

  byte[] chainId() { return chainId.clone(); }

  /** Requires a signature by the log and a quorum of cosignatures. Unknown keys are ignored. */
  Checkpoint verify(String note) throws GeneralSecurityException {
    String[] parts = note.split("\n\n", 2);
    String text = parts[0] + "\n";
    String[] fields = text.split("\n"); // origin, size, root hash
    var signatures = new HashMap<KeyId, byte[]>();
    for (String line : parts[1].split("\n")) {
      String[] words = line.split(" "); // dash, name, key hash and signature
      byte[] decoded = BASE64.decode(words[2]);
      signatures.put(new KeyId(words[1], HEX.formatHex(decoded, 0, 4)), skip(4, decoded));
    }

    boolean signed = false;
    for (VerifierKey log : logs) {
      if (!log.id().name().equals(fields[0])) continue;
      signed |= isSigned(log.key(), text.getBytes(UTF_8), signatures.get(log.id()));
    }
    require(signed, "the checkpoint has no valid signature by a log key of the trust policy");
    verifyQuorum(text, signatures);
    return new Checkpoint(Long.parseLong(fields[1]), BASE64.decode(fields[2]));
  }

  private void verifyQuorum(String text, Map<KeyId, byte[]> signatures) throws GeneralSecurityException {
    var satisfied = new HashSet<String>();
    for (String name : witnesses.keySet()) {
      VerifierKey witness = witnesses.get(name);
      byte[] cosignature = signatures.get(witness.id());
      if (cosignature == null) continue;
      long time = ByteBuffer.wrap(cosignature).getLong();
      byte[] statement = ("cosignature/v1\ntime " + time + "\n" + text).getBytes(UTF_8);
      require(isSigned(witness.key(), statement, skip(8, cosignature)), "invalid cosignature by " + name);
      satisfied.add(name);
    }
    for (Group group : groups) { // a group is defined after its members
      long count = satisfied.stream().filter(group.members()::contains).count();
      if (count >= group.threshold()) satisfied.add(group.name());
    }
    require(satisfied.contains(quorum), "too few cosignatures for the quorum " + quorum);
  }

  private static byte[] skip(int count, byte[] bytes) {
    return Arrays.copyOfRange(bytes, count, bytes.length);
  }
}
