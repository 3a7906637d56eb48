package io.stowage.tools.cluster;

import io.stowage.server.config.MemberEndpoints;
import io.stowage.tools.cli.Invocation;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that {@code cluster adopt} and {@code cluster restore} share. */
abstract class AdoptionCommand implements Runnable {
    @Spec
    CommandSpec spec = CommandSpec.create();

    @Option(
            names = {"-d", "--dir"},
            paramLabel = "DIR",
            required = true,
            description = "Parent of the new data directories; without --members, the server's data directory itself.")
    private Path to = Path.of("");

    @Option(
            names = "--members",
            paramLabel = "LIST",
            description =
                    "All members of the new cluster, as in 0=host0:5710,1=host1:5710,2=host2:5710. Default: a standalone server.")
    @Nullable
    String members;

    @Option(
            names = "--certificates",
            paramLabel = "DIR",
            description =
                    "Where the old certificates or the CA are: the output of 'init', or a data directory. Default: beside"
                            + " --from, --config and --secrets.")
    private @Nullable Path certificates;

    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    final Adoption adoption(
            final Adoption.Source source,
            final Path from,
            final @Nullable Path configuration,
            final @Nullable Path secrets) {
        final MemberEndpoints endpoints = members == null ? null : MemberEndpoints.parseNew(members);
        final Map<String, String> overrides = Invocation.of(spec).overrides();
        return new Adoption(source, from, to, endpoints, configuration, secrets, certificates, overrides);
    }
}
