package io.stowage.bench.daemons;

import io.stowage.codecs.wire.HostPort;
import io.stowage.server.StandaloneServer;
import io.stowage.server.journal.SyncLevel;
import io.stowage.server.session.SecretsFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** The server as a process of its own, at its defaults. It tells its ports first, that for datagrams and that of its sessions, and the position of its log for each line that it is sent; the end of its input ends it. */
final class ServerProgram {
    private ServerProgram() {}

    /** Arguments: directory, endpoint, port for datagrams, secrets file. */
    public static void main(final String[] args) throws IOException {
        final PrintStream answers = System.out;
        // Whatever a library prints must not be taken for an answer.
        System.setOut(System.err);
        final StandaloneServer.Context context = new StandaloneServer.Context()
                .directory(Path.of(args[0]))
                .endpoint(args[1])
                .secrets(SecretsFile.read(Path.of(args[3])))
                .datagramPort(Integer.parseInt(args[2]));
        context.journal().syncLevel(SyncLevel.PROCESS);
        try (StandaloneServer server = StandaloneServer.launch(context);
                BufferedReader questions =
                        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            answers.println(server.datagramPort());
            final String endpoint = String.valueOf(server.endpoint());
            answers.println(HostPort.parse(endpoint).port());
            answers.flush();
            while (questions.readLine() != null) {
                answers.println(server.journalPosition());
                answers.flush();
            }
        }
    }
}
