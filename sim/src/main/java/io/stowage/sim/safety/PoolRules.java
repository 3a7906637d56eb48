package io.stowage.sim.safety;

import io.stowage.codecs.SurvivalRule;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.World;
import java.util.List;
import java.util.function.BiConsumer;

/** The survival rules of the two pools of a {@link SafetySimulation}, as the operator has set them. */
final class PoolRules {
    /** The name of the histories with rules, for {@code --without}. */
    static final String WITH_RULE = "survival rule";

    /** The name of the other histories. */
    static final String WITHOUT_RULE = "no survival rule";

    private static final List<SurvivalRule> CHOICES = List.of(
            SurvivalRule.NODE,
            SurvivalRule.BRICK,
            SurvivalRule.RACK,
            SurvivalRule.RACK,
            SurvivalRule.RACK,
            SurvivalRule.ZONE);

    private final World world;
    private final boolean areUsed;
    private final SurvivalRule[] byPool = {SurvivalRule.NONE, SurvivalRule.NONE};

    /** Every fourth seed has rules. The others draw no random number for them. */
    PoolRules(final World world, final SimulationOptions options) {
        this.world = world;
        areUsed = world.allows(WITH_RULE) && (Math.floorMod(options.seed(), 4) == 3 || !world.allows(WITHOUT_RULE));
        world.faults.add(areUsed ? WITH_RULE : WITHOUT_RULE);
    }

    /** Returns whether this history has rules, at least for some time. */
    boolean areUsed() {
        return areUsed;
    }

    /** Returns the level of {@link FleetOracle#LEVELS} that a pool's rule names, or 0 if it has none. */
    int level(final int pool) {
        return byPool[pool - 1].value();
    }

    /** Draws new rules. The second pool sometimes has its own. */
    void draw(final boolean hasZones) {
        byPool[0] = CHOICES.get(world.below(CHOICES.size() - (hasZones ? 0 : 1)));
        byPool[1] = world.chance(700) ? byPool[0] : SurvivalRule.get((short) world.below(CHOICES.size() - 1));
    }

    /** Passes the commands that set the rules, each with its name and fields, to {@code submit}. */
    void send(final BiConsumer<String, String> submit) {
        submit.accept("setConfig", "'key':'SURVIVE_LOSS_OF','value':" + level(1));
        if (level(2) == level(1)) {
            submit.accept("resetPoolConfig", "'pool':2,'key':'SURVIVE_LOSS_OF'");
        } else {
            submit.accept("setPoolConfig", "'pool':2,'key':'SURVIVE_LOSS_OF','value':" + level(2));
        }
    }
}
