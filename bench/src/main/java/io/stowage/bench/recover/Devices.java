package io.stowage.bench.recover;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The disks and network cards of a scenario's cluster. The switches between the cards are never a limit.
 *
 * @param <D> the model of a disk or link.
 * @param <L> the model of a link, which is one direction of a card.
 */
final class Devices<D, L extends D> {
    private final Scenario scenario;
    private final DoubleFunction<L> newLink;
    private final List<D> disks;
    private final List<Card<L>> cards;

    /** A full-duplex network card. */
    record Card<L>(L in, L out) {}

    Devices(final Scenario scenario, final DoubleFunction<D> newDisk, final DoubleFunction<L> newLink) {
        this.scenario = scenario;
        this.newLink = newLink;
        disks = Stream.generate(() -> newDisk.apply(scenario.hardware().diskBytesPerSecond()))
                .limit(scenario.chunks())
                .toList();
        cards = Stream.generate(this::newCard).limit(scenario.nodes()).toList();
    }

    Card<L> newCard() {
        final double speed = scenario.hardware().linkBytesPerSecond();
        return new Card<>(newLink.apply(speed), newLink.apply(speed));
    }

    /** Returns both directions of every node's card. */
    Stream<L> links() {
        return cards.stream().flatMap(card -> Stream.of(card.in, card.out));
    }

    D disk(final int chunk) {
        return disks.get(chunk);
    }

    Card<L> cardOf(final int chunk) {
        return cards.get(scenario.node(chunk));
    }

    /**
     * Returns the devices that a copy passes through. The sources send to the relay or, if that is null, to the
     * destination. The receiver decodes an erasure code.
     */
    List<D> path(final int[] sources, final int destination, final @Nullable Card<L> relay) {
        final Card<L> target = cardOf(destination);
        final List<D> path = new ArrayList<>();
        for (final int source : sources) {
            path.add(disk(source));
            send(cardOf(source), relay == null ? target : relay, path);
        }
        if (relay != null) {
            send(relay, target, path);
        }
        path.add(disk(destination));
        return path;
    }

    private void send(final Card<L> from, final Card<L> to, final List<D> path) {
        if (!from.equals(to)) {
            path.add(from.out);
            path.add(to.in);
        }
    }
}
