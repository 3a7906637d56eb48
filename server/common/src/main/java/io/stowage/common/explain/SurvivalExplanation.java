package io.stowage.common.explain;

import io.stowage.codecs.Reason;
import io.stowage.codecs.SurvivalRule;
import io.stowage.common.text.Text;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.explain.Explanation.Item;
import io.stowage.engine.explain.Explanation.Place;
import io.stowage.engine.explain.Explanation.Survival;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Explains in words how a pool's survival rule applied to an item of a reservation. */
public final class SurvivalExplanation {
    private SurvivalExplanation() {}

    /** Returns how the rule applied to the item's last extent, or null if there is no rule or no extent was tried. */
    public static @Nullable Survival of(final Item item) {
        return item.extents().isEmpty() ? null : item.extents().getLast().survival();
    }

    /** Describes the rule, and the limit that placement took from it. */
    public static String rule(final Survival survival) {
        final String domain = domain(survival.rule());
        final String rule = "SURVIVE_LOSS_OF = " + survival.rule() + " allows "
                + Text.count(survival.tolerance(), "segment") + " of such an extent in a " + domain;
        if (survival.perDomain() < survival.tolerance()) {
            return rule + "; placement allowed " + survival.perDomain() + ", for the best spread";
        }
        return survival.perDomain() == survival.tolerance()
                ? rule
                : rule + "; placement allowed " + survival.perDomain() + ", as it may for a copy or during an outage";
    }

    /** Explains a refusal with {@code SURVIVAL_DOMAIN_FULL} or {@code SURVIVAL_IMPOSSIBLE}. */
    static String refusal(final Reason reason, final Survival survival) {
        final String domain = domain(survival.rule());
        if (reason == Reason.SURVIVAL_IMPOSSIBLE) {
            return survival.tolerance() == 0
                    ? "an extent without redundancy cannot survive the loss of a " + domain
                    : "the pool's " + Text.count(survival.domains(), domain)
                            + " cannot hold all segments within that limit, whatever the free space";
        }
        final String full = fullDomain(survival);
        return (full == null ? "no " + domain + " that may take a segment has space" : full + " is full")
                + ", and the rule does not yield to a lack of space";
    }

    /** Returns the name of the domain that most lacked space, or null if there is none. */
    static @Nullable String fullDomain(final Survival survival) {
        final Place full = survival.full();
        if (full == null) {
            return null;
        }
        return switch (survival.rule()) {
            case ZONE -> "zone " + full.zone();
            case RACK -> Phrases.domain(RebuildHeadroom.Level.RACK, full);
            case BRICK -> Phrases.domain(RebuildHeadroom.Level.BRICK, full);
            default -> Phrases.domain(RebuildHeadroom.Level.NODE, full);
        };
    }

    private static String domain(final SurvivalRule rule) {
        return rule.name().toLowerCase(Locale.ROOT);
    }
}
