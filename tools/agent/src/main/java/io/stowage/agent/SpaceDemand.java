package io.stowage.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.stowage.probe.SpaceLimit;
import io.stowage.probe.SpaceLimit.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How much of one limit a chunk may still use. The processes of a machine exchange these as short texts. Other versions read
 * them too, so a new format needs a new prefix.
 *
 * @param limit identifies the limit in all processes.
 * @param chunk identifies the chunk within its process.
 * @param isSized whether an operator or the daemon has chosen the chunk's size.
 */
record SpaceDemand(String limit, Offerer offerer, int chunk, long bytes, boolean isSized) {
    static final String PREFIX = "stowage-space/";

    private static final Pattern TEXT =
            Pattern.compile(PREFIX + "(\\w+)/(\\d{1,10})/(\\w+)/(\\d{1,9})/(\\d{1,18})/(sized|all)");

    /** A process. The processes of different containers can have one process ID, so it also has a random token. */
    record Offerer(long processId, String token) {
        private static final String RANDOM = Long.toHexString(UUID.randomUUID().getLeastSignificantBits());

        /** Returns this process, with a token that begins with the cluster that it serves. */
        static Offerer serving(final UUID cluster) {
            return new Offerer(ProcessHandle.current().pid(), Integer.toHexString(cluster.hashCode()) + '_' + RANDOM);
        }

        /** Returns whether this process or its server divides the space with the other one. */
        boolean dividesWith(final Offerer other) {
            return other.token.endsWith(RANDOM) || other.token.startsWith(token.substring(0, token.indexOf('_') + 1));
        }
    }

    /** Returns the identifier of a limit, which is short whatever the length of its key. */
    static String identify(final SpaceLimit limit) {
        return Long.toHexString(
                UUID.nameUUIDFromBytes(limit.key().getBytes(UTF_8)).getLeastSignificantBits());
    }

    /** Returns the demand of one of this process's chunks on each of its limits, which begin with its own. */
    static List<SpaceDemand> of(final SpaceOffer offer, final Offerer offerer, final int chunk) {
        final List<SpaceDemand> demands = new ArrayList<>();
        long unwrittenBytes = Math.max(0, offer.capacityBytes() - offer.ownBytes());
        for (final SpaceLimit limit : offer.limits()) {
            final long bytes = limit.kind() == Kind.SIZE ? offer.capacityBytes() : unwrittenBytes;
            demands.add(new SpaceDemand(identify(limit), offerer, chunk, bytes, offer.isSized()));
            unwrittenBytes = Math.max(0, unwrittenBytes - limit.reservedBytes());
        }
        return demands;
    }

    /** Returns the demand in a text; empty if the text has another format. */
    static Optional<SpaceDemand> parse(final String text) {
        final Matcher fields = TEXT.matcher(text);
        if (!fields.matches()) {
            return Optional.empty();
        }
        return Optional.of(new SpaceDemand(
                fields.group(1),
                new Offerer(Long.parseLong(fields.group(2)), fields.group(3)),
                Integer.parseInt(fields.group(4)),
                Long.parseLong(fields.group(5)),
                fields.group(6).equals("sized")));
    }

    String text() {
        return PREFIX
                + limit
                + '/'
                + offerer.processId()
                + '/'
                + offerer.token()
                + '/'
                + chunk
                + '/'
                + bytes
                + '/'
                + (isSized ? "sized" : "all");
    }
}
