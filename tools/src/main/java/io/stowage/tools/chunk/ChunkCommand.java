package io.stowage.tools.chunk;

import io.stowage.tools.cli.Group;
import io.stowage.tools.drain.DrainCommands;
import picocli.CommandLine.Command;

/** {@code stowage chunk}: the commands that list and change chunks. */
@Command(
        name = "chunk",
        description =
                "Chunks: list, space, show, peers, register, move, drain, replace, remove, cancel-removal, complete-removal, isolate, declare-lost.",
        subcommands = {
            ChunkLists.ListChunks.class,
            ChunkLists.Space.class,
            ChunkLists.Show.class,
            ChunkLists.Peers.class,
            ChunkActions.Register.class,
            ChunkActions.Move.class,
            DrainCommands.DrainChunks.class,
            ChunkActions.Replace.class,
            ChunkActions.Remove.class,
            ChunkActions.CancelRemoval.class,
            ChunkActions.CompleteRemoval.class,
            ChunkActions.Isolate.class,
            ChunkActions.DeclareLost.class
        })
public final class ChunkCommand extends Group {
    public ChunkCommand() {}
}
