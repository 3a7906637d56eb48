package io.stowage.client.keeper;

import java.io.IOException;
import java.nio.file.Path;

/** Writes the fence file for {@code SegmentFenceTest}. The script {@code client/record-release} runs it against a release's SDK. */
final class FenceRecorder {
    static final long EPOCH = 0x01_0203_049f_3a61L;

    private FenceRecorder() {}

    /** Takes the file to write. */
    public static void main(final String... args) throws IOException {
        SegmentFence.open(Path.of(args[0])).raise(EPOCH);
    }
}
