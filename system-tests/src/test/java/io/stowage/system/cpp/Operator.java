package io.stowage.system.cpp;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.StopRequest;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.CreatePoolEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.MoveNodeEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopMode;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The simulated operator of a {@link ExtentManagerHistory}. At random it moves nodes, starts maintenance and drains, and runs stop
 * checks. Refusals are ignored.
 */
final class Operator {
    static final Sender SENDER = new Sender(Role.OPERATOR, 0, 1, 1);

    private final Random random;
    private final LocalEngine server;
    private final Consumer<String> transcript;
    private StopRequest stop = StopRequest.release(1);
    private int inMaintenance;
    private int draining;

    Operator(final Random random, final LocalEngine server, final Consumer<String> transcript) {
        this.random = random;
        this.server = server;
        this.transcript = transcript;
    }

    BlockingQueries queries() {
        return BlockingQueries.over((frame, length) -> {
            server.address(new CommandHeaderEncoder().wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH), SENDER);
            server.send(SENDER.sessionId(), frame, length);
            return server.reply();
        });
    }

    void act() {
        final int dice = random.nextInt(1_000);
        if (dice < 9) {
            server.submit(server.begin(new MoveNodeEncoder(), SENDER)
                    .node(anyChunk().node())
                    .zone(random.nextInt(3) == 0 ? "y" : "z")
                    .rack("r" + random.nextInt(3))
                    .brick(random.nextBoolean() ? "" : "b")
                    .encodedLength());
        } else if (dice < 14) {
            final int node = inMaintenance == 0 ? anyChunk().node() : inMaintenance;
            server.maintenance(SENDER, node, inMaintenance == 0);
            inMaintenance = node - inMaintenance;
        } else if (dice < 18 && draining == 0) {
            draining = anyChunk().chunk();
            server.removeChunk(SENDER, draining);
        } else if (dice < 34 && draining != 0) {
            server.cancelRemoval(SENDER, draining);
            draining = 0;
        } else if (dice >= 990) {
            server.submit(server.begin(new CreatePoolEncoder(), SENDER)
                    .name("p" + dice % 2)
                    .encodedLength());
        } else if (dice >= 975) {
            final List<Integer> nodes = Stream.generate(() -> anyChunk().node())
                    .limit(1 + random.nextInt(4))
                    .distinct()
                    .toList();
            stop = new StopRequest(1 + random.nextInt(3), StopMode.CHECK, 10_000, "", 0, nodes);
        } else if (dice >= 800 && stop.mode() == StopMode.CHECK) {
            final var result = queries().safety().checkStop(stop);
            transcript.accept("on stop" + result.answer() + " " + result.ems());
        }
    }

    private ChunkRow anyChunk() {
        final List<ChunkRow> chunks = queries().chunks();
        return chunks.get(random.nextInt(chunks.size()));
    }
}
