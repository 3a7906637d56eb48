package io.stowage.agent;

import io.stowage.codecs.Tier;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The explicitly configured chunk directories, by tier. */
record NamedDirectories(List<Path> capacity, List<Path> performance) {
    private static final Logger LOGGER = LoggerFactory.getLogger(NamedDirectories.class);

    NamedDirectories {
        capacity = normalized(capacity);
        performance = normalized(performance);
        for (final Path path : performance) {
            if (capacity.contains(path)) {
                throw new AgentException(path + " is named for both tiers; give each tier a directory of its own");
            }
        }
    }

    private static List<Path> normalized(final List<Path> paths) {
        return paths.stream().map(path -> path.toAbsolutePath().normalize()).toList();
    }

    List<Path> all() {
        return Stream.concat(capacity.stream(), performance.stream()).toList();
    }

    boolean isEmpty() {
        return capacity.isEmpty() && performance.isEmpty();
    }

    /**
     * Returns a chunk configuration for each configured directory. A registered chunk keeps its tier, because its segments
     * would not be found in the other. Throws {@link AgentException} if only PERFORMANCE directories are configured although a
     * CAPACITY chunk exists.
     */
    List<ChunkSite> sites(final SitePlanner planner, final AgentState before, final int firstPort) {
        for (final ChunkSite site : before.sites()) {
            if (capacity.isEmpty() && site.tier() == Tier.CAPACITY && !performance.contains(site.directory())) {
                throw new AgentException(
                        "only PERFORMANCE directories are named, so the chunk at " + site.directory()
                                + " would no longer be served; name the CAPACITY directories too, with --chunk-dir or agent.chunk-directories");
            }
        }
        return planner.named(all(), before, firstPort).stream()
                .map(site -> withTier(site, before))
                .toList();
    }

    private ChunkSite withTier(final ChunkSite site, final AgentState before) {
        final Tier tier = performance.contains(site.directory()) ? Tier.PERFORMANCE : Tier.CAPACITY;
        for (final ChunkSite known : before.sites()) {
            if (known.port() == site.port() && known.capacityBytes() > 0 && known.tier() != tier) {
                LOGGER.warn(
                        "{} is registered as a chunk of the {} tier, and stays in it; to change its tier, remove that chunk with 'stowage chunk remove' and name a new, empty directory",
                        site.directory(),
                        known.tier());
                return site.withTier(known.tier());
            }
        }
        return site.withTier(tier);
    }
}
