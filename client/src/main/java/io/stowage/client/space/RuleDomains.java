package io.stowage.client.space;

import io.stowage.codecs.SurvivalRule;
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

    private final IntHashSet countedDomains = new IntHashSet();
    private final IntHashSet[] countedNodes = {new IntHashSet(), new IntHashSet()};

    private int openHash;

    /** Creates the domains of a pool whose chunks have yet to be {@link #add added}. */
    RuleDomains(final SurvivalRule rule) {
        this.rule = rule;
    }

    void add(final ChunkLocation chunk) {
        final int domain = chunk.domain(level());
        if (countedDomains.add(domain)) {
            domainsByZone.incrementAndGet(chunk.zone());
        }
        for (int tier = 0; tier < openNodes.length; tier++) {
            if (chunk.takesSegments(tier)
                    && countedNodes[tier].add(chunk.node())
                    && openNodes[tier].incrementAndGet(domain) == 1) {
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
