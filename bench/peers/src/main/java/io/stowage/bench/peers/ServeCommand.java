package io.stowage.bench.peers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code serve} command, which keeps a whole service running and warm between measurements. */
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description =
                "Run a service with its log, and measure one round for each input line 'CLIENTS BLOCKS NANOSECONDS'.")
final class ServeCommand implements Callable<Integer> {
    private static final Pattern TURN = Pattern.compile("([1-9]\\d{0,2}) ([1-9]\\d{0,3}) (\\d{1,18})");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--cluster", required = true, description = "File with one chunk per line, as for 'time'.")
    private Path cluster = Path.of("");

    @Option(names = "--peer", required = true, description = "hdfs-namenode or ozone-scm.")
    private String peer = "";

    @Option(names = "--directory", required = true, description = "Directory for the service's log; must not exist.")
    private Path directory = Path.of("");

    ServeCommand() {}

    @Override
    public Integer call() throws InterruptedException {
        // The service formats the directory, which would destroy existing data.
        if (Files.exists(directory)) {
            throw new PeerException(directory + " exists; choose a new directory");
        }
        final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (Service service = open()) {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                spec.commandLine().getOut().println(JsonLine.text(take(service, line)));
            }
        } catch (final IOException e) {
            throw new PeerException(peer + " failed: " + e, e);
        }
        return 0;
    }

    private Service open() throws IOException, InterruptedException {
        return switch (peer) {
            case "hdfs-namenode" -> new NameNodeService(Cluster.load(cluster), directory);
            case "ozone-scm" -> new ScmService(Cluster.load(cluster), directory);
            default -> throw new PeerException("no service '" + peer + "'; there are hdfs-namenode and ozone-scm");
        };
    }

    private static ServiceTurn take(final Service service, final String line) throws IOException, InterruptedException {
        final Matcher turn = TURN.matcher(line);
        if (!turn.matches()) {
            throw new PeerException("a turn is 'CLIENTS BLOCKS NANOSECONDS', not '" + line + "'");
        }
        return ServiceTurn.measure(
                service,
                Integer.parseInt(turn.group(1)),
                Integer.parseInt(turn.group(2)),
                Long.parseLong(turn.group(3)));
    }
}
