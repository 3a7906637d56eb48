package io.stowage.probe.linux;

/**
 * The layout of {@code cpu_set_t}: an array of {@code unsigned long} of any length, with one bit per CPU. Sources:
 * glibc's {@code bits/cpu-set.h} ({@code sched.h}); the kernel's {@code include/linux/cpumask_types.h}.
 *
 * <pre>
 *   word 0                                word 1
 *   63                    2   1   0       127            65  64
 *  +-----+---------+-----+---+---+---+   +-----+--------+---+---+
 *  |CPU63|   ...         |CPU|CPU|CPU|   |     |   ...  |CPU|CPU|  ...
 *  |     |               | 2 | 1 | 0 |   |     |        | 65| 64|
 *  +-----+---------+-----+---+---+---+   +-----+--------+---+---+
 * </pre>
 */
final class CpuMaskLayout {
    static final int WORD_BYTES = Long.BYTES;
    static final int CPUS_PER_WORD = Long.SIZE;
    /** glibc's {@code sizeof(cpu_set_t)}: {@code CPU_SETSIZE} / 8. */
    static final int SIZE_BYTES = 128;

    static final int ALIGNMENT_BYTES = Long.BYTES;
    /** The largest mask to try. {@code NR_CPUS} is at most 8192 on x86-64 and AArch64. */
    static final int MAX_SIZE_BYTES = 8192 / Byte.SIZE;

    private CpuMaskLayout() {}
}
