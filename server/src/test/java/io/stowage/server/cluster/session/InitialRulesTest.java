package io.stowage.server.cluster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InitialRulesTest {
    private static final InitialRules OWN = offer(FeatureLevel.NEWEST, 4);

    private final List<@Nullable InitialRules> offers = new ArrayList<>();

    @Test
    void shouldTakeTheLowestLevelAndLimits() {
        offers.add(offer(FeatureLevel.NEWEST, 2));
        assertThat(OWN.commonWith(offers, 3)).isEqualTo(offer(FeatureLevel.NEWEST, 2));

        offers.add(offer(FeatureLevel.V0_8, 3));
        assertThat(OWN.commonWith(offers, 3)).isEqualTo(offer(FeatureLevel.V0_8, 2));
    }

    @Test
    void shouldStartAtLevel8WithoutAMajorityOrBesideAMemberThatOffersNothing() {
        assertThat(OWN.commonWith(offers, 1)).isEqualTo(OWN);
        assertThat(OWN.commonWith(offers, 3)).isEqualTo(offer(FeatureLevel.V0_8, 4));

        offers.add(null);
        assertThat(OWN.commonWith(offers, 3)).isEqualTo(offer(FeatureLevel.V0_8, 4));
    }

    @Test
    void shouldNeverStartBelowLevel8() {
        offers.add(offer(FeatureLevel.V0_7, 4));

        assertThat(OWN.commonWith(offers, 3).level()).isEqualTo(FeatureLevel.V0_8);
    }

    private static InitialRules offer(final int level, final int nodes) {
        return new InitialRules(level, new LoggedLimits(new Limits(nodes, 16, 4, 16, 4, 64, 64, 64), 4_096, false));
    }
}
