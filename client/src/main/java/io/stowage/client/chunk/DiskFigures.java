package io.stowage.client.chunk;

import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.wire.Protocol;

/**
 * The disk and network link values of a {@link ChunkMeasurement}. Values that are too large for their message fields
 * are clamped.
 */
final class DiskFigures {
    static final int ALL_PERCENT = 100;

    private static final int IO_ERRORS = 1 << 7;

    boolean hasIoErrors;
    String name = "";
    int model;
    long latencyMicros;
    int warnings;
    int extendedWarnings;
    int sparePercent = ALL_PERCENT;
    int wearPercent;
    long mediaErrors;
    int kelvin;
    long linkMegabits;
    long linkBestMegabits;

    /** Writes the values into a keepalive whose fields are zeroed. */
    void writeTo(final KeepAliveEncoder keepAlive) {
        keepAlive
                .diskModel(Integer.toUnsignedLong(model))
                .diskLatencyMicros(clamp(latencyMicros))
                .diskMediaErrors(clamp(mediaErrors))
                .linkMegabits(clamp(linkMegabits))
                .linkBestMegabits(clamp(linkBestMegabits))
                .diskKelvin(Math.clamp(kelvin, 0, KeepAliveEncoder.diskKelvinMaxValue()))
                .diskWarnings((short) ((warnings & 0xFF) | (hasIoErrors ? IO_ERRORS : 0)))
                .diskExtendedWarnings((short) (extendedWarnings & Protocol.EXTENDED_DISK_WARNINGS))
                .diskSpareUsedPercent((short) (ALL_PERCENT - Math.clamp(sparePercent, 0, ALL_PERCENT)))
                .diskWearPercent((short) Math.clamp(wearPercent, 0, KeepAliveEncoder.diskWearPercentMaxValue()));
        for (int i = 0; i < Math.min(name.length(), KeepAliveEncoder.diskNameLength()); i++) {
            final char letter = name.charAt(i);
            keepAlive.diskName(i, (byte) (letter <= Byte.MAX_VALUE ? letter : '?'));
        }
    }

    private static long clamp(final long value) {
        return Math.clamp(value, 0, Integer.MAX_VALUE);
    }
}
