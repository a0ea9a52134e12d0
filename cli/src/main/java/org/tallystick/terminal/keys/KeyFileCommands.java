package org.tallystick.terminal.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.client.access.ClientKey;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TallyCommand;
import org.tallystick.terminal.desk.JsonFields;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands about key files, which need no exchange. None prints a private key. */
final class KeyFileCommands {
    private KeyFileCommands() {}

    /** What a file holds; the participant is null where it names none. */
    record KeyFile(String file, String participant, String fingerprint, String publicKey, boolean hasPrivateKey) {
        static KeyFile read(Path file) {
            VerifyingKey key = VerifyingKey.read(file);
            try {
                String named = ClientKey.read(file).participant();
                return new KeyFile(file.toString(), named.isEmpty() ? null : named, key.fingerprint(), key.hex(), true);
            } catch (IllegalArgumentException onlyPublic) {
                return new KeyFile(file.toString(), null, key.fingerprint(), key.hex(), false);
            }
        }

        List<String> lines(boolean isJson) {
            return isJson
                    ? List.of(new JsonFields()
                            .put("file", file)
                            .put("participant", participant)
                            .put("fingerprint", fingerprint)
                            .put("publicKey", publicKey)
                            .put("hasPrivateKey", hasPrivateKey)
                            .toString())
                    : List.of(
                            "file         " + file + (hasPrivateKey ? " (private: keep it secret)" : " (public)"),
                            "participant  " + (participant == null ? "-" : participant),
                            "fingerprint  " + fingerprint,
                            "public key   " + publicKey);
        }
    }

    @Command(
            name = "new",
            description = {
                "Creates a key pair in a file that only you can read.",
                "It never overwrites a file. Give the public key that it prints to an admin of the exchange."
            },
            exitCodeList = {"0:made", "1:the file exists, or cannot be written"},
            footer = "  tally keys new alice.key --participant ALICE")
    static final class New extends TallyCommand {
        @Parameters(paramLabel = "FILE", description = "Where the key goes, as PEM.")
        private Path file;

        @Option(names = "--participant", paramLabel = "NAME", description = "Whose it is; noted in the file.")
        private String participant = "";

        @Option(names = "--json", description = "Answer in JSON.")
        private boolean isJson;

        @Override
        public Integer call() throws IOException {
            ClientKey key = checked("--participant: ", () -> ClientKey.generate(participant));
            if (Files.exists(file)) {
                throw new IllegalStateException(file + ": exists, and a key never overwrites a file; name another");
            }
            Path folder = file.toAbsolutePath().getParent();
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(folder);
            }
            key.write(file);
            sayAll(KeyFile.read(file).lines(isJson));
            return ExitCodes.DONE;
        }
    }

    @Command(
            name = "show",
            description = "Shows the public half of a key file.",
            exitCodeList = {"0:shown", "1:the file holds no Ed25519 key"},
            footer = {"  tally keys show alice.key", "  tally keys show alice.key --pem"})
    static final class Show extends TallyCommand {
        @Parameters(
                paramLabel = "FILE",
                arity = "0..1",
                defaultValue = "${env:TALLY_KEY}",
                description = "A private or a public key; default: TALLY_KEY.")
        private Path file;

        @Option(names = "--pem", description = "Print only the public key, as PEM.")
        private boolean isPem;

        @Option(names = "--json", description = "Answer in JSON.")
        private boolean isJson;

        @Override
        public Integer call() {
            check(file != null, "Which key? Name its FILE, or set TALLY_KEY");
            check(!isPem || !isJson, "--pem and --json: choose one");
            sayAll(
                    isPem
                            ? VerifyingKey.read(file).pem().lines().toList()
                            : KeyFile.read(file).lines(isJson));
            return ExitCodes.DONE;
        }
    }
}
