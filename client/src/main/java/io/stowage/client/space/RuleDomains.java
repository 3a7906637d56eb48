package io.stowage.client.space;

import io.stowage.codecs.SurvivalRule;
import java.util.Collection;
import org.agrona.collections.Hashing;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.IntHashSet;

/**
 * The failure domains that the survival rule of one pool names, such as its racks, as of one {@link FleetView}. A
 * domain or node is <em>open</em> in a tier if it has a chunk that accepts segments there.
 */
final class RuleDomains {
    /** The domains of a pool without a rule. */
    static final RuleDomains NONE = new RuleDomains(SurvivalRule.NONE);

    private final SurvivalRule rule;
    private final Int2IntCounterMap domainsByZone = new Int2IntCounterMap(0);

    /** By tier, then by open domain: the number of its open nodes. */
    private final Int2IntCounterMap[] openNodes = {new Int2IntCounterMap(0), new Int2IntCounterMap(0)};

    private int openHash;

    private RuleDomains(final SurvivalRule rule) {
        this.rule = rule;
    }

    /** Finds the domains of a pool from all of its chunks. */
    static RuleDomains of(final SurvivalRule rule, final Collection<ChunkLocation> chunks) {
        final RuleDomains domains = new RuleDomains(rule);
        final IntHashSet counted = new IntHashSet();
        for (final ChunkLocation chunk : chunks) {
            if (counted.add(chunk.domain(domains.level()))) {
                domains.domainsByZone.incrementAndGet(chunk.zone());
            }
        }
        for (int tier = 0; tier < domains.openNodes.length; tier++) {
            domains.countOpenNodes(chunks, tier);
        }
        return domains;
    }

    private void countOpenNodes(final Collection<ChunkLocation> chunks, final int tier) {
        final IntHashSet nodes = new IntHashSet();
        for (final ChunkLocation chunk : chunks) {
            final int domain = chunk.domain(level());
            if (chunk.takesSegments(tier) && nodes.add(chunk.node()) && openNodes[tier].incrementAndGet(domain) == 1) {
                openHash += Hashing.hash(Hashing.compoundKey(2 * level() + tier, domain));
            }
        }
    }

    SurvivalRule rule() {
        return rule;
    }

    boolean hasRule() {
        return rule != SurvivalRule.NONE;
    }

    /** Returns the level of {@link FleetView} that the rule names. */
    int level() {
        return rule.value();
    }

    /** Returns the number of domains in a zone, whether they are open or not. */
    int inZone(final int zone) {
        return domainsByZone.get(zone);
    }

    int open(final int tier) {
        return openNodes[tier].size();
    }

    int openNodes(final int tier, final int domain) {
        return openNodes[tier].get(domain);
    }

    /** Returns a hash of the rule and of which domains are open. */
    int openHash() {
        return openHash;
    }
}
