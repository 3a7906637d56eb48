package io.stowage.tools.alloc;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.common.text.Quantity;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.Setting;
import io.stowage.tools.cli.Candidates;
import io.stowage.tools.cli.Invocation;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A picocli mixin that selects the space class (tier, provision and priority) and the segment size. */
public final class SpaceClassOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @ArgGroup
    private ProvisionChoice provision = new ProvisionChoice();

    @Option(
            names = "--tier",
            paramLabel = "TIER",
            completionCandidates = Tiers.class,
            description = "CAPACITY (default) or PERFORMANCE.")
    private String tier = "CAPACITY";

    @Option(
            names = "--priority",
            paramLabel = "PRIORITY",
            completionCandidates = Priorities.class,
            description = "NORMAL (default) or PRIORITIZED.")
    private String priority = "NORMAL";

    @Option(
            names = "--segment-size",
            paramLabel = "SIZE",
            description = "Nominal size of a segment, as in 256MiB. Default: that of the cluster's extents.")
    private String segmentSize = "0";

    /** The values for shell completion. */
    static final class Tiers extends Candidates {
        Tiers() {
            super(List.of("CAPACITY", "PERFORMANCE"));
        }
    }

    /** The values for shell completion. */
    static final class Priorities extends Candidates {
        Priorities() {
            super(List.of("NORMAL", "PRIORITIZED"));
        }
    }

    public SpaceClassOptions() {}

    /** The mutually exclusive options {@code --thick} and {@code --thin}. */
    static final class ProvisionChoice {
        @Option(names = "--thick", description = "The nominal size is guaranteed (default).")
        private boolean thick;

        @Option(names = "--thin", description = "Only what is written is consumed.")
        private boolean thin;
    }

    Tier tier() {
        return one("--tier", tier, List.of(Tier.CAPACITY, Tier.PERFORMANCE));
    }

    Provision provision() {
        return provision.thick || !provision.thin ? Provision.THICK : Provision.THIN;
    }

    Priority priority() {
        return one("--priority", priority, List.of(Priority.NORMAL, Priority.PRIORITIZED));
    }

    /** Returns the numeric code of the selected combination of tier, thick or thin provisioning, and priority. */
    int number() {
        return SpaceClass.of(tier(), provision(), priority());
    }

    /** Returns the segment size, or 0 for the cluster's extent size. */
    long segmentBytes() {
        return Text.bytes(segmentSize);
    }

    /** Rejects an invalid {@code --segment-size}, and warns if its unit seems to be missing. */
    void checkSize() {
        final long bytes;
        try {
            bytes = segmentBytes();
        } catch (final ToolException notASize) {
            throw new ParameterException(spec.commandLine(), "--segment-size " + notASize.getMessage(), notASize);
        }
        final String suggestion = Quantity.SIZE.suggestUnit(segmentSize, Setting.EXTENT_BYTES.defaultValue());
        if (!suggestion.isEmpty()) {
            Invocation.of(spec)
                    .terminal()
                    .error("warning: the segment size is " + Text.bytes(bytes) + "; write '" + suggestion
                            + "' if you meant that");
        }
    }

    private <E extends Enum<E>> E one(final String option, final String text, final List<E> allowed) {
        return choose(spec, option, text, allowed);
    }

    static <E extends Enum<E>> E choose(
            final CommandSpec command, final String option, final String text, final List<E> allowed) {
        return allowed.stream()
                .filter(value -> value.name().equals(text.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new ParameterException(
                        command.commandLine(),
                        option + " must be one of "
                                + String.join(
                                        ", ", allowed.stream().map(Enum::name).toList()) + ", not '" + text + "'"));
    }
}
