package io.stowage.tools.licence;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.Licence;
import io.stowage.client.blocking.Outcome;
import io.stowage.common.text.Printable;
import io.stowage.common.text.Quantity;
import io.stowage.common.text.ToolException;
import io.stowage.common.text.UserInput;
import io.stowage.server.health.LicenceFindings;
import io.stowage.tools.connect.ActionCommand;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code stowage licence set}: changes the given limits or the expiry, and keeps the rest. */
@Command(
        name = "set",
        description = "Change the licence. What is not given stays as it is. A service manager may overwrite it.")
final class SetLicence extends ActionCommand {
    private static final Set<String> UNLIMITED = Set.of("unlimited", "none");
    private static final long MIN_CAPACITY_BYTES = 1L << 20;

    @Option(names = "--nodes", paramLabel = "COUNT", description = "Maximum number of nodes, or 'unlimited'.")
    private @Nullable String nodes;

    @Option(names = "--chunks", paramLabel = "COUNT", description = "Maximum number of chunks, or 'unlimited'.")
    private @Nullable String chunks;

    @Option(
            names = "--capacity",
            paramLabel = "SIZE",
            description = "Maximum raw capacity, such as 500TB or '1.5 PiB', or 'unlimited'.")
    private @Nullable String capacity;

    @Option(
            names = "--expires",
            paramLabel = "DATE",
            description = "Last valid day in UTC (2027-12-31, '31 Dec 2027'), a time ('2027-12-31 18:00 +01:00'),"
                    + " a period from now (90d, '1 year'), or 'never'.")
    private @Nullable String expires;

    @Option(names = "--force", description = "Accept an expiry in the past, which stops all new data.")
    private boolean force;

    @Override
    protected void check() {
        if (nodes == null && chunks == null && capacity == null && expires == null) {
            throw new ParameterException(spec().commandLine(), "give --nodes, --chunks, --capacity or --expires");
        }
        changed(Licence.UNLIMITED, 0);
    }

    @Override
    protected int run(final BlockingOperator operator) {
        final long nowMs = operator.status().timeMs();
        final Licence licence = changed(operator.licence(), nowMs);
        if (expires != null && licence.isExpiredAt(nowMs) && !force) {
            throw new ToolException("this licence " + LicenceFindings.expiry(licence, nowMs)
                    + ", and would stop all new data; check the date, or add --force");
        }
        final Outcome outcome = operator.command(() -> operator.client()
                .licence(licence.maxNodes(), licence.maxChunks(), licence.maxRawBytes(), licence.expiryMs()));
        return printOutcome(
                outcome, LicenceCommand.text(licence, nowMs), "licence", LicenceCommand.json(licence, nowMs));
    }

    private Licence changed(final Licence old, final long nowMs) {
        return new Licence(
                read("--nodes", nodes, SetLicence::count, old.maxNodes()),
                old.nodes(),
                read("--chunks", chunks, SetLicence::count, old.maxChunks()),
                old.chunks(),
                read("--capacity", capacity, SetLicence::size, old.maxRawBytes()),
                old.usedRawBytes(),
                read("--expires", expires, text -> ExpiryParser.parse(text, nowMs), old.expiryMs()));
    }

    private long read(
            final String option, final @Nullable String text, final ToLongFunction<String> reader, final long old) {
        if (text == null) {
            return old;
        }
        try {
            return UNLIMITED.contains(UserInput.value(text).toLowerCase(Locale.ROOT)) ? 0 : reader.applyAsLong(text);
        } catch (final IllegalArgumentException wrong) {
            throw new ParameterException(
                    spec().commandLine(), option + " '" + Printable.of(text) + "': " + wrong.getMessage(), wrong);
        }
    }

    private static long count(final String text) {
        final long count = Quantity.COUNT.read(text);
        if (count > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("it is too large; write 'unlimited' for no limit");
        }
        return count;
    }

    private static long size(final String text) {
        final long bytes = Quantity.SIZE.read(text);
        if (bytes != 0 && bytes < MIN_CAPACITY_BYTES) {
            throw new IllegalArgumentException("it is only " + bytes + " bytes; write it with a unit, like 500TB");
        }
        return bytes;
    }
}
