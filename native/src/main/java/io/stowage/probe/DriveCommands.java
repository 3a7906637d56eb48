package io.stowage.probe;

import io.stowage.probe.linux.AtaCommand;
import io.stowage.probe.linux.NvmeCommand;
import java.io.IOException;
import java.nio.file.Path;

/** Sends commands to this machine's drives. Tests override it to return recorded responses. */
class DriveCommands {
    byte[] send(final NvmeCommand command, final Path device) throws IOException {
        return command.sendTo(device);
    }

    byte[] send(final AtaCommand command, final Path device) throws IOException {
        return command.sendTo(device);
    }
}
