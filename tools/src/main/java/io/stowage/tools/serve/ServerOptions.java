package io.stowage.tools.serve;

import io.stowage.codecs.wire.HostPort;
import io.stowage.common.config.Settings;
import io.stowage.server.config.Key;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Running;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.NewDirectory;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A picocli mixin with the options shared by {@code up} and {@code serve}: data directory, port, access and time limit. */
public final class ServerOptions {
    private static final int PORT_MAX = 65_535;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private DataDirectory directory = new DataDirectory();

    @Option(
            names = {"-p", "--port"},
            paramLabel = "PORT",
            description = "UDP port; 0 picks a free port. Default: from the configuration, else 5707.")
    private @Nullable Integer port;

    @Option(names = "--seconds", paramLabel = "N", description = "Stop after this many seconds.")
    private @Nullable Double seconds;

    @Option(
            names = "--insecure",
            description =
                    "Create no secrets for a new data directory. Every user of this machine then has full access.")
    private boolean isInsecure;

    public ServerOptions() {}

    /** Prepares the access to the server of a data directory. The caller closes the result after the server. */
    public ServerAccess access(final Settings settings, final Path path) {
        if (isInsecure && !NewDirectory.lacksSecrets(settings, path)) {
            Invocation.of(spec).terminal().error("warning: " + path + " has secrets, so --insecure has no effect");
        }
        return ServerAccess.prepare(settings, path, isInsecure);
    }

    /** Returns the options that select the data directory. */
    public DataDirectory directory() {
        return directory;
    }

    /** Loads the settings, applies {@code -D} and {@code --port}, and prints any warnings about them. */
    public Settings settings() {
        final Settings settings =
                Settings.load(directory.configurationFile(), Invocation.of(spec).overrides());
        final Map<Key, @Nullable String> overrides = new EnumMap<>(Key.class);
        if (port != null) {
            if (port < 0 || port > PORT_MAX) {
                throw new ParameterException(spec.commandLine(), "--port must be between 0 and 65535, not " + port);
            }
            final String host = HostPort.beforePort(settings.string(Key.SERVER_ENDPOINT));
            overrides.put(Key.SERVER_ENDPOINT, (host.isEmpty() ? "localhost" : host) + ':' + port);
        }
        final Settings all = settings.with(overrides);
        all.warnings().forEach(warning -> Invocation.of(spec).terminal().error("warning: " + warning));
        return all;
    }

    /** Returns the handle that ends the command on a signal or after {@code --seconds}. It does not block. */
    public Running running() {
        return Running.until(seconds, spec.commandLine());
    }
}
