package io.stowage.sim.protocol;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks S7 for member lists: the engine accepts a newer list or a repeat of the current one, and refuses an older list
 * or a different one of the same generation.
 */
final class MemberListCheck {
    private long generation;
    private Map<Integer, String> hosts = Map.of();

    /**
     * If the command is {@code SetMemberList}, checks that the engine accepted it exactly if it has a newer generation
     * or repeats the current list. An accepted list becomes the current one.
     */
    void onAnswered(final byte[] frame, final byte[] reply) {
        if (FrameFields.templateId(frame) != SetMemberListDecoder.TEMPLATE_ID) {
            return;
        }
        final SetMemberListDecoder list =
                new SetMemberListDecoder().wrapAndApplyHeader(new UnsafeBuffer(frame), 0, new MessageHeaderDecoder());
        final long sentGeneration = list.generation();
        final Map<Integer, String> sentHosts = new TreeMap<>();
        list.members().forEach(member -> sentHosts.put(member.member(), member.host()));
        final boolean mustBeAccepted =
                sentGeneration > generation || (sentGeneration == generation && sentHosts.equals(hosts));
        if (mustBeAccepted != FrameFields.isOk(reply)) {
            throw new InvariantBroken(
                    "S7",
                    "member list of generation " + sentGeneration + " " + sentHosts + " after that of generation "
                            + generation
                            + " "
                            + hosts + ": expected " + (mustBeAccepted ? "it to be taken" : "a refusal") + ", found "
                            + FrameFields.result(reply));
        }
        if (mustBeAccepted) {
            generation = sentGeneration;
            hosts = sentHosts;
        }
    }

    /** Forgets the member list, after the server has lost its state. */
    void forgetAll() {
        generation = 0;
        hosts = Map.of();
    }
}
